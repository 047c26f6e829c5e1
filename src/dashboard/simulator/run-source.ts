import type { Change } from '../../explore/recorded/change.ts';
import type { HistoryReport } from '../../report/terminal/history-report.ts';
import type { OpenedRun, RunRequest, Simulator } from './simulator.ts';

/** The calls about one run. Their first parameter is its number. */
export type RunMethod = Exclude<keyof Simulator, 'open' | 'close' | 'readHistory'>;
export type RestOf<M extends RunMethod> =
  Parameters<Simulator[M]> extends readonly [number, ...infer Rest] ? Rest : never;

/** Provides the runs of a page, and answers questions about them: a simulator, or recorded runs. */
export interface RunSource {
  /** Called with the progress of the current run, from 0 to 1. */
  onProgress: (share: number) => void;
  open(request: RunRequest): Promise<OpenedRun>;
  /** Cancels the run in progress. */
  cancel(): void;
  /** Frees a run. */
  close(run: number): void;
  ask<M extends RunMethod>(method: M, run: number, ...rest: RestOf<M>): Promise<ReturnType<Simulator[M]>>;
  /** Whether it can run any testcase, and not only its own. */
  readonly canRunTestcases: boolean;
  readHistory(name: string, text: string): Promise<HistoryReport>;
  /** Formats the command that runs a fork with these changes; undefined if the page can run forks itself. */
  readonly commandFor?: (changes: readonly Change[]) => string;
}
