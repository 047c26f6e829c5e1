/** Grades the key-value testcases for the `CourseGrader`, by counting success and failure lines. */
import type { OperationKind } from '../../../../base/model/operation.ts';
import type { ClaimResult, PointsRow } from '../../../../check/points-table.ts';
import {
  CREATE_CLAIM,
  DELETE_CLAIM,
  gradeClaim,
  INVALID_DELETE_CLAIM,
  INVALID_KEY,
  listGradedSteps,
  REPLICAS,
} from '../store-rubric.ts';
import type { ResultQuery, StoreLines } from './store-lines.ts';

/** An end tick that means "until the end of the log". */
const NO_END = Number.POSITIVE_INFINITY;

export function gradeCreateLines(lines: StoreLines, nodeCount: number): readonly PointsRow[] {
  const keyCount = lines.operations('create').length;
  return [
    gradeClaim(CREATE_CLAIM, nodeCount, () =>
      judgeEveryKey(lines, 'create', keyCount, getLinesPerOperation(nodeCount)),
    ),
  ];
}

export function gradeDeleteLines(lines: StoreLines, nodeCount: number): readonly PointsRow[] {
  const linesPerKey = getLinesPerOperation(nodeCount);
  // One of the deletes targets a key that was never created.
  const keyCount = lines.operations('delete').length - 1;
  const invalidKeyQuery = {
    verb: 'delete',
    result: 'fail',
    from: 0,
    before: NO_END,
    substrings: [INVALID_KEY],
  } as const;
  return [
    gradeClaim(DELETE_CLAIM, nodeCount, () => judgeEveryKey(lines, 'delete', keyCount, linesPerKey)),
    gradeClaim(INVALID_DELETE_CLAIM, nodeCount, () => judgeCount(lines, invalidKeyQuery, [linesPerKey])),
  ];
}

/** While all nodes are up, an operation logs one result line per replica, plus the coordinator's. */
function getLinesPerOperation(nodeCount: number): number {
  return Math.min(REPLICAS, nodeCount) + 1;
}

/** Checks that every key has exactly `linesPerKey` success lines, and that there are no others. */
function judgeEveryKey(
  lines: StoreLines,
  verb: OperationKind,
  keyCount: number,
  linesPerKey: number,
): ClaimResult {
  if (keyCount < 1) return { violation: `no ${verb} in the log` };
  const successCountByKey = lines.successes(verb);
  const wrongKeys = lines
    .operations(verb)
    .filter(({ key }) => key !== INVALID_KEY && successCountByKey.get(key) !== linesPerKey);
  const [example] = wrongKeys;
  if (example !== undefined) {
    const moreKeys = wrongKeys.length > 1 ? ` (and ${wrongKeys.length - 1} more keys)` : '';
    const finding = `${successCountByKey.get(example.key) ?? 0} lines say success`;
    return { violation: `key ${example.key}: ${finding} instead of ${linesPerKey}${moreKeys}` };
  }
  const successLineCount = [...successCountByKey.values()].reduce((sum, count) => sum + count, 0);
  if (successLineCount !== keyCount * linesPerKey)
    return { violation: `${successLineCount} lines say success instead of ${keyCount * linesPerKey}` };
  return { seen: `${linesPerKey} success lines for each of ${keyCount} keys` };
}

/** The last two steps start at the same tick and both run to the end of the log. */
const OPEN_ENDED_STEP_COUNT = 2;

/**
 * Grades READ or UPDATE in six steps: all nodes up, one replica down, two down, restored, a non-replica down,
 * an invalid key. The i-th logged operation is step i, with the result lines up to the next one.
 */
export function gradeStepLines(
  verb: 'read' | 'update',
  lines: StoreLines,
  nodeCount: number,
): readonly PointsRow[] {
  const operations = lines.operations(verb);
  const steps = listGradedSteps(verb);
  return steps.map((step, index) =>
    gradeClaim(step, nodeCount, () => {
      const { result, allowedCounts } = step.courseLines;
      const [firstOperation] = operations;
      const from = operations[index]?.tick;
      const before = index < steps.length - OPEN_ENDED_STEP_COUNT ? operations[index + 1]?.tick : NO_END;
      if (firstOperation === undefined || from === undefined || before === undefined)
        return { violation: `the log has ${operations.length} of ${steps.length} ${verb} operations` };
      // All steps but the last use the first operation's key and value. Only success lines show the value.
      const valueSubstrings = result === 'success' ? [firstOperation.value ?? ''] : [];
      const substrings = step.key === 'invalid' ? [INVALID_KEY] : [firstOperation.key, ...valueSubstrings];
      return judgeCount(lines, { verb, result, from, before, substrings }, allowedCounts);
    }),
  );
}

function judgeCount(lines: StoreLines, query: ResultQuery, allowedCounts: readonly number[]): ClaimResult {
  const lineCount = lines.count(query);
  const finding = lineCount === 1 ? `1 line says ${query.result}` : `${lineCount} lines say ${query.result}`;
  if (allowedCounts.includes(lineCount)) return { seen: finding };
  return { violation: `${finding} instead of ${allowedCounts.join(' or ')}` };
}
