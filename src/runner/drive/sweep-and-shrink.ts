/** The entry point of sweeps, for the command line and the library. */

import type { Testcase, TestcaseText } from '../open/testcase.ts';
import type { PoolOptions } from '../search/pool/worker-pool.ts';
import type { Executor } from '../search/sweep/backlog.ts';
import { BatchFeeder, createBatchWorkers } from '../search/sweep/batch-feeder.ts';
import { createBatchRunner } from '../search/sweep/run-batch.ts';
import { createSeedRunner } from '../search/sweep/seed-runner.ts';
import { type ShrinkPolicy, type ShrunkFailure, shrinkFailures } from '../search/sweep/shrink-failures.ts';
import { type SweepOptions, type SweepSummary, sweep } from '../search/sweep/sweep.ts';

/** Where the seeds run: in worker processes of this machine, in this thread, or on other machines. */
export type SweepTarget =
  | ({ readonly kind: 'workers' } & PoolOptions)
  | { readonly kind: 'in-process' }
  | { readonly kind: 'queue'; readonly executor: Executor };

export interface SweepPlan extends Omit<SweepOptions, 'testcaseCount' | 'workerCount' | 'executor'> {
  readonly testcases: readonly Testcase[];
  readonly target: SweepTarget;
  /** Called when the runs have ended, before shrinking starts. If it throws, nothing is shrunk. */
  readonly report: (summary: SweepSummary) => void | Promise<void>;
  /** If `undefined`, nothing is shrunk. */
  readonly shrinking: ShrinkPolicy | undefined;
}

export interface SweepOutcome {
  readonly summary: SweepSummary;
  readonly shrunk: readonly ShrunkFailure[];
}

/** A whole test: measures each cluster, runs it under every seed, reports the failures, and shrinks one of each kind. */
export async function sweepAndShrink(plan: SweepPlan): Promise<SweepOutcome> {
  // Reading the source measures a testcase that needs it, unless the caller has done so.
  const measured = plan.testcases.map(({ source }) => source);
  const summary = await runEverySeed(measured, plan);
  await plan.report(summary);
  return { summary, shrunk: await shrinkEachKind(summary, plan) };
}

async function shrinkEachKind(summary: SweepSummary, plan: SweepPlan): Promise<readonly ShrunkFailure[]> {
  if (plan.shrinking === undefined || summary.ended === 'stopped') return [];
  return shrinkFailures(plan.testcases, summary.testcases, plan.shrinking);
}

function runEverySeed(measured: readonly TestcaseText[], plan: SweepPlan): Promise<SweepSummary> {
  const { testcases, target, ...options } = plan;
  const isBlocked = options.resumedJournal === undefined && testcases.every(({ isBlocked }) => isBlocked?.());
  return sweep({
    ...options,
    ...(isBlocked && { seeds: { ...options.seeds, to: options.seeds.from } }),
    testcaseCount: testcases.length,
    listsSeeds: testcases[0]?.set !== undefined,
    // With a queue, the real count is only known once workers connect.
    workerCount: target.kind === 'workers' ? target.size : 1,
    executor: createExecutor(testcases, measured, target),
  });
}

function createExecutor(
  testcases: readonly Testcase[],
  measured: readonly TestcaseText[],
  target: SweepTarget,
): Executor {
  if (target.kind === 'queue') return target.executor;
  const workers =
    target.kind === 'workers'
      ? createBatchWorkers(measured, target)
      : [createBatchRunner(createSeedRunner(testcases))];
  return (backlog, onResult) => new BatchFeeder(backlog, workers, onResult);
}
