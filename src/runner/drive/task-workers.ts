/** The workers of `race`, `explore` and `grade`. */

import type { Testcase, TestcaseText } from '../open/testcase.ts';
import type { PoolOptions } from '../search/pool/worker-pool.ts';
import { createPool } from '../search/pool/worker-pool.ts';
import type { SearchSettings } from './settings.ts';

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
