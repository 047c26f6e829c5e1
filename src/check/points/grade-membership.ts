/**
 * Grades the classic membership testcases by the strict rules. Points are awarded for joins, for completeness
 * (every failed node is removed in time), and for accuracy (no live node is removed).
 */
import { count } from '../../lib/words.ts';
import type { MAX_DETAILED_GROUP as LOG_WRITER_LIMIT } from '../../trace/classic/log-line.ts';
import { removalTicks } from './deadlines.ts';
import type { Group } from './group.ts';
import { formatAddress } from './group.ts';
import type { MembershipLog } from './membership-log.ts';
import type { Finding, PointsRow } from './points-table.ts';
import { createGradedRow, createUngradableRow } from './points-table.ts';

/** The tick at which nodes fail, before adding `getStartDelay`. */
export const FAILURE_TICK = 100;
/** The tick at which packet loss begins in lossy testcases, before adding `getStartDelay`. */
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
  /** Returns the acceptable numbers of failed nodes for a cluster size. */
  readonly failures: (nodeCount: number) => readonly number[];
  /** The tick at which the nodes fail. */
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
  group: Group,
  members: MembershipLog,
  plan: MembershipPlan,
): readonly PointsRow[] {
  const { join, completeness, accuracy } = plan.points;
  const maxTicks = removalTicks(group.size);
  const claims = [
    {
      claim: 'join: every node saw every other one join',
      points: join,
      judge: () => judgeJoins(group, members),
    },
    {
      claim: `completeness: every survivor removed each failed node once, within ${maxTicks} ticks`,
      points: completeness,
      judge: () =>
        findWrongFailures(group, plan) ??
        findRemovalBeforeLoss(members, plan) ??
        judgeRemovals(group, members, plan),
    },
    {
      claim: 'accuracy: nobody else was removed',
      points: accuracy,
      judge: () => findWrongFailures(group, plan) ?? judgeFalseRemovals(members),
    },
  ].filter(({ points }) => points > 0);
  return claims.map(({ claim, points, judge }) => {
    if (group.size === 1) return createUngradableRow(claim, points, 'needs 2 nodes, the group has 1');
    return createGradedRow(
      claim,
      points,
      group.size === 0 ? { violation: 'no APP line: no group' } : judge(),
    );
  });
}

function judgeJoins(group: Group, members: MembershipLog): Finding {
  const observers = group.size > MAX_DETAILED_GROUP ? [INTRODUCER] : group.nodes;
  const missingJoins = new ViolationCounter();
  let pairCount = 0;
  for (const observer of observers) {
    for (const member of group.nodes) {
      if (member === observer) continue;
      pairCount += 1;
      if (!members.find(observer, member).hasJoined)
        missingJoins.add(() => `${formatAddress(observer)} never saw ${formatAddress(member)} join`);
    }
  }
  return missingJoins.finding(`${pairCount} joins`);
}

/** Returns a violation unless the planned number of nodes failed, all at the planned tick. */
function findWrongFailures(group: Group, plan: MembershipPlan): Finding | undefined {
  const { failures, size } = group;
  const unplannedFailure = failures.find(({ tick }) => tick !== plan.failTick);
  if (unplannedFailure !== undefined)
    return {
      violation: `${formatAddress(unplannedFailure.node)} failed at ${unplannedFailure.tick}, not at ${plan.failTick}`,
    };
  const expectedCounts = plan.failures(size);
  if (expectedCounts.includes(failures.length)) return undefined;
  return {
    violation: `${count(failures.length, 'node')} failed at ${plan.failTick} instead of ${expectedCounts.join(' or ')}`,
  };
}

/** Returns a violation if a live node was removed before packet loss began. */
function findRemovalBeforeLoss(
  members: MembershipLog,
  { lossTick = 0 }: MembershipPlan,
): Finding | undefined {
  const { first } = members.falseRemovals;
  if (first === undefined || first.tick >= lossTick) return undefined;
  const { observer, member, tick } = first;
  return {
    violation: `${formatAddress(observer)} removed ${formatAddress(member)} at ${tick}, before messages are lost at ${lossTick}`,
  };
}

function judgeRemovals(group: Group, members: MembershipLog, plan: MembershipPlan): Finding {
  const violations = new ViolationCounter();
  const { survivors, failures } = group;
  for (const { node: failedNode, tick } of failures) {
    const lastRemovalTick = tick + removalTicks(group.size);
    for (const survivor of survivors) {
      const { removals, isRemoved, isLate } = members.find(survivor, failedNode);
      const describePair = (verb: string) => () =>
        `${formatAddress(survivor)} ${verb} ${formatAddress(failedNode)}`;
      if (removals > 1) violations.add(describePair('removed more than once'));
      // "Took back": the survivor removed the node, and then logged it as joined again.
      else if (!isRemoved) violations.add(describePair(removals === 0 ? 'never removed' : 'took back'));
      else if (isLate) violations.add(describePair(`took until after tick ${lastRemovalTick} to remove`));
      // Only packet loss can excuse a removal before the failure.
      else if (removals === 0 && plan.lossTick === undefined)
        violations.add(describePair('removed only before the failure'));
    }
  }
  return violations.finding(
    `${count(survivors.length, 'survivor')} removed ${count(failures.length, 'node')}`,
  );
}

function judgeFalseRemovals(members: MembershipLog): Finding {
  const { count, first } = members.falseRemovals;
  if (first === undefined) return { seen: 'no other removal' };
  const { observer, member, tick } = first;
  const moreRemovals = count > 1 ? ` (and ${count - 1} more)` : '';
  return {
    violation: `${formatAddress(observer)} removed ${formatAddress(member)} at ${tick}${moreRemovals}`,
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

  finding(seen: string): Finding {
    if (this.#count === 0) return { seen };
    return {
      violation:
        this.#count === 1 ? this.#firstMessage : `${this.#firstMessage} (and ${this.#count - 1} more)`,
    };
  }
}
