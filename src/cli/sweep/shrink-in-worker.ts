/** Shrinks a failing run in a worker process, which can be killed if a run never ends. */
import { findFailures } from '../../explore/failures.ts';
import { parseFingerprint } from '../../explore/fingerprint.ts';
import type { TestcaseText } from '../../sweep/worker.ts';
import type { ShrunkTestcase } from '../shrink/shrink.ts';
import { shrinkFailure } from '../shrink/shrink.ts';
import type { Testcase } from '../testcase/testcase.ts';
import { prepareTestcase } from '../testcase/testcase.ts';
import type { SpawnOptions } from './spawn-worker.ts';
import { spawnWorker } from './spawn-worker.ts';

/** The run to shrink, and the limits for it. */
export interface ShrinkPlan {
  readonly seed: number;
  /** The checker whose failure must remain; `protocol` for an error of a custom protocol. */
  readonly checker: string;
  /** The file that the shrunk testcase will be written to. */
  readonly path: string;
  /** Maximum number of runs. */
  readonly runs: number;
  /** After this time, the smallest scenario so far is the result. */
  readonly timeMs: number;
}

/** The message that tells a worker to shrink a run. */
export interface ShrinkRequest extends ShrinkPlan {
  readonly kind: 'shrink';
  readonly testcase: TestcaseText;
  /** The name of the testcase. */
  readonly name: string;
}

export type ShrinkResult = Pick<ShrunkTestcase, 'text' | 'runs' | 'isMinimal'>;

/** Shrinks a run in a separate process. @returns undefined if the run does not fail this checker, or at the timeout */
export async function shrinkInWorker(
  request: ShrinkRequest,
  runTimeoutMs: number,
  options: SpawnOptions = {},
): Promise<ShrinkResult | undefined> {
  const worker = spawnWorker(options);
  const timer = setTimeout(() => worker.kill('SIGKILL'), runTimeoutMs);
  const report = await new Promise<ShrinkResult | null>((resolve) => {
    worker.once('message', (result) => resolve(result as ShrinkResult | null));
    worker.once('exit', () => resolve(null));
    worker.once('error', () => resolve(null));
    worker.send(request, () => {});
  });
  clearTimeout(timer);
  worker.kill('SIGKILL');
  return report ?? undefined;
}

/** Handles the request in the worker. JSON has no `undefined`, so the message for no result is null. */
export function handleShrinkRequest({ testcase, name, ...plan }: ShrinkRequest): ShrinkResult | null {
  return shrinkSeed({ ...prepareTestcase(testcase), name }, plan) ?? null;
}

/** Shrinks a run in this thread. @returns undefined if the run does not fail this checker */
export function shrinkSeed(testcase: Testcase, plan: ShrinkPlan): ShrinkResult | undefined {
  const { seed, checker, path, runs, timeMs } = plan;
  const scenario = testcase.build(seed);
  const failure = findFailures(scenario).find(
    ({ fingerprint }) => parseFingerprint(fingerprint).checker === checker,
  );
  if (failure === undefined) return undefined;
  const endsAt = performance.now() + timeMs;
  const isOver = (): boolean => performance.now() > endsAt;
  const shrunk = shrinkFailure({ ...testcase, scenario }, failure, path, { runs, isOver });
  return { text: shrunk.text, runs: shrunk.runs, isMinimal: shrunk.isMinimal };
}
