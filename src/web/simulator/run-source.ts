import type { ScenarioChange } from '../../runner/report/recording/change.ts';
import type { OpenedRun, RunRequest, Simulator } from '../../runner/report/session/simulator.ts';
import type { HistoryReport } from '../../runner/report/terminal/history-report.ts';

/** The `Simulator` methods that query a single run. Their first parameter is the run ID. */
export type RunMethod = Exclude<keyof Simulator, 'open' | 'close' | 'checkHistory'>;
/** The parameters of such a method after the run ID. */
export type ArgsOf<M extends RunMethod> =
  Parameters<Simulator[M]> extends readonly [number, ...infer Args] ? Args : never;

/** Thrown when a run is canceled, by the user or by a request for another run. */
export class CancelledRun extends Error {
  override readonly name = 'CancelledRun';
}

/** Thrown for a mistake in the user's input. */
export class InvalidInput extends Error {
  override readonly name = 'InvalidInput';
  /** The lines of the testcase that have a mistake, counted from 1. */
  readonly lines: readonly number[];

  constructor(message: string, lines: readonly number[] = []) {
    super(message);
    this.lines = lines;
  }
}

/** Whether a source can run forks, which are reruns with changes. */
export interface ForkSupport {
  readonly canFork: boolean;
  /** For a source that cannot: returns the shell command that runs the fork, if there is one. */
  readonly formatForkCommand?: ((changes: readonly ScenarioChange[]) => string | undefined) | undefined;
}

/**
 * The player's backend: opens runs and answers queries about them. `SimulatorThreads` simulates in web
 * workers, and `RecordedSource` serves runs that were recorded elsewhere.
 */
export interface RunSource extends ForkSupport {
  /** Called with the progress of the current run, from 0 to 1. */
  onProgress: (fraction: number) => void;
  open(request: RunRequest): Promise<OpenedRun>;
  /** Frees a run. */
  close(runId: number): void;
  /** Calls a `Simulator` method for an open run. */
  call<M extends RunMethod>(method: M, runId: number, ...args: ArgsOf<M>): Promise<ReturnType<Simulator[M]>>;
  checkHistory(name: string, text: string): Promise<HistoryReport>;
}
