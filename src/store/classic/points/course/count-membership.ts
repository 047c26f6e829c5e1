import { formatCount } from '../../../../base/lib/words.ts';
import {
  type ClaimResult,
  createGradedRow,
  createUngradableRow,
  type PointsRow,
} from '../../../../check/points-table.ts';
import { MAX_DETAILED_GROUP, type MembershipPoints } from '../grade-membership.ts';
import type { MemberLines } from './member-lines.ts';

export interface MembershipTestcase {
  /** The number of nodes that appear in the log. */
  readonly loggedNodeCount: number;
  /** The size to grade against: that of the assignment, or the number of started nodes if larger. */
  readonly requiredNodeCount: number;
  /** Number of nodes that fail in the testcase. */
  readonly failureCount: number;
  readonly points: MembershipPoints;
}

/** Grades a membership testcase for the `CourseGrader`: counts join and removal lines, ignoring times. */
export function gradeMembershipLines(lines: MemberLines, testcase: MembershipTestcase): readonly PointsRow[] {
  const { join, completeness, accuracy } = testcase.points;
  const claims = [
    { claim: 'join: every node saw every other one join', points: join, judge: judgeJoins },
    {
      claim: 'completeness: every survivor removed each failed node',
      points: completeness,
      judge: judgeCompleteness,
    },
    { claim: 'accuracy: nobody else was removed', points: accuracy, judge: judgeAccuracy },
  ].filter(({ points }) => points > 0);
  return claims.map(({ claim, points, judge }) =>
    testcase.loggedNodeCount === 1
      ? createUngradableRow(claim, points, 'needs 2 nodes, the group has 1')
      : createGradedRow(claim, points, judge(lines, testcase)),
  );
}

function judgeJoins(lines: MemberLines, { requiredNodeCount }: MembershipTestcase): ClaimResult {
  // In very large clusters, only the introducer logs joins.
  const observerCount = requiredNodeCount > MAX_DETAILED_GROUP ? 1 : requiredNodeCount;
  const joins = lines.countJoins();
  const joinCount = joins.reduce((sum, { total }) => sum + total, 0);
  const completeObserverCount = joins.filter(({ otherCount }) => otherCount === requiredNodeCount - 1).length;
  // Programs in which each node also logs its own join produce N × N lines.
  if (completeObserverCount === observerCount || joinCount === requiredNodeCount * requiredNodeCount)
    return { seen: `${joinCount} joins` };
  const incompleteObserver = joins.find(({ otherCount }) => otherCount !== requiredNodeCount - 1);
  const example =
    incompleteObserver === undefined
      ? ''
      : `; ${incompleteObserver.observer} saw ${incompleteObserver.otherCount}`;
  return {
    violation: `${completeObserverCount} of ${observerCount} nodes saw ${requiredNodeCount - 1} others join${example}`,
  };
}

function judgeCompleteness(
  lines: MemberLines,
  { requiredNodeCount, failureCount }: MembershipTestcase,
): ClaimResult {
  const survivorCount = requiredNodeCount - failureCount;
  const seen = `${formatCount(survivorCount, 'survivor')} removed ${formatCount(failureCount, 'node')}`;
  return judgeEachFailure(lines, failureCount, seen, (node) => {
    const removalCount = lines.countRemovalsMentioning(node);
    return removalCount >= survivorCount
      ? undefined
      : `${formatCount(removalCount, 'removal')} of ${node} instead of ${survivorCount}`;
  });
}

/**
 * Checks accuracy. In a correct log, each survivor removes each failed node once, and there are no other
 * removals. So for each failed node, the removals that do not mention it must be exactly those of the other
 * failed nodes.
 */
function judgeAccuracy(
  lines: MemberLines,
  { requiredNodeCount, failureCount }: MembershipTestcase,
): ClaimResult {
  const survivorCount = requiredNodeCount - failureCount;
  const expectedRemovalCount = survivorCount * failureCount;
  const expectedOtherCount = survivorCount * (failureCount - 1);
  return judgeEachFailure(lines, failureCount, 'no other removal', (node) => {
    const removalCount = lines.removalCount;
    const otherRemovalCount = removalCount - lines.countRemovalsMentioning(node);
    // Require some removal. With one failure, `expectedOtherCount` is 0, which an empty log would match.
    if (removalCount > 0 && otherRemovalCount === expectedOtherCount) return undefined;
    return (
      lines.findFalseRemoval() ??
      lines.findRepeatedRemoval() ??
      `${removalCount} removals instead of ${expectedRemovalCount}`
    );
  });
}

/**
 * Runs `findViolation` for each failed node and awards partial credit for those that pass. Like the course's
 * scripts, it gives none in a single-failure testcase whose log shows another number of failures.
 * @param seen the summary to report if all pass
 */
function judgeEachFailure(
  { failedAddresses: failed }: MemberLines,
  failureCount: number,
  seen: string,
  findViolation: (node: string) => string | undefined,
): ClaimResult {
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
