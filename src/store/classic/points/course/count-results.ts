/** Grades the key-value testcases for the `CourseGrader`, by counting success and failure lines. */
import { formatCount } from '../../../../base/lib/words.ts';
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
import { explainCount, quote } from './explain-count.ts';
import type { OperationLine, ResultLine, ResultQuery, StoreLines } from './store-lines.ts';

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
    operation: findInvalidOperation(lines, 'delete'),
    value: '',
  } as const;
  return [
    gradeClaim(DELETE_CLAIM, nodeCount, () => judgeEveryKey(lines, 'delete', keyCount, linesPerKey)),
    gradeClaim(INVALID_DELETE_CLAIM, nodeCount, () => judgeCount(lines, invalidKeyQuery, [linesPerKey])),
  ];
}

/** The course counts the lines of `INVALID_KEY` even if the log lacks its operation. */
function findInvalidOperation(lines: StoreLines, verb: OperationKind): OperationLine {
  const operation = lines.operations(verb).find(({ key }) => key === INVALID_KEY);
  return (
    operation ?? { tick: 0, coordinator: 'which the log does not name', key: INVALID_KEY, value: undefined }
  );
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
  const successesByKey = lines.successes(verb);
  const wrongKeys = lines
    .operations(verb)
    .filter(({ key }) => key !== INVALID_KEY && successesByKey.get(key)?.length !== linesPerKey);
  const [example] = wrongKeys;
  if (example !== undefined) {
    const moreKeys = wrongKeys.length > 1 ? ` (and ${wrongKeys.length - 1} more keys)` : '';
    const query = {
      verb,
      result: 'success',
      from: 0,
      before: NO_END,
      operation: example,
      value: '',
    } as const;
    const wrong = reportCount(lines, query, successesByKey.get(example.key) ?? [], [linesPerKey]);
    return { ...wrong, violation: `key ${example.key}${moreKeys}: ${wrong.violation}` };
  }
  const successes = [...successesByKey.values()].flat();
  if (successes.length === keyCount * linesPerKey)
    return { seen: `${linesPerKey} success lines for each of ${keyCount} keys` };
  const keys = new Set(lines.operations(verb).map(({ key }) => key));
  const stray = successes.find(({ key }) => key === INVALID_KEY || !keys.has(key));
  const finding = `${successes.length} lines say success instead of ${keyCount * linesPerKey}`;
  return {
    violation: stray ? quote(`${finding}; this line has none of the ${keyCount} keys`, stray).text : finding,
  };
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
      const own = operations[index];
      const before = index < steps.length - OPEN_ENDED_STEP_COUNT ? operations[index + 1]?.tick : NO_END;
      if (firstOperation === undefined || own === undefined || before === undefined)
        return { violation: `the log has ${operations.length} of ${steps.length} ${verb} operations` };
      // All steps but the last use the first operation's key and value. Only success lines show the value.
      const value = result === 'success' ? (firstOperation.value ?? '') : '';
      const key = step.key === 'invalid' ? INVALID_KEY : firstOperation.key;
      // The last two share a tick, so their lines may have either order.
      const operation = operations.find((other) => other.tick === own.tick && other.key === key) ?? {
        ...own,
        key,
      };
      return judgeCount(lines, { verb, result, from: own.tick, before, operation, value }, allowedCounts);
    }),
  );
}

function judgeCount(lines: StoreLines, query: ResultQuery, allowedCounts: readonly number[]): ClaimResult {
  const counted = lines.select(query);
  if (allowedCounts.includes(counted.length)) return { seen: formatLineCount(counted, query) };
  return reportCount(lines, query, counted, allowedCounts);
}

function reportCount(
  lines: StoreLines,
  query: ResultQuery,
  counted: readonly ResultLine[],
  allowedCounts: readonly number[],
): Extract<ClaimResult, { readonly violation: string }> {
  const { text, line } = explainCount(lines, query, counted, allowedCounts);
  const { key, tick } = query.operation;
  return {
    violation: `${formatLineCount(counted, query)} instead of ${allowedCounts.join(' or ')}; ${text}`,
    operation: { key, tick, ...(line !== undefined && { line }) },
  };
}

function formatLineCount({ length }: readonly ResultLine[], { result }: ResultQuery): string {
  return `${formatCount(length, 'line says', 'lines say')} ${result}`;
}
