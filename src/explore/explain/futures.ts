import { CustomProtocolError } from '../../hosted/protocol/custom-protocol-error.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { JudgedRow } from '../judge.ts';
import { fingerprint } from '../judge.ts';
import { judgeRun } from '../judge-run.ts';

/**
 * The number of futures of a run that fail in the same way. A future is a run that is identical up to some tick,
 * and makes different random choices after it.
 */
export interface FailureOdds {
  readonly tick: number;
  readonly failed: number;
  readonly futures: number;
}

/**
 * The part of a run in which the failure became much more likely: the random choices of the ticks `from` ≤ t <
 * `to`.
 */
export interface Rise {
  readonly from: number;
  readonly to: number;
  readonly before: FailureOdds;
  readonly after: FailureOdds;
}

export interface FuturesPlan {
  /** Number of continuations tried from each moment. */
  readonly futures: number;
  /** Last tick of the failure. Random choices after it cannot matter. */
  readonly until: number;
  /** Called after each moment, with the highest possible number of moments. */
  readonly onProgress?: (done: number, total: number) => void;
}

/** Moments spread evenly between the start of the run and the failure, including both. */
const SPREAD_MOMENTS = 9;
/** Moments used to locate the steepest rise more exactly. */
const REFINING_MOMENTS = 7;

/** Maximum number of moments that are examined. */
export const MOMENTS = SPREAD_MOMENTS + REFINING_MOMENTS;

/**
 * Finds the moment from which a failure was inevitable. Returns for several moments of the run, in order, how
 * many continuations fail like `row`. The acts of the scenario stay the same; choices of packets, gossip,
 * clients and disks are drawn again. The first moments are spread evenly, the others are placed where the share
 * rises most.
 */
export function findOdds(scenario: Scenario, row: JudgedRow, plan: FuturesPlan): readonly FailureOdds[] {
  const failureFingerprint = fingerprint(row);
  const narrowed: Scenario = { ...scenario, expectations: [{ checker: row.checker, wanted: row.wanted }] };
  const odds: FailureOdds[] = [];
  const examine = (tick: number): void => {
    if (odds.some((examined) => examined.tick === tick)) return;
    const failed =
      tick > plan.until ? plan.futures : countFailures(narrowed, tick, plan.futures, failureFingerprint);
    odds.push({ tick, failed, futures: plan.futures });
    odds.sort((a, b) => a.tick - b.tick);
    plan.onProgress?.(odds.length, MOMENTS);
  };
  const endTick = plan.until + 1;
  for (let index = 0; index < SPREAD_MOMENTS; index += 1)
    examine(Math.floor((endTick * index) / (SPREAD_MOMENTS - 1)));
  for (let index = 0; index < REFINING_MOMENTS; index += 1) {
    const rise = findSteepestRise(odds);
    if (rise === undefined || rise.to - rise.from === 1) break;
    examine(Math.floor((rise.from + rise.to) / 2));
  }
  return odds;
}

/**
 * The largest increase between adjacent moments (the first, on a tie); `undefined` if the share never increases.
 */
export function findSteepestRise(odds: readonly FailureOdds[]): Rise | undefined {
  let best: Rise | undefined;
  for (const [index, after] of odds.entries()) {
    const previousOdds = odds[index - 1];
    if (previousOdds === undefined || after.failed <= previousOdds.failed) continue;
    const rise = { from: previousOdds.tick, to: after.tick, before: previousOdds, after };
    if (best === undefined || getHeight(rise) > getHeight(best)) best = rise;
  }
  return best;
}

function getHeight({ before, after }: Rise): number {
  return after.failed - before.failed;
}

function countFailures(
  scenario: Scenario,
  from: number,
  futures: number,
  failureFingerprint: string,
): number {
  let failed = 0;
  for (let number = 1; number <= futures; number += 1) {
    if (failsLike({ ...scenario, future: { from, number } }, failureFingerprint)) failed += 1;
  }
  return failed;
}

/** A run that ends with an error in a custom protocol counts as a different failure. */
function failsLike(scenario: Scenario, failureFingerprint: string): boolean {
  try {
    return judgeRun(scenario).rows.some((row) => fingerprint(row) === failureFingerprint);
  } catch (error) {
    if (error instanceof CustomProtocolError) return false;
    throw error;
  }
}
