/**
 * Checks the reads of one `list-append` transaction against each other and against its own appends. A step is
 * `[verb, key, value]`, such as `["append", "x", 3]` or `["r", "x", [1, 2]]`.
 */
import { must } from '../../base/lib/assert.ts';
import { canonicalJson, isList, type Json } from '../../base/lib/json.ts';
import { createValueError } from '../models/expect-value.ts';
import { hasKnownReads, isRead, type Step, type Transaction, toMapKey } from './transaction.ts';

/** Returns the list that a read step returned. `null` counts as an empty list. */
export function getReadList({ operation }: Transaction, [, , value]: Step): readonly Json[] {
  if (value === null) return [];
  if (isList(value)) return value;
  throw createValueError(operation, value, 'a list for each read, such as ["r", "x", [1, 2]]');
}

/**
 * Returns `own append missing` if a read lacks an element that the same transaction appended earlier, `future
 * read` if it has one that the transaction appends only later, and `non-repeatable read` if it shows that
 * another transaction modified the list in the meantime.
 */
export function findInternalContradiction(
  transaction: Transaction,
): 'own append missing' | 'future read' | 'non-repeatable read' | undefined {
  if (!hasKnownReads(transaction)) return undefined;
  const { steps } = transaction;
  let contradiction: 'non-repeatable read' | undefined;
  for (const [readIndex, read] of steps.entries()) {
    if (!isRead(read)) continue;
    const list = getReadList(transaction, read);
    const keyId = toMapKey(read[1]);
    let previousList: readonly Json[] | undefined;
    // The transaction's own appends since its previous read.
    let ownAppends: Json[] = [];
    for (let index = 0; index < steps.length; index++) {
      const step = must(steps[index], 'step');
      if (index === readIndex || toMapKey(step[1]) !== keyId) continue;
      if (index > readIndex) {
        if (!isRead(step) && includes(list, step[2])) return 'future read';
      } else if (isRead(step)) [previousList, ownAppends] = [getReadList(transaction, step), []];
      else if (includes(list, step[2])) ownAppends.push(step[2]);
      else return 'own append missing';
    }
    // Without a previous read, only the end of the list is known.
    const expectedEnd = previousList === undefined ? ownAppends : [...previousList, ...ownAppends];
    const hasExtraElements = previousList !== undefined && list.length !== expectedEnd.length;
    // Keep looking, because the other anomalies are more serious.
    if (hasExtraElements || !endsWith(list, expectedEnd)) contradiction = 'non-repeatable read';
  }
  return contradiction;
}

function includes(list: readonly Json[], element: Json): boolean {
  return list.some((listElement) => isSameJson(listElement, element));
}

function endsWith(list: readonly Json[], suffix: readonly Json[]): boolean {
  const start = list.length - suffix.length;
  return start >= 0 && suffix.every((element, index) => isSameJson(list[start + index], element));
}

/** Deep equality for JSON values. */
export function isSameJson(a: Json | undefined, b: Json | undefined): boolean {
  if (a === b) return true;
  if (a === undefined || b === undefined || a === null || b === null) return false;
  return typeof a === 'object' && typeof b === 'object' && canonicalJson(a) === canonicalJson(b);
}
