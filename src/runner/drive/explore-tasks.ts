/** What a worker of `explore` does: it runs trials, and shrinks those that fail. */

import { runInMacrotask } from '../../base/os/run-in-macrotask.ts';
import type { Testcase } from '../open/testcase.ts';
import { dropSnapshots } from '../run/snapshots.ts';
import { runRounds } from '../search/explore/rounds/run-rounds.ts';
import { runTrial, type Trial, type TrialResult, withTrial } from '../search/explore/trial.ts';
import type { Executor } from '../search/pool/serve-tasks.ts';
import { type ShrinkPlan, shrinkSeed } from '../search/sweep/shrink-seed.ts';

interface ExploreTask {
  readonly trial: Trial;
  readonly shrink?: Omit<ShrinkPlan, 'seed'>;
}

type ExploreExecutor = Executor<
  ExploreTask,
  { readonly result?: TrialResult; readonly shrunk?: string | undefined }
>;

export function createExploreExecutor(testcase: Testcase, seed: number): ExploreExecutor {
  return {
    run: ({ trial, shrink }) =>
      runInMacrotask(() => {
        const scenario = testcase.build(trial.seed);
        if (shrink === undefined) return { result: (trial.rounds ? runRounds : runTrial)(scenario, trial) };
        return {
          shrunk: shrinkSeed(
            { ...testcase, build: () => withTrial(scenario, trial) },
            { ...shrink, seed: trial.seed },
          ),
        };
      }),
    close: () => dropSnapshots(testcase.build(seed)),
  };
}
