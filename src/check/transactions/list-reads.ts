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
 * Returns `own append missing` if a read lacks an element that the same transaction appended earlier, and
 * `non-repeatable read` if a read shows that another transaction modified the list in the meantime.
 */
export function findInternalContradiction(
  transaction: Transaction,
): 'own append missing' | 'non-repeatable read' | undefined {
  if (!hasKnownReads(transaction)) return undefined;
  const { steps } = transaction;
  let contradiction: 'non-repeatable read' | undefined;
  for (const [index, step] of steps.entries()) {
    // The first step has nothing to contradict.
    if (index === 0 || !isRead(step)) continue;
    const { previousRead, ownAppends } = findEarlierSteps(steps, index);
    const list = getReadList(transaction, step);
    if (ownAppends.some((element) => !includes(list, element))) return 'own append missing';
    // Without a previous read, only the end of the list is known.
    const expectedEnd =
      previousRead === undefined ? ownAppends : [...getReadList(transaction, previousRead), ...ownAppends];
    const hasExtraElements = previousRead !== undefined && list.length !== expectedEnd.length;
    // Keep looking, because a missing append is the more serious anomaly.
    if (hasExtraElements || !endsWith(list, expectedEnd)) contradiction = 'non-repeatable read';
  }
  return contradiction;
}

/** For the read at `readIndex`, returns the previous read of the same key and the appends in between. */
function findEarlierSteps(
  steps: readonly Step[],
  readIndex: number,
): { readonly previousRead?: Step; readonly ownAppends: readonly Json[] } {
  const [, readKey] = must(steps[readIndex], 'step');
  const ownAppends: Json[] = [];
  for (let index = readIndex - 1; index >= 0; index--) {
    const step = must(steps[index], 'step');
    const [, key, element] = step;
    if (toMapKey(key) !== toMapKey(readKey)) continue;
    if (isRead(step)) return { previousRead: step, ownAppends };
    ownAppends.unshift(element);
  }
  return { ownAppends };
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
