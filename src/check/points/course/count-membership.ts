import { count } from '../../../lib/words.ts';
import type { MembershipPoints } from '../grade-membership.ts';
import { MAX_DETAILED_GROUP } from '../grade-membership.ts';
import type { Finding, PointsRow } from '../points-table.ts';
import { createGradedRow, createUngradableRow } from '../points-table.ts';
import type { MemberLines } from './member-lines.ts';

/** The parameters of a membership testcase. */
export interface MembershipCounts {
  /** The number of nodes that appear in the log. */
  readonly loggedNodes: number;
  /** The number of nodes that the assignment requires. */
  readonly requiredNodes: number;
  /** Number of nodes that fail in the testcase. */
  readonly failures: number;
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
    counts.loggedNodes === 1
      ? createUngradableRow(claim, points, 'needs 2 nodes, the group has 1')
      : createGradedRow(claim, points, judge(lines, counts)),
  );
}

function judgeJoins(lines: MemberLines, { requiredNodes }: MembershipCounts): Finding {
  // In very large clusters, only the introducer logs joins.
  const observers = requiredNodes > MAX_DETAILED_GROUP ? 1 : requiredNodes;
  const joins = lines.joins();
  const joinCount = joins.reduce((sum, { total }) => sum + total, 0);
  const completeObservers = joins.filter(({ ofOthers }) => ofOthers === requiredNodes - 1).length;
  // Programs in which each node also logs its own join produce N × N lines.
  if (completeObservers === observers || joinCount === requiredNodes * requiredNodes)
    return { seen: `${joinCount} joins` };
  const incompleteObserver = joins.find(({ ofOthers }) => ofOthers !== requiredNodes - 1);
  const example =
    incompleteObserver === undefined
      ? ''
      : `; ${incompleteObserver.observer} saw ${incompleteObserver.ofOthers}`;
  return {
    violation: `${completeObservers} of ${observers} nodes saw ${requiredNodes - 1} others join${example}`,
  };
}

function judgeRemovals(lines: MemberLines, { requiredNodes, failures }: MembershipCounts): Finding {
  const survivors = requiredNodes - failures;
  const seen = `${count(survivors, 'survivor')} removed ${count(failures, 'node')}`;
  return judgeEachFailure(lines, failures, seen, (node) => {
    const removals = lines.countRemovalsWith(node);
    return removals >= survivors
      ? undefined
      : `${count(removals, 'removal')} of ${node} instead of ${survivors}`;
  });
}

/**
 * Checks accuracy: for each failed node, the removals that do not mention it must be just enough for the
 * other failed nodes.
 */
function judgeOtherRemovals(lines: MemberLines, { requiredNodes, failures }: MembershipCounts): Finding {
  const expectedCount = (failures - 1) * (requiredNodes - failures);
  return judgeEachFailure(lines, failures, 'no other removal', (node) => {
    const removalCount = lines.removals.size;
    const otherRemovals = removalCount - lines.countRemovalsWith(node);
    if (removalCount > 0 && otherRemovals === expectedCount) return undefined;
    return (
      lines.findOtherRemoval() ??
      lines.findRepeatedRemoval() ??
      `${removalCount} removals instead of ${expectedCount + requiredNodes - failures}`
    );
  });
}

/**
 * Runs `findViolation` for each failed node and awards partial credit for those that pass. If exactly one
 * node should fail but the log shows a different number, there is no credit.
 */
function judgeEachFailure(
  { failed }: MemberLines,
  failures: number,
  seen: string,
  findViolation: (node: string) => string | undefined,
): Finding {
  const wrongFailureCount = { violation: `${failed.length} nodes failed instead of ${failures}` };
  if (failures === 1 && failed.length !== 1) return wrongFailureCount;
  const violations = failed.flatMap((node) => findViolation(node) ?? []);
  const correctNodes = failed.length - violations.length;
  if (correctNodes >= failures) return { seen };
  return {
    violation: violations[0] ?? wrongFailureCount.violation,
    share: { correct: correctNodes, total: failures },
  };
}
