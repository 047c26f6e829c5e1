/**
 * Grades the classic membership testcases for the strict `Grader` (see docs/reference/grading.md). Points are awarded
 * for joins, for completeness (every failed node is removed in time), and for accuracy (no live node is
 * removed).
 */
import { formatCount } from '../../../base/lib/words.ts';
import type { ClaimResult, PointsRow } from '../../../check/points-table.ts';
import { createGradedRow, createUngradableRow, NO_NODES } from '../../../check/points-table.ts';
import { formatAddress, type MAX_DETAILED_GROUP as LOG_WRITER_LIMIT } from '../logs/log-line.ts';
import { getRemovalTimeLimit } from './deadlines.ts';
import type { LoggedCluster } from './logged-cluster.ts';
import type { FalseRemoval, MembershipLog } from './membership-log.ts';

/** The tick at which nodes fail. Large clusters add a start delay: see `deadlines.ts`. */
export const FAILURE_TICK = 100;
/** The tick at which packet loss begins in lossy testcases, before the start delay. */
export const LOSS_TICK = 50;
/** In larger clusters only the introducer logs joins. The type keeps this equal to the log writer's limit. */
export const MAX_DETAILED_GROUP: typeof LOG_WRITER_LIMIT = 1000;
/** The node through which all others join. */
const INTRODUCER = 1;

export interface MembershipPoints {
  readonly join: number;
  readonly completeness: number;
  readonly accuracy: number;
}

/** The points available in a testcase without packet loss. */
export const LOSSLESS_POINTS: MembershipPoints = { join: 10, completeness: 10, accuracy: 10 };
/** Accuracy is not graded under packet loss, since a live node can then look like a failed node. */
export const LOSSY_POINTS: MembershipPoints = { join: 15, completeness: 15, accuracy: 0 };

/** What a membership testcase does, and what it is worth. */
export interface MembershipPlan {
  /** The acceptable numbers of failed nodes. */
  readonly failureCounts: readonly number[];
  /** `FAILURE_TICK` plus the start delay. */
  readonly failTick: number;
  /**
   * Lossy testcases only: the tick at which packet loss begins. From then on live nodes may be removed, and a
   * node that was removed before it failed need not be removed again.
   */
  readonly lossTick?: number;
  readonly points: MembershipPoints;
}

/** Returns one row of points per requirement. A one-node cluster cannot be graded. */
export function gradeMembership(
  cluster: LoggedCluster,
  log: MembershipLog,
  plan: MembershipPlan,
): readonly PointsRow[] {
  const { join, completeness, accuracy } = plan.points;
  const maxTicks = getRemovalTimeLimit(cluster.size);
  const claims = [
    {
      claim: 'join: every node saw every other one join',
      points: join,
      judge: () => judgeJoins(cluster, log),
    },
    {
      claim: `completeness: every survivor removed each failed node once, within ${maxTicks} ticks`,
      points: completeness,
      judge: () =>
        findWrongFailures(cluster, plan) ??
        findRemovalBeforeLoss(log, plan) ??
        judgeRemovals(cluster, log, plan),
    },
    {
      claim: 'accuracy: nobody else was removed',
      points: accuracy,
      judge: () => findWrongFailures(cluster, plan) ?? judgeFalseRemovals(log),
    },
  ].filter(({ points }) => points > 0);
  return claims.map(({ claim, points, judge }) => {
    if (cluster.size === 1) return createUngradableRow(claim, points, 'needs 2 nodes, the group has 1');
    return createGradedRow(claim, points, cluster.size === 0 ? NO_NODES : judge());
  });
}

function judgeJoins(cluster: LoggedCluster, log: MembershipLog): ClaimResult {
  const observers = cluster.size > MAX_DETAILED_GROUP ? [INTRODUCER] : cluster.nodes;
  const missingJoins = new ViolationCounter();
  let pairCount = 0;
  for (const observer of observers) {
    for (const member of cluster.nodes) {
      if (member === observer) continue;
      pairCount += 1;
      if (!log.getView(observer, member).hasJoined)
        missingJoins.add(() => `${formatAddress(observer)} never saw ${formatAddress(member)} join`);
    }
  }
  return missingJoins.finding(`${pairCount} joins`);
}

/** Returns a violation unless the planned number of nodes failed, all at the planned tick. */
function findWrongFailures(cluster: LoggedCluster, plan: MembershipPlan): ClaimResult | undefined {
  const { failures } = cluster;
  const unplanned = failures.find(({ tick }) => tick !== plan.failTick);
  if (unplanned !== undefined)
    return {
      violation: `${formatAddress(unplanned.node)} failed at ${unplanned.tick}, not at ${plan.failTick}`,
    };
  if (plan.failureCounts.includes(failures.length)) return undefined;
  return {
    violation: `${formatCount(failures.length, 'node')} failed at ${plan.failTick} instead of ${plan.failureCounts.join(' or ')}`,
  };
}

/** Returns a violation if a live node was removed before packet loss began. */
function findRemovalBeforeLoss(
  log: MembershipLog,
  { lossTick = 0 }: MembershipPlan,
): ClaimResult | undefined {
  const { first } = log.falseRemovals;
  if (first === undefined || first.tick >= lossTick) return undefined;
  return { violation: `${formatRemoval(first)}, before messages are lost at ${lossTick}` };
}

function judgeRemovals(cluster: LoggedCluster, log: MembershipLog, plan: MembershipPlan): ClaimResult {
  const violations = new ViolationCounter();
  const { survivors, failures } = cluster;
  for (const { node: failedNode, tick } of failures) {
    const lastRemovalTick = tick + getRemovalTimeLimit(cluster.size);
    for (const survivor of survivors) {
      const { removalCount, isRemoved, isLate } = log.getView(survivor, failedNode);
      const report = (verb: string, detail = '') =>
        violations.add(() => `${formatAddress(survivor)} ${verb} ${formatAddress(failedNode)}${detail}`);
      if (removalCount > 1) report('removed', ' more than once');
      else if (!isRemoved && removalCount === 0) report('never removed');
      else if (!isRemoved) report('removed', ' and then let it rejoin');
      else if (isLate) report(`took until after tick ${lastRemovalTick} to remove`);
      // Only packet loss can excuse a removal before the failure.
      else if (removalCount === 0 && plan.lossTick === undefined) report('removed', ' only before it failed');
    }
  }
  return violations.finding(
    `${formatCount(survivors.length, 'survivor')} removed ${formatCount(failures.length, 'node')}`,
  );
}

function judgeFalseRemovals(log: MembershipLog): ClaimResult {
  const { count: removalCount, first } = log.falseRemovals;
  return first === undefined
    ? { seen: 'no other removal' }
    : summarizeViolations(formatRemoval(first), removalCount);
}

function formatRemoval({ observer, member, tick }: FalseRemoval): string {
  return `${formatAddress(observer)} removed ${formatAddress(member)} at ${tick}`;
}

function summarizeViolations(firstMessage: string, violationCount: number): ClaimResult {
  return {
    violation: violationCount === 1 ? firstMessage : `${firstMessage} (and ${violationCount - 1} more)`,
  };
}

/** Counts violations but builds a message only for the first, since a large cluster can have millions. */
class ViolationCounter {
  #count = 0;
  #firstMessage = '';

  add(describe: () => string): void {
    if (this.#count === 0) this.#firstMessage = describe();
    this.#count += 1;
  }

  finding(seen: string): ClaimResult {
    return this.#count === 0 ? { seen } : summarizeViolations(this.#firstMessage, this.#count);
  }
}
