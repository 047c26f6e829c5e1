import { count } from '../../../lib/words.ts';
import type { MembershipPoints } from '../grade-membership.ts';
import { MAX_DETAILED_GROUP } from '../grade-membership.ts';
import type { Finding, PointsRow } from '../points-table.ts';
import { createGradedRow, createUngradableRow } from '../points-table.ts';
import type { MemberLines } from './member-lines.ts';

export interface MembershipCounts {
  /** Number of nodes in the log. */
  readonly group: number;
  /** Number of nodes that the assignment requires. */
  readonly nodes: number;
  /** Number of nodes that fail in the testcase. */
  readonly failures: number;
  readonly points: MembershipPoints;
}

/** Grades join, completeness and accuracy by numbers of lines alone, whatever their times. */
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
    counts.group === 1
      ? createUngradableRow(claim, points, 'needs 2 nodes, the group has 1')
      : createGradedRow(claim, points, judge(lines, counts)),
  );
}

function judgeJoins(lines: MemberLines, { nodes }: MembershipCounts): Finding {
  // Above that size only the introducer logs joins.
  const observers = nodes > MAX_DETAILED_GROUP ? 1 : nodes;
  const joins = lines.joins();
  const joinCount = joins.reduce((sum, { all }) => sum + all, 0);
  const completeObservers = joins.filter(({ others }) => others === nodes - 1).length;
  // N × N is right for programs in which each node also logs its own join.
  if (completeObservers === observers || joinCount === nodes * nodes) return { seen: `${joinCount} joins` };
  const incompleteObserver = joins.find(({ others }) => others !== nodes - 1);
  const example =
    incompleteObserver === undefined
      ? ''
      : `; ${incompleteObserver.observer} saw ${incompleteObserver.others}`;
  return { violation: `${completeObservers} of ${observers} nodes saw ${nodes - 1} others join${example}` };
}

function judgeRemovals(lines: MemberLines, { nodes, failures }: MembershipCounts): Finding {
  const survivors = nodes - failures;
  const seen = `${count(survivors, 'survivor')} removed ${count(failures, 'node')}`;
  return judgeEachFailure(lines, failures, seen, (node) => {
    const removals = lines.countRemovalsWith(node);
    return removals >= survivors
      ? undefined
      : `${count(removals, 'removal')} of ${node} instead of ${survivors}`;
  });
}

/** For each failed node: the number of removals that do not name it must be that of the other ones. */
function judgeOtherRemovals(lines: MemberLines, { nodes, failures }: MembershipCounts): Finding {
  const expected = (failures - 1) * (nodes - failures);
  return judgeEachFailure(lines, failures, 'no other removal', (node) => {
    const removalCount = lines.removals.size;
    const otherRemovals = removalCount - lines.countRemovalsWith(node);
    if (removalCount > 0 && otherRemovals === expected) return undefined;
    return (
      lines.findOtherRemoval() ??
      lines.findRepeatedRemoval() ??
      `${removalCount} removals instead of ${expected + nodes - failures}`
    );
  });
}

/**
 * Judges the removals for each failed node, which earns its share of the points. If one node should fail but the log names
 * several, nothing is earned, since it is unknown which one is right.
 */
function judgeEachFailure(
  { failed }: MemberLines,
  failures: number,
  seen: string,
  findViolation: (node: string) => string | undefined,
): Finding {
  const wrongNumber = { violation: `${failed.length} nodes failed instead of ${failures}` };
  if (failures === 1 && failed.length !== 1) return wrongNumber;
  const violations = failed.flatMap((node) => findViolation(node) ?? []);
  const correctNodes = failed.length - violations.length;
  if (correctNodes >= failures) return { seen };
  return { violation: violations[0] ?? wrongNumber.violation, share: { right: correctNodes, of: failures } };
}
