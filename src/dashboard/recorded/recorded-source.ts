import type { Change } from '../../explore/recorded/change.ts';
import type { RecordedRun } from '../../explore/recorded/recorded-run.ts';
import { must } from '../../lib/assert.ts';
import type { ArgsOf, RunMethod, RunSource } from '../simulator/run-source.ts';
import type { OpenedRun, RunRequest, Simulator } from '../simulator/simulator.ts';
import { inspectRecorded } from './inspect-recorded.ts';

/** The per-run `Simulator` methods, taking a recording in place of the run ID. */
type RecordedMethods = {
  readonly [M in RunMethod]: (run: RecordedRun, ...args: ArgsOf<M>) => ReturnType<Simulator[M]>;
};

// Event descriptions are deduplicated: `textOf[i]` is the index in `texts` of the description of event i.
const METHODS: RecordedMethods = {
  words: ({ texts, textOf }, from, to) =>
    Array.from(textOf.slice(from, to), (textIndex) => texts[textIndex] ?? ''),
  wordsOf: ({ texts, textOf }, eventIndexes) =>
    eventIndexes.map((eventIndex) => texts[textOf[eventIndex] ?? 0] ?? ''),
  findings: ({ findings }) => findings,
  story: ({ stories }, findingIndex) => stories[findingIndex],
  find: ({ texts, textOf }, text) => {
    const query = text.toLowerCase();
    const isMatch = texts.map((candidate) => candidate.toLowerCase().includes(query));
    const matches: number[] = [];
    for (let eventIndex = 0; eventIndex < textOf.length; eventIndex += 1)
      if (isMatch[textOf[eventIndex] as number] === true) matches.push(eventIndex);
    return Int32Array.from(matches);
  },
  holdings: ({ stored }, key) => stored?.holdings.get(key),
  recordCounts: ({ stored }) => stored?.counts,
  inspect: inspectRecorded,
  yaml: ({ scenario }) => scenario,
};

/**
 * A `RunSource` for runs that were simulated or recorded outside the browser: embedded in a report page, or
 * fetched from the server. It answers the player's queries from the recording.
 */
export class RecordedSource implements RunSource {
  onProgress: (fraction: number) => void = () => {};
  readonly canRunTestcases = false;
  readonly commandFor?: (changes: readonly Change[]) => string;
  readonly #load: (request: RunRequest) => Promise<RecordedRun>;
  readonly #runs = new Map<number, RecordedRun>();
  #lastRunId = 0;

  /**
   * @param load returns the recording for a request
   * @param commandFor formats the shell command that runs a fork; pass it if `load` cannot apply changes
   */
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
    this.#lastRunId += 1;
    this.#runs.set(this.#lastRunId, recorded);
    return { run: this.#lastRunId, film: recorded.playback, tookMs: performance.now() - startMs };
  }

  /** No-op: loading a recording cannot be canceled. */
  cancel(): void {}

  close(run: number): void {
    this.#runs.delete(run);
  }

  async call<M extends RunMethod>(
    method: M,
    run: number,
    ...args: ArgsOf<M>
  ): Promise<ReturnType<Simulator[M]>> {
    // `Reflect.apply` avoids a cast: TypeScript cannot match `args` to the method chosen by `M`.
    return Reflect.apply(METHODS[method], undefined, [must(this.#runs.get(run), `run ${run}`), ...args]);
  }

  readHistory(): Promise<never> {
    return Promise.reject(new Error('this page shows one run; check histories with orrery check'));
  }
}
