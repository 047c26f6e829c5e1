import type { Change } from '../../explore/recorded/change.ts';
import type { HistoryReport } from '../../report/terminal/history-report.ts';
import type { OpenedRun, RunRequest, Simulator } from './simulator.ts';

/** The `Simulator` methods that query a single run. Their first parameter is the run ID. */
export type RunMethod = Exclude<keyof Simulator, 'open' | 'close' | 'readHistory'>;
/** The parameters of such a method after the run ID. */
export type ArgsOf<M extends RunMethod> =
  Parameters<Simulator[M]> extends readonly [number, ...infer Args] ? Args : never;

/**
 * The player's backend: opens runs and answers queries about them. `SimulatorThreads` simulates in web
 * workers, and `RecordedSource` serves runs that were recorded elsewhere.
 */
export interface RunSource {
  /** Called with the progress of the current run, from 0 to 1. */
  onProgress: (fraction: number) => void;
  open(request: RunRequest): Promise<OpenedRun>;
  /** Cancels the run in progress. */
  cancel(): void;
  /** Frees a run. */
  close(run: number): void;
  /** Calls a `Simulator` method for an open run. */
  call<M extends RunMethod>(method: M, run: number, ...args: ArgsOf<M>): Promise<ReturnType<Simulator[M]>>;
  /** Whether arbitrary testcases can be run. False for sources tied to one testcase. */
  readonly canRunTestcases: boolean;
  readHistory(name: string, text: string): Promise<HistoryReport>;
  /** Set only if this source cannot run forks (reruns with changes). Returns the shell command that can. */
  readonly commandFor?: (changes: readonly Change[]) => string;
}
