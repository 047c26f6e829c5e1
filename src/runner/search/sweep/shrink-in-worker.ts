/** Shrinks a failing run in a worker process, which can be killed if a candidate run hangs. */

import { prepareTestcase } from '../../open/load.ts';
import type { Testcase, TestcaseText } from '../../open/testcase.ts';
import { findFailures } from '../../run/failures.ts';
import { parseFingerprint } from '../../run/fingerprint.ts';
import { type ShrunkTestcase, shrinkFailure } from './shrink-run.ts';
import { type SpawnOptions, spawnWorker } from './spawn-worker.ts';

/** Identifies the run to shrink, and limits the effort. */
export interface ShrinkPlan {
  readonly seed: number;
  /** The checker that must keep failing, or `protocol` for an error thrown by a custom protocol. */
  readonly checker: string;
  /** Where the caller will save the result. Paths inside the testcase are made relative to it. */
  readonly outputPath: string;
  readonly maxRuns: number;
  /** After this time, the smallest scenario so far is used. */
  readonly timeBudgetMs: number;
}

/** The IPC message that asks a worker to shrink a run. */
export interface ShrinkRequest extends ShrinkPlan {
  readonly kind: 'shrink';
  readonly testcase: TestcaseText;
  /** The name of the testcase. */
  readonly name: string;
}

export type ShrinkResult = Pick<ShrunkTestcase, 'text' | 'runs' | 'isMinimal'>;

/**
 * Shrinks a run in a new worker process. Returns `undefined` if the run does not fail the checker, or if the
 * worker dies or exceeds `timeoutMs`.
 */
export async function shrinkInWorker(
  request: ShrinkRequest,
  timeoutMs: number,
  options: SpawnOptions = {},
): Promise<ShrinkResult | undefined> {
  const worker = spawnWorker(options);
  const timer = setTimeout(() => worker.kill('SIGKILL'), timeoutMs);
  const reply = await new Promise<ShrinkResult | null>((resolve) => {
    worker.once('message', (result) => resolve(result as ShrinkResult | null));
    worker.once('exit', () => resolve(null));
    worker.once('error', () => resolve(null));
    // Send errors are ignored, because a dead worker resolves through `exit` or `error`.
    worker.send(request, () => {});
  });
  clearTimeout(timer);
  worker.kill('SIGKILL');
  return reply ?? undefined;
}

/** The worker's side of `shrinkInWorker`. Returns null for no result, since IPC messages are JSON. */
export function handleShrinkRequest({ testcase, name, ...plan }: ShrinkRequest): ShrinkResult | null {
  return shrinkSeed({ ...prepareTestcase(testcase), name }, plan) ?? null;
}

/** Shrinks a run in this thread. Returns `undefined` if the run does not fail the checker. */
export function shrinkSeed(testcase: Testcase, plan: ShrinkPlan): ShrinkResult | undefined {
  const { seed, checker, outputPath, maxRuns, timeBudgetMs } = plan;
  const scenario = testcase.build(seed);
  const failure = findFailures(scenario).find(
    ({ fingerprint }) => parseFingerprint(fingerprint).checker === checker,
  );
  if (failure === undefined) return undefined;
  const deadline = performance.now() + timeBudgetMs;
  const shouldStop = (): boolean => performance.now() > deadline;
  const shrunk = shrinkFailure({ ...testcase, scenario }, failure, outputPath, { runs: maxRuns, shouldStop });
  return { text: shrunk.text, runs: shrunk.runs, isMinimal: shrunk.isMinimal };
}
