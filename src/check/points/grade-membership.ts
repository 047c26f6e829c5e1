/**
 * Grades the membership testcases by the strict rules: joins, and completeness and accuracy of the failure detector.
 */
import { count } from '../../lib/words.ts';
import type { MAX_DETAILED_GROUP as Detailed } from '../../trace/classic/log-line.ts';
import { removalTicks } from './deadlines.ts';
import type { Group } from './group.ts';
import { formatAddress } from './group.ts';
import type { MembershipLog } from './membership-log.ts';
import type { Finding, PointsRow } from './points-table.ts';
import { createGradedRow, createUngradableRow } from './points-table.ts';

/** The tick at which nodes fail, in a small group. */
export const FAILURE_TICK = 100;
/** The tick at which packet loss begins in a testcase with loss, in a small group. */
export const LOSS_TICK = 50;
/** Above this number of nodes only the introducer logs joins. */
export const MAX_DETAILED_GROUP: typeof Detailed = 1000;
/** The node through which all others join. */
const INTRODUCER = 1;

export interface MembershipPoints {
  readonly join: number;
  readonly completeness: number;
  readonly accuracy: number;
}

/** The points of a testcase without packet loss. */
export const LOSSLESS_POINTS: MembershipPoints = { join: 10, completeness: 10, accuracy: 10 };
/** With packet loss, a slow node cannot be distinguished from a failed one. */
export const LOSSY_POINTS: MembershipPoints = { join: 15, completeness: 15, accuracy: 0 };

export interface MembershipPlan {
  /** Possible numbers of failed nodes, by the size of the group. */
  readonly failures: (nodes: number) => readonly number[];
  /** The tick at which they fail. */
  readonly failTick: number;
  /**
   * The tick at which packet loss begins, in a testcase with loss. From then on running nodes may be removed,
   * and a node that was removed before it failed needs no second removal.
   */
  readonly lossTick?: number;
  readonly points: MembershipPoints;
}

/** Grades the logged joins and removals. A single node has no others, so nothing is gradable. */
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
  let pairs = 0;
  for (const observer of observers) {
    for (const member of group.nodes) {
      if (member === observer) continue;
      pairs += 1;
      if (!members.find(observer, member).hasJoined)
        missingJoins.add(() => `${formatAddress(observer)} never saw ${formatAddress(member)} join`);
    }
  }
  return missingJoins.finding(`${pairs} joins`);
}

/** @returns undefined if exactly the nodes that should fail did */
function findWrongFailures(group: Group, plan: MembershipPlan): Finding | undefined {
  const { failures, size } = group;
  const unplanned = failures.find(({ tick }) => tick !== plan.failTick);
  if (unplanned !== undefined)
    return {
      violation: `${formatAddress(unplanned.node)} failed at ${unplanned.tick}, not at ${plan.failTick}`,
    };
  const expected = plan.failures(size);
  if (expected.includes(failures.length)) return undefined;
  return {
    violation: `${count(failures.length, 'node')} failed at ${plan.failTick} instead of ${expected.join(' or ')}`,
  };
}

/** A removal of a running node before packet loss begins. Later ones are allowed in a testcase with loss. */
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
  for (const { node: failed, tick } of failures) {
    const lastRemovalTick = tick + removalTicks(group.size);
    for (const survivor of survivors) {
      const { removals, isRemoved, isLate } = members.find(survivor, failed);
      const describePair = (verb: string) => () =>
        `${formatAddress(survivor)} ${verb} ${formatAddress(failed)}`;
      if (removals > 1) violations.add(describePair('removed more than once'));
      else if (!isRemoved) violations.add(describePair(removals === 0 ? 'never removed' : 'took back'));
      else if (isLate) violations.add(describePair(`took until after tick ${lastRemovalTick} to remove`));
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

/** Counts errors, and describes only the first one. */
class ViolationCounter {
  #count = 0;
  #first = '';

  add(describe: () => string): void {
    if (this.#count === 0) this.#first = describe();
    this.#count += 1;
  }

  finding(seen: string): Finding {
    if (this.#count === 0) return { seen };
    return { violation: this.#count === 1 ? this.#first : `${this.#first} (and ${this.#count - 1} more)` };
  }
}
