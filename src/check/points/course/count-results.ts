/**
 * Grades the store's testcases as the scripts of the course do: by counting lines of success and failure in the log.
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

/** Stands for the tick after a part that lasts until the end of the log. */
const NO_END = Number.POSITIVE_INFINITY;

export function countCreates(lines: StoreLines, nodes: number): readonly PointsRow[] {
  const keys = lines.operations('create').length;
  return [
    gradeClaim(CREATE_CLAIM, nodes, () => judgeBatch(lines, 'create', keys, countLinesOfOperation(nodes))),
  ];
}

export function countDeletes(lines: StoreLines, nodes: number): readonly PointsRow[] {
  const linesPerKey = countLinesOfOperation(nodes);
  // One of the deletes is that of a key which was never created.
  const keys = lines.operations('delete').length - 1;
  const invalid = { verb: 'delete', result: 'fail', from: 0, before: NO_END, words: [INVALID_KEY] } as const;
  return [
    gradeClaim(DELETE_CLAIM, nodes, () => judgeBatch(lines, 'delete', keys, linesPerKey)),
    gradeClaim(INVALID_DELETE_CLAIM, nodes, () => judgeCount(lines, invalid, [linesPerKey])),
  ];
}

/**
 * Number of lines about the result of an operation with all nodes up: one for each replica, and one for the
 * coordinator.
 */
function countLinesOfOperation(nodes: number): number {
  return Math.min(REPLICAS, nodes) + 1;
}

/** Every key must have its lines of success, and there must be no others. */
function judgeBatch(lines: StoreLines, verb: OperationKind, keys: number, linesPerKey: number): Finding {
  if (keys < 1) return { violation: `no ${verb} in the log` };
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
  const successLines = [...counts.values()].reduce((sum, count) => sum + count, 0);
  if (successLines !== keys * linesPerKey)
    return { violation: `${successLines} lines say success instead of ${keys * linesPerKey}` };
  return { seen: `${linesPerKey} lines say success of each of ${keys} keys` };
}

/**
 * For each part of READ and UPDATE, the expected result, and how many lines may have it: one for each of two or three
 * replicas, and one for the coordinator.
 */
const EXPECTED_LINES: readonly { readonly result: LoggedResult; readonly counts: readonly number[] }[] = [
  { result: 'success', counts: [3, 4] },
  { result: 'success', counts: [3] },
  { result: 'fail', counts: [1] },
  { result: 'success', counts: [3, 4] },
  { result: 'success', counts: [3, 4] },
  { result: 'fail', counts: [3, 4] },
];
/** The last two parts begin at the same tick, and last until the end of the log. */
const FIRST_LASTING_PART = EXPECTED_LINES.length - 2;

/** Parts are identified by the order of their operations; each lasts until the next. */
export function countParts(verb: 'read' | 'update', lines: StoreLines, nodes: number): readonly PointsRow[] {
  const operations = lines.operations(verb);
  return listGradedParts(verb).map((part, i) =>
    gradeClaim(part, nodes, () => {
      const { result, counts } = must(EXPECTED_LINES[i], 'how an act ends', i);
      const [firstOperation] = operations;
      const from = operations[i]?.tick;
      const before = i < FIRST_LASTING_PART ? operations[i + 1]?.tick : NO_END;
      if (firstOperation === undefined || from === undefined || before === undefined)
        return {
          violation: `the log has ${operations.length} of ${EXPECTED_LINES.length} ${verb} operations`,
        };
      const value = result === 'success' ? [firstOperation.value ?? ''] : [];
      const words = part.key === 'invalid' ? [INVALID_KEY] : [firstOperation.key, ...value];
      return judgeCount(lines, { verb, result, from, before, words }, counts);
    }),
  );
}

function judgeCount(lines: StoreLines, query: ResultQuery, counts: readonly number[]): Finding {
  const lineCount = lines.count(query);
  const seen = lineCount === 1 ? `1 line says ${query.result}` : `${lineCount} lines say ${query.result}`;
  return counts.includes(lineCount) ? { seen } : { violation: `${seen} instead of ${counts.join(' or ')}` };
}
