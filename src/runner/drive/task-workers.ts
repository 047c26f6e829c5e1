/** The workers of `race`, `explore` and `grade`. */

import type { Testcase, TestcaseText } from '../open/testcase.ts';
import type { PoolOptions } from '../search/pool/worker-pool.ts';
import { createPool } from '../search/pool/worker-pool.ts';
import { createLocalExecutor } from '../search/race/executors.ts';
import { createExploreExecutor } from './explore-tasks.ts';
import { createGradeExecutor } from './grade-tasks.ts';
import type { SearchSettings } from './settings.ts';

export const EXECUTORS = {
  race: createLocalExecutor,
  explore: createExploreExecutor,
  grade: createGradeExecutor,
};

export type SearchName = keyof typeof EXECUTORS;
type ExecutorOf<Name extends SearchName> = ReturnType<(typeof EXECUTORS)[Name]>;

export type TrialJob = { readonly search: SearchName; readonly seed: number } & (
  | { readonly source: TestcaseText; readonly name: string }
  /** On another machine, which has the project too. */
  | { readonly file: string }
);

/** A single worker is this process, unless that must stay free to notice the signal. */
export function createWorkers<Name extends SearchName>(
  search: Name,
  testcase: Testcase,
  seed: number,
  { workers: size, signal, executors }: SearchSettings,
  predecessor?: PoolOptions['predecessor'],
): readonly ExecutorOf<Name>[] {
  const job: TrialJob = { search, source: testcase.source, name: testcase.name, seed };
  const isInProcess = size === 1 && signal === undefined;
  return (executors ??
    (isInProcess
      ? [EXECUTORS[search](testcase, seed)]
      : createPool(() => job, { size, signal, predecessor }))) as ExecutorOf<Name>[];
}
