import { unlessThrown } from '../../base/lib/attempt.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { SimulationOptions } from '../../sim/world/simulation-options.ts';
import { CustomProtocolError } from '../../systems/sandbox/custom-protocol-error.ts';
import type { JudgedRow } from '../run/judge.ts';
import { judgeRun } from '../run/judge-run.ts';

/**
 * How many futures from `tick` on fail in the same way as the original run. A future is a rerun that is
 * identical up to that tick, and makes different random choices from then on.
 */
export interface FailureOdds {
  readonly tick: number;
  /** How many of the `futures` that were run from this tick on failed. */
  readonly failed: number;
  readonly futures: number;
}

/** The ticks `from` ≤ t < `to`, whose random choices made the failure more likely. */
export interface Rise {
  readonly from: number;
  readonly to: number;
  readonly before: FailureOdds;
  readonly after: FailureOdds;
}

export interface FuturesPlan {
  /** Number of futures to run from each sampled tick. */
  readonly futureCount: number;
  /** Last tick of the failure. Random choices after it cannot matter. */
  readonly lastTick: number;
  /** Called after each sampled tick. `total` is an upper bound. */
  readonly onProgress?: (done: number, total: number) => void;
}

/** Number of ticks sampled at even intervals from the start of the run to the failure, inclusive. */
const EVEN_SAMPLES = 9;
/** Number of additional ticks sampled to narrow down the steepest rise. */
const BISECTION_SAMPLES = 7;

/** Maximum number of ticks that `findOdds` samples. */
export const MAX_SAMPLED_TICKS = EVEN_SAMPLES + BISECTION_SAMPLES;

/**
 * Finds the point at which a failure became inevitable. For several ticks of the run, counts the futures that
 * fail like `row`, and returns the counts in tick order.
 *
 * The scenario's scripted faults and requests stay the same; only the random choices of the network, gossip,
 * clients and disks are redrawn. Ticks are first sampled evenly, then by bisecting the steepest rise.
 */
export function findOdds(scenario: Scenario, row: JudgedRow, plan: FuturesPlan): readonly FailureOdds[] {
  const singleCheckerScenario: Scenario = {
    ...scenario,
    expectations: [{ checker: row.checker, wanted: row.wanted }],
  };
  const odds: FailureOdds[] = [];
  const sampleTick = (tick: number): void => {
    if (odds.some((sample) => sample.tick === tick)) return;
    // After the failure, every future contains it, so there is nothing to run.
    const failureCount =
      tick > plan.lastTick
        ? plan.futureCount
        : countFailures(singleCheckerScenario, tick, plan.futureCount, row);
    odds.push({ tick, failed: failureCount, futures: plan.futureCount });
    odds.sort((a, b) => a.tick - b.tick);
    plan.onProgress?.(odds.length, MAX_SAMPLED_TICKS);
  };
  const endTick = plan.lastTick + 1;
  for (let index = 0; index < EVEN_SAMPLES; index += 1)
    sampleTick(Math.floor((endTick * index) / (EVEN_SAMPLES - 1)));
  for (let index = 0; index < BISECTION_SAMPLES; index += 1) {
    const rise = findSteepestRise(odds, 1);
    if (rise === undefined || rise.to - rise.from === 1) break;
    sampleTick(Math.floor((rise.from + rise.to) / 2));
  }
  return odds;
}

/** Returns the steepest rise that is no sampling error, between samples that are as close as possible. */
export function findDecisiveRise(odds: readonly FailureOdds[]): Rise | undefined {
  return odds
    .map((_, index) => findSteepestRise(odds, index + 1))
    .find((rise) => rise && isSignificant(rise));
}

/** Returns the largest increase between samples that are `distance` apart (the first on a tie), if there is any. */
function findSteepestRise(odds: readonly FailureOdds[], distance: number): Rise | undefined {
  let steepest: Rise | undefined;
  for (const [index, after] of odds.entries()) {
    const before = odds[index - distance];
    if (before === undefined || after.failed <= before.failed) continue;
    const rise = { from: before.tick, to: after.tick, before, after };
    if (steepest === undefined || getIncrease(rise) > getIncrease(steepest)) steepest = rise;
  }
  return steepest;
}

/** The two-proportion z-test, for two samples of equal size: the increase is at least two standard errors. */
function isSignificant(rise: Rise): boolean {
  const failed = rise.before.failed + rise.after.failed;
  const variance = failed * (1 - failed / (2 * rise.after.futures));
  const increase = getIncrease(rise);
  return increase * increase >= 4 * variance;
}

function getIncrease({ before, after }: Rise): number {
  return after.failed - before.failed;
}

function countFailures(scenario: Scenario, fromTick: number, futureCount: number, failed: JudgedRow): number {
  const options = { snapshotTicks: new Set([fromTick]) };
  let failureCount = 0;
  for (let futureNumber = 1; futureNumber <= futureCount; futureNumber += 1) {
    // Each future number selects different random choices from that tick on.
    const future = { from: fromTick, number: futureNumber };
    if (failsLike({ ...scenario, future }, failed, options)) failureCount += 1;
  }
  return failureCount;
}

/** Whether the scenario has the same kind of violation. A custom protocol error is a different failure. */
function failsLike(scenario: Scenario, failed: JudgedRow, options: SimulationOptions): boolean {
  const { rows = [] } = unlessThrown(CustomProtocolError, () => judgeRun(scenario, options)) ?? {};
  return rows.some(
    ({ checker, witness }) => checker === failed.checker && witness?.kind === failed.witness?.kind,
  );
}
