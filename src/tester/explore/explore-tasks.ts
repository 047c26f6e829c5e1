/** What a worker of `explore` does: it runs trials, and shrinks those that fail. */

import { runInMacrotask } from '../../base/os/run-in-macrotask.ts';
import type { Testcase } from '../../runner/open/testcase.ts';
import { dropSnapshots } from '../../runner/run/snapshots.ts';
import type { Executor } from '../../runner/search/pool/serve-tasks.ts';
import { type FindingsToShrink, type ShrunkFinding, shrinkFindings } from './search/shrink-findings.ts';
import { runTrial, type Trial, type TrialResult, withTrial } from './search/trial.ts';

interface ExploreTask {
  readonly trial: Trial;
  readonly shrink?: FindingsToShrink;
}

type ExploreExecutor = Executor<
  ExploreTask,
  { readonly result?: TrialResult; readonly shrunk?: readonly ShrunkFinding[] }
>;

export function createExploreExecutor(testcase: Testcase, seed: number): ExploreExecutor {
  return {
    run: ({ trial, shrink }) =>
      runInMacrotask(() => {
        const { choice, plannedBy = trial.seed } = trial.rounds ?? {};
        const scenario = (choice && testcase.buildWith?.(trial.seed, choice)) ?? {
          ...testcase.build(plannedBy),
          seed: trial.seed,
        };
        if (shrink === undefined) return { result: runTrial(scenario, trial) };
        return { shrunk: shrinkFindings(withTrial(scenario, trial), testcase.name, shrink) };
      }),
    close: () => dropSnapshots(testcase.build(seed)),
  };
}
