/** The workers of `race`, `explore` and `grade`. */

import type { SearchSettings } from '../../runner/drive/settings.ts';
import type { Testcase, TestcaseText } from '../../runner/open/testcase.ts';
import type { PoolOptions } from '../../runner/search/pool/worker-pool.ts';
import { createPool } from '../../runner/search/pool/worker-pool.ts';

export type SearchName = 'race' | 'explore' | 'grade';

export type TrialJob = { readonly search: SearchName; readonly seed: number } & (
  | { readonly source: TestcaseText; readonly name: string }
  /** On another machine, which has the project too. */
  | { readonly file: string }
);

/** A single worker is this process, unless that must stay free to notice the signal. */
export function createWorkers<Executor>(
  search: SearchName,
  createExecutor: (testcase: Testcase, seed: number) => Executor,
  testcase: Testcase,
  seed: number,
  { workers: size, signal, executors }: SearchSettings,
  predecessor?: PoolOptions['predecessor'],
): readonly Executor[] {
  const job: TrialJob = { search, source: testcase.source, name: testcase.name, seed };
  const isInProcess = size === 1 && signal === undefined;
  return (executors ??
    (isInProcess
      ? [createExecutor(testcase, seed)]
      : createPool(() => job, { size, signal, predecessor }))) as Executor[];
}
