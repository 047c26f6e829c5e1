import type { RunVerdicts } from '../../../src/runner/run/judge-run.ts';
import { runAndJudge } from '../../../src/runner/run/judge-run.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';
import type { TraceEvent } from '../../../src/sim/trace/event.ts';
import { withRunner } from '../../../src/tester/maelstrom/maelstrom-hosting.ts';
import type {
  ProgramOptions,
  ProgramRunner,
  SteppedProgram,
} from '../../../src/tester/maelstrom/stepped-program.ts';
import { readScenarioFile } from '../../../src/tester/scenario/read.ts';

type Body = { readonly [name: string]: unknown };
type Send = (dest: string, body: Body) => void;

/** A node in the thread of the test. @returns what takes messages and, where it has one, its timer */
export type ScriptedNode = (
  birth: ProgramOptions,
  send: Send,
) => {
  readonly receive: (src: string, body: Body) => void;
  /** Called each time so many milliseconds have passed. */
  readonly every?: { readonly ms: number; readonly act: () => unknown };
};

const MS = 1_000_000;

/** Runs nodes that are functions, in place of processes. */
export class ScriptedRunner implements ProgramRunner {
  readonly started: ProgramOptions[] = [];
  hasEnded = false;
  readonly #node: ScriptedNode;

  constructor(node: ScriptedNode) {
    this.#node = node;
  }

  start(birth: ProgramOptions): SteppedProgram {
    this.started.push(birth);
    let lines: string[] = [];
    let input: string[] = [];
    const { receive, every } = this.#node(birth, (dest, body) =>
      lines.push(
        typeof body['raw'] === 'string' ? body['raw'] : JSON.stringify({ src: birth.node, dest, body }),
      ),
    );
    let wakeAt = every === undefined ? undefined : 0;
    return {
      write: (line) => input.push(line),
      run: (now) => {
        for (const line of input) {
          const { src, body } = JSON.parse(line) as { readonly src: string; readonly body: Body };
          if (body['type'] === 'init') lines.push(reply(birth.node, src, body, {}));
          else receive(src, body);
        }
        if (every !== undefined && wakeAt !== undefined && now >= wakeAt) {
          every.act();
          wakeAt = now + every.ms * MS;
        }
        const written = lines;
        [lines, input] = [[], []];
        return { lines: written, wakeAt };
      },
      kill: () => {},
    };
  }

  lastErrorOutput(): string {
    return 'its last words';
  }

  saveLogs(): void {}

  end(): void {
    this.hasEnded = true;
  }
}

export function replyTo(request: Body, body: Body): Body {
  return { type: `${String(request['type'])}_ok`, ...body, in_reply_to: request['msg_id'] };
}

function reply(src: string, dest: string, request: Body, body: Body): string {
  return JSON.stringify({ src, dest, body: replyTo(request, body) });
}

/** Runs a scenario of programs, with a runner in place of its command. */
export function runScripted(
  node: ScriptedNode,
  file: object,
  seed = 1,
): RunVerdicts & { readonly events: readonly TraceEvent[]; readonly runner: ScriptedRunner } {
  const text = JSON.stringify({ title: 'x', protocol: { command: './node', speaks: 'maelstrom' }, ...file });
  const runner = new ScriptedRunner(node);
  const built = readScenarioFile(text, 'x.json').build(seed);
  const scenario: Scenario = withRunner(built, './node', runner);
  const events: TraceEvent[] = [];
  return { ...runAndJudge(scenario, (event) => void events.push(event)), events, runner };
}
