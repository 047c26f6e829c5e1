import { count } from '../../../lib/words.ts';
import type { MembershipPoints } from '../grade-membership.ts';
import { MAX_DETAILED_GROUP } from '../grade-membership.ts';
import type { Finding, PointsRow } from '../points-table.ts';
import { createGradedRow, createUngradableRow } from '../points-table.ts';
import type { MemberLines } from './member-lines.ts';

/** The parameters of a membership testcase. */
export interface MembershipCounts {
  /** The number of nodes that appear in the log. */
  readonly loggedNodeCount: number;
  /**
   * The cluster size to grade against: the size that the assignment sets, or the number of started nodes if
   * that is larger.
   */
  readonly requiredNodeCount: number;
  /** Number of nodes that fail in the testcase. */
  readonly failureCount: number;
  readonly points: MembershipPoints;
}

/**
 * Grades the classic membership testcases for the `CourseGrader`, by counting join and removal lines and
 * ignoring their times.
 */
export function countMembership(lines: MemberLines, counts: MembershipCounts): readonly PointsRow[] {
  const { join, completeness, accuracy } = counts.points;
  const claims = [
    { claim: 'join: every node saw every other one join', points: join, judge: judgeJoins },
    {
      claim: 'completeness: every survivor removed each failed node',
      points: completeness,
      judge: judgeRemovals,
    },
    { claim: 'accuracy: nobody else was removed', points: accuracy, judge: judgeOtherRemovals },
  ].filter(({ points }) => points > 0);
  return claims.map(({ claim, points, judge }) =>
    counts.loggedNodeCount === 1
      ? createUngradableRow(claim, points, 'needs 2 nodes, the group has 1')
      : createGradedRow(claim, points, judge(lines, counts)),
  );
}

function judgeJoins(lines: MemberLines, { requiredNodeCount }: MembershipCounts): Finding {
  // In very large clusters, only the introducer logs joins.
  const observerCount = requiredNodeCount > MAX_DETAILED_GROUP ? 1 : requiredNodeCount;
  const joins = lines.joins();
  const joinCount = joins.reduce((sum, { total }) => sum + total, 0);
  const completeObserverCount = joins.filter(({ ofOthers }) => ofOthers === requiredNodeCount - 1).length;
  // Programs in which each node also logs its own join produce N × N lines.
  if (completeObserverCount === observerCount || joinCount === requiredNodeCount * requiredNodeCount)
    return { seen: `${joinCount} joins` };
  const incompleteObserver = joins.find(({ ofOthers }) => ofOthers !== requiredNodeCount - 1);
  const example =
    incompleteObserver === undefined
      ? ''
      : `; ${incompleteObserver.observer} saw ${incompleteObserver.ofOthers}`;
  return {
    violation: `${completeObserverCount} of ${observerCount} nodes saw ${requiredNodeCount - 1} others join${example}`,
  };
}

function judgeRemovals(lines: MemberLines, { requiredNodeCount, failureCount }: MembershipCounts): Finding {
  const survivorCount = requiredNodeCount - failureCount;
  const seen = `${count(survivorCount, 'survivor')} removed ${count(failureCount, 'node')}`;
  return judgeEachFailure(lines, failureCount, seen, (node) => {
    const removalCount = lines.countRemovalsWith(node);
    return removalCount >= survivorCount
      ? undefined
      : `${count(removalCount, 'removal')} of ${node} instead of ${survivorCount}`;
  });
}

/**
 * Checks accuracy. In a correct log, each survivor removes each failed node once, and there are no other
 * removals. So for each failed node, the removals that do not mention it must be exactly those of the other
 * failed nodes.
 */
function judgeOtherRemovals(
  lines: MemberLines,
  { requiredNodeCount, failureCount }: MembershipCounts,
): Finding {
  const survivorCount = requiredNodeCount - failureCount;
  const expectedRemovalCount = survivorCount * failureCount;
  const expectedOtherCount = survivorCount * (failureCount - 1);
  return judgeEachFailure(lines, failureCount, 'no other removal', (node) => {
    const removalCount = lines.removals.size;
    const otherRemovalCount = removalCount - lines.countRemovalsWith(node);
    // With one failure, no other removal is expected, so a log without any removal would pass.
    if (removalCount > 0 && otherRemovalCount === expectedOtherCount) return undefined;
    return (
      lines.findOtherRemoval() ??
      lines.findRepeatedRemoval() ??
      `${removalCount} removals instead of ${expectedRemovalCount}`
    );
  });
}

/**
 * Runs `findViolation` for each failed node and awards partial credit for those that pass. If exactly one
 * node should fail but the log shows a different number, there is no credit.
 * @param seen the summary to report if all pass
 */
function judgeEachFailure(
  { failed }: MemberLines,
  failureCount: number,
  seen: string,
  findViolation: (node: string) => string | undefined,
): Finding {
  const wrongFailureCount = { violation: `${failed.length} nodes failed instead of ${failureCount}` };
  if (failureCount === 1 && failed.length !== 1) return wrongFailureCount;
  const violations = failed.flatMap((node) => findViolation(node) ?? []);
  const correctCount = failed.length - violations.length;
  if (correctCount >= failureCount) return { seen };
  return {
    violation: violations[0] ?? wrongFailureCount.violation,
    share: { correct: correctCount, total: failureCount },
  };
}
