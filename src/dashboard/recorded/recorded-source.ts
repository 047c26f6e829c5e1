import type { Change } from '../../explore/recorded/change.ts';
import type { RecordedRun } from '../../explore/recorded/recorded-run.ts';
import { must } from '../../lib/assert.ts';
import type { RestOf, RunMethod, RunSource } from '../simulator/run-source.ts';
import type { OpenedRun, RunRequest, Simulator } from '../simulator/simulator.ts';
import { inspectRecorded } from './inspect-recorded.ts';

/** The methods of a simulator, with results from the record. */
type RecordedMethods = {
  readonly [M in RunMethod]: (run: RecordedRun, ...rest: RestOf<M>) => ReturnType<Simulator[M]>;
};

const METHODS: RecordedMethods = {
  words: ({ texts, textOf }, from, to) => Array.from(textOf.slice(from, to), (text) => texts[text] ?? ''),
  wordsOf: ({ texts, textOf }, numbers) => numbers.map((at) => texts[textOf[at] ?? 0] ?? ''),
  findings: ({ findings }) => findings,
  story: ({ stories }, finding) => stories[finding],
  find: ({ texts, textOf }, text) => {
    const searched = text.toLowerCase();
    const isMatch = texts.map((one) => one.toLowerCase().includes(searched));
    const matches: number[] = [];
    for (let at = 0; at < textOf.length; at += 1)
      if (isMatch[textOf[at] as number] === true) matches.push(at);
    return Int32Array.from(matches);
  },
  holdings: ({ stored }, key) => stored?.holdings.get(key),
  recordCounts: ({ stored }) => stored?.counts,
  inspect: inspectRecorded,
  yaml: ({ scenario }) => scenario,
};

/** Runs that were recorded elsewhere: in a file, or by the process that serves the page. */
export class RecordedSource implements RunSource {
  onProgress: (share: number) => void = () => {};
  readonly canRunTestcases = false;
  readonly commandFor?: (changes: readonly Change[]) => string;
  readonly #load: (request: RunRequest) => Promise<RecordedRun>;
  readonly #runs = new Map<number, RecordedRun>();
  #lastNumber = 0;

  /** @param commandFor formats the command that runs a fork; given if `load` can only provide a single run */
  constructor(
    load: (request: RunRequest) => Promise<RecordedRun>,
    commandFor?: (changes: readonly Change[]) => string,
  ) {
    this.#load = load;
    if (commandFor !== undefined) this.commandFor = commandFor;
  }

  async open(request: RunRequest): Promise<OpenedRun> {
    if (request.changes.length > 0 && this.commandFor !== undefined)
      throw new Error(
        `This page holds the run as it was recorded. The link is to a change of it: ${this.commandFor(request.changes) || 'no command can run it'}`,
      );
    const startMs = performance.now();
    const recorded = await this.#load(request);
    this.#lastNumber += 1;
    this.#runs.set(this.#lastNumber, recorded);
    return { run: this.#lastNumber, film: recorded.playback, tookMs: performance.now() - startMs };
  }

  cancel(): void {}

  close(run: number): void {
    this.#runs.delete(run);
  }

  async ask<M extends RunMethod>(
    method: M,
    run: number,
    ...rest: RestOf<M>
  ): Promise<ReturnType<Simulator[M]>> {
    return Reflect.apply(METHODS[method], undefined, [must(this.#runs.get(run), `run ${run}`), ...rest]);
  }

  readHistory(): Promise<never> {
    return Promise.reject(new Error('this page shows one run; check histories with orrery check'));
  }
}
