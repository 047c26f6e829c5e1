/**
 * Grades the classic key-value testcases for the `CourseGrader`, by counting success and failure lines in the
 * log.
 */
import type { OperationKind } from '../../../core/operation.ts';
import { must } from '../../../lib/assert.ts';
import type { Finding, PointsRow } from '../points-table.ts';
import {
  CREATE_CLAIM,
  DELETE_CLAIM,
  gradeClaim,
  INVALID_DELETE_CLAIM,
  INVALID_KEY,
  listGradedParts,
  REPLICAS,
} from '../store-plan.ts';
import type { LoggedResult, ResultQuery, StoreLines } from './store-lines.ts';

/** An end tick that means "until the end of the log". */
const NO_END = Number.POSITIVE_INFINITY;

export function countCreates(lines: StoreLines, nodeCount: number): readonly PointsRow[] {
  const keyCount = lines.operations('create').length;
  return [
    gradeClaim(CREATE_CLAIM, nodeCount, () =>
      judgeBatch(lines, 'create', keyCount, countLinesOfOperation(nodeCount)),
    ),
  ];
}

export function countDeletes(lines: StoreLines, nodeCount: number): readonly PointsRow[] {
  const linesPerKey = countLinesOfOperation(nodeCount);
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
    gradeClaim(DELETE_CLAIM, nodeCount, () => judgeBatch(lines, 'delete', keyCount, linesPerKey)),
    gradeClaim(INVALID_DELETE_CLAIM, nodeCount, () => judgeCount(lines, invalidKeyQuery, [linesPerKey])),
  ];
}

/**
 * Returns the number of result lines per operation while all nodes are up: one per replica, plus the
 * coordinator's.
 */
function countLinesOfOperation(nodeCount: number): number {
  return Math.min(REPLICAS, nodeCount) + 1;
}

/**
 * Checks that every key has exactly `linesPerKey` success lines, and that there are no other success lines.
 */
function judgeBatch(lines: StoreLines, verb: OperationKind, keyCount: number, linesPerKey: number): Finding {
  if (keyCount < 1) return { violation: `no ${verb} in the log` };
  const counts = lines.successes(verb);
  const wrongKeys = lines
    .operations(verb)
    .filter(({ key }) => key !== INVALID_KEY && counts.get(key) !== linesPerKey);
  const [example] = wrongKeys;
  if (example !== undefined) {
    const moreKeys = wrongKeys.length > 1 ? ` (and ${wrongKeys.length - 1} more keys)` : '';
    return {
      violation: `key ${example.key}: ${counts.get(example.key) ?? 0} lines say success instead of ${linesPerKey}${moreKeys}`,
    };
  }
  const successLineCount = [...counts.values()].reduce((sum, count) => sum + count, 0);
  if (successLineCount !== keyCount * linesPerKey)
    return { violation: `${successLineCount} lines say success instead of ${keyCount * linesPerKey}` };
  return { seen: `${linesPerKey} lines say success of each of ${keyCount} keys` };
}

/**
 * For each entry of `listGradedParts`: the expected result, and the acceptable numbers of lines that report
 * it.
 */
const EXPECTED_LINES: readonly { readonly result: LoggedResult; readonly counts: readonly number[] }[] = [
  { result: 'success', counts: [3, 4] }, // all nodes up
  { result: 'success', counts: [3] }, // one replica failed
  { result: 'fail', counts: [1] }, // two replicas failed
  { result: 'success', counts: [3, 4] }, // replicas restored
  { result: 'success', counts: [3, 4] }, // a node that is not a replica failed
  { result: 'fail', counts: [3, 4] }, // the key was never created
];
/** The last two parts start at the same tick and both run to the end of the log. */
const FIRST_OPEN_ENDED_PART = EXPECTED_LINES.length - 2;

/**
 * Grades READ or UPDATE. The i-th logged operation is part i, and its results are the lines up to the next
 * operation.
 */
export function countParts(
  verb: 'read' | 'update',
  lines: StoreLines,
  nodeCount: number,
): readonly PointsRow[] {
  const operations = lines.operations(verb);
  return listGradedParts(verb).map((part, partIndex) =>
    gradeClaim(part, nodeCount, () => {
      const { result, counts } = must(EXPECTED_LINES[partIndex], 'how an act ends', partIndex);
      const [firstOperation] = operations;
      const from = operations[partIndex]?.tick;
      const before = partIndex < FIRST_OPEN_ENDED_PART ? operations[partIndex + 1]?.tick : NO_END;
      if (firstOperation === undefined || from === undefined || before === undefined)
        return {
          violation: `the log has ${operations.length} of ${EXPECTED_LINES.length} ${verb} operations`,
        };
      // All parts but the last use the key and value of the first operation. Only success lines must show the
      // value.
      const valueSubstrings = result === 'success' ? [firstOperation.value ?? ''] : [];
      const substrings = part.key === 'invalid' ? [INVALID_KEY] : [firstOperation.key, ...valueSubstrings];
      return judgeCount(lines, { verb, result, from, before, substrings }, counts);
    }),
  );
}

function judgeCount(lines: StoreLines, query: ResultQuery, counts: readonly number[]): Finding {
  const lineCount = lines.count(query);
  const seen = lineCount === 1 ? `1 line says ${query.result}` : `${lineCount} lines say ${query.result}`;
  return counts.includes(lineCount) ? { seen } : { violation: `${seen} instead of ${counts.join(' or ')}` };
}
