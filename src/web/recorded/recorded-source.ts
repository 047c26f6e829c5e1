import { must } from '../../base/lib/assert.ts';
import type { RecordedRun } from '../../runner/report/recording/recorded-run.ts';
import type { OpenedRun, RunRequest, Simulator } from '../../runner/report/session/simulator.ts';
import type { ArgsOf, ForkSupport, RunMethod, RunSource } from '../simulator/run-source.ts';
import { inspectRecorded } from './inspect-recorded.ts';

/** The per-run `Simulator` methods, taking a recording in place of the run ID. */
type RecordedMethods = {
  readonly [M in RunMethod]: (recording: RecordedRun, ...args: ArgsOf<M>) => ReturnType<Simulator[M]>;
};

// Event descriptions are deduplicated: `textOf[i]` is the index in `texts` of the description of event i.
const METHODS: RecordedMethods = {
  describeEventRange: ({ texts, textOf }, from, to) =>
    Array.from(textOf.slice(from, to), (textIndex) => texts[textIndex] ?? ''),
  describeEvents: ({ texts, textOf }, eventIndexes) =>
    eventIndexes.map((eventIndex) => texts[textOf[eventIndex] ?? 0] ?? ''),
  searchEvents: ({ texts, textOf }, text) => {
    const query = text.toLowerCase();
    const isMatch = texts.map((candidate) => candidate.toLowerCase().includes(query));
    const matches: number[] = [];
    for (let eventIndex = 0; eventIndex < textOf.length; eventIndex += 1)
      if (isMatch[textOf[eventIndex] as number] === true) matches.push(eventIndex);
    return Int32Array.from(matches);
  },
  getFindings: ({ findings }) => findings,
  explainFinding: ({ stories }, findingIndex) => stories[findingIndex],
  getKeyHistory: ({ stored }, key) => stored?.holdings.get(key),
  getRecordCounts: ({ stored }) => stored?.counts,
  getCopySamples: () => [],
  inspectNode: inspectRecorded,
  exportScenario: ({ scenario }) => scenario,
};

/**
 * A `RunSource` for runs that were simulated or recorded outside the browser: embedded in a report page, or
 * fetched from the server. It answers the player's queries from the recording.
 */
export class RecordedSource implements RunSource {
  onProgress: (fraction: number) => void = () => {};
  readonly canFork: boolean;
  readonly formatForkCommand: ForkSupport['formatForkCommand'];
  readonly #load: (request: RunRequest) => Promise<RecordedRun>;
  readonly #recordings = new Map<number, RecordedRun>();
  #lastRunId = 0;

  /** @param load returns the recording for a request, with its changes applied if `canFork` is set */
  constructor(
    load: (request: RunRequest) => Promise<RecordedRun>,
    { canFork, formatForkCommand }: ForkSupport,
  ) {
    this.#load = load;
    this.canFork = canFork;
    this.formatForkCommand = formatForkCommand;
  }

  async open(request: RunRequest): Promise<OpenedRun> {
    if (request.changes.length > 0 && !this.canFork) {
      const command = this.formatForkCommand?.(request.changes);
      const advice = command === undefined ? '' : ` To see it, run: ${command}`;
      throw new Error(`The link asks for a changed run, but this page has only the recorded one.${advice}`);
    }
    const startMs = performance.now();
    const recording = await this.#load(request);
    this.#lastRunId += 1;
    this.#recordings.set(this.#lastRunId, recording);
    return { run: this.#lastRunId, film: recording.playback, tookMs: performance.now() - startMs };
  }

  close(runId: number): void {
    this.#recordings.delete(runId);
  }

  async call<M extends RunMethod>(
    method: M,
    runId: number,
    ...args: ArgsOf<M>
  ): Promise<ReturnType<Simulator[M]>> {
    const recording = must(this.#recordings.get(runId), `run ${runId}`);
    // `Reflect.apply` avoids a cast: TypeScript cannot match `args` to the method chosen by `M`.
    return Reflect.apply(METHODS[method], undefined, [recording, ...args]);
  }

  checkHistory(): Promise<never> {
    return Promise.reject(new Error('this page shows one run; check histories with orrery check'));
  }
}
