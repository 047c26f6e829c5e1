/** Exchanges commands and answers, which README.md lists, with the process that hosts all nodes of a run. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  DEADLINE_VARIABLE,
  readDeadlineSeconds,
  waitWithDeadline,
} from '../../systems/line-protocol/deadline.ts';
import { MAX_OUTPUT_MIB, type OutputEnd, PipedProcess } from '../../systems/line-protocol/piped-process.ts';
import { createEnvironment } from '../../systems/process/environment.ts';
import { getLauncher } from '../../systems/process/launcher.ts';
import { CustomProtocolError } from '../../systems/sandbox/custom-protocol-error.ts';
import { estimateSlowdown } from '../../systems/sandbox/load/watchdog.ts';
import { checkConfined, confineProgram } from './confinement.ts';
import { describeEnd, LIMIT_VARIABLES, LIMITS } from './describe-end.ts';

export interface Answer {
  /** The words of each line that the nodes have written. */
  readonly actions: readonly (readonly string[])[];
  /** The words after `done`, or why the process has ended. */
  readonly result: readonly string[] | CustomProtocolError;
}

/** A solution that sleeps in each tick meets every deadline. This many deadlines limit its whole run. */
const DEADLINES_PER_RUN = 12;
/** The heap of adapter/heap.cpp keeps growing, and huge pages spare it most page faults. */
const GLIBC_TUNABLES = 'glibc.malloc.hugetlb=1';
const MAX_PRINTED_LINES = 20;
const LINE_OF_BRIDGE = /^@(as|send|take|log|print|done)( |$)/;

export function toHex(text: string): string {
  return `x${Buffer.from(text).toString('hex')}`;
}

export function fromHex(word = 'x'): string {
  return Buffer.from(word.slice(1), 'hex').toString();
}

/** Returns a new folder with the file `testcase.conf`. Whatever a solution writes to its working directory goes there. */
export function createScratchFolder(conf: string): string {
  const folder = mkdtempSync(join(getLauncher().folder, 'course-'));
  writeFileSync(join(folder, 'testcase.conf'), conf);
  return folder;
}

let recordedCommands: string[] | undefined;

/** Returns the commands that the process of a run gets. With them as its input, the program repeats the run alone. */
export function recordCommands(run: () => void): readonly string[] {
  const commands: string[] = [];
  recordedCommands = commands;
  try {
    run();
  } finally {
    recordedCommands = undefined;
  }
  return commands;
}

export class SolutionProcess {
  readonly #program: string;
  readonly #folder: string;
  readonly #process: PipedProcess;
  readonly #deadlineSeconds = readDeadlineSeconds();
  #waitedMs = 0;
  #loggedBytes = 0;
  #fatalError: CustomProtocolError | undefined;

  constructor(program: string, conf: string, seed: number) {
    this.#program = program;
    this.#folder = createScratchFolder(conf);
    const environment = createEnvironment(0, { ...LIMIT_VARIABLES, GLIBC_TUNABLES, ORRERY_SEED: `${seed}` });
    this.#process = new PipedProcess(
      [...confineProgram(program, this.#folder), program, this.#folder],
      environment,
    );
  }

  ask(command: readonly (string | number)[]): Answer {
    if (this.#fatalError !== undefined) return { actions: [], result: this.#fatalError };
    recordedCommands?.push(command.join(' '));
    const actions: string[][] = [];
    const printed: string[] = [];
    const startMs = performance.now();
    const { result, isLate } = waitWithDeadline(this.#process.pid, this.#deadlineSeconds, () => {
      this.#process.writeLine(command.join(' '));
      return this.#readUntilDone(actions, printed);
    });
    this.#waitedMs += performance.now() - startMs;
    const limit = this.#findLimit(result, isLate);
    if (Array.isArray(result) && limit === undefined) return { actions, result };
    checkConfined(this.#folder);
    const status = 'status' in result ? result.status : 0;
    const { problem, details, isAtLimit } = describeEnd(this.#program, status, printed, limit);
    const kind = isAtLimit ? 'endless-loop' : undefined;
    const message = [`the program ${problem}`, ...details].join('\n  ');
    this.#fatalError = new CustomProtocolError(message, { cause: [problem], kind });
    this.close();
    return { actions, result: this.#fatalError };
  }

  close(): void {
    this.#process.close();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  #readUntilDone(actions: string[][], printed: string[]): string[] | OutputEnd {
    for (;;) {
      const line = this.#process.readLine();
      if (typeof line !== 'string') return line;
      if (LINE_OF_BRIDGE.test(line)) {
        const words = line.slice(1).split(' ');
        if (words[0] === 'done') return words.slice(1);
        if (words[0] === 'log') this.#loggedBytes += line.length / 2;
        actions.push(words);
      } else if (line !== '' && printed.push(line) > MAX_PRINTED_LINES) printed.shift();
    }
  }

  #findLimit(result: string[] | OutputEnd, isLate: boolean): string | undefined {
    const seconds = this.#deadlineSeconds;
    if (isLate)
      return `needed more than ${seconds} s for one tick (${DEADLINE_VARIABLE}); look for an endless loop`;
    if (!Array.isArray(result) && result.kind !== 'exit')
      return `logged, printed or sent more than ${MAX_OUTPUT_MIB / 2} MiB in one tick; look for an endless loop`;
    if (this.#loggedBytes > LIMITS.logMib * 2 ** 20)
      return `logged more than ${LIMITS.logMib} MiB in one run`;
    const runSeconds = seconds * DEADLINES_PER_RUN;
    const waitedSeconds = this.#waitedMs / 1000;
    return seconds > 0 && waitedSeconds > runSeconds && waitedSeconds > runSeconds * estimateSlowdown()
      ? `needed more than ${runSeconds} s for one run (${DEADLINES_PER_RUN} times ${DEADLINE_VARIABLE})`
      : undefined;
  }
}
