/**
 * Checks the reads within a single `list-append` transaction against each other and against its own appends.
 */
import type { Json } from '../../lib/json.ts';
import { canonicalJson, isList } from '../../lib/json.ts';
import { badValue } from '../models/expect-value.ts';
import type { Step, Transaction } from './transaction.ts';
import { hasKnownReads, isRead, valueId } from './transaction.ts';

/** Returns the list that a read step returned. `null` counts as an empty list. */
export function getReadList({ operation }: Transaction, [, , value]: Step): readonly Json[] {
  if (value === null) return [];
  if (isList(value)) return value;
  throw badValue(operation, value, 'a list for each read, such as ["r", "x", [1, 2]]');
}

/**
 * Returns `own append missing` if a read lacks an element that the same transaction appended earlier, and
 * `changed` if a read shows that another transaction modified the list in the meantime.
 */
export function findInternalContradiction(
  transaction: Transaction,
): 'own append missing' | 'changed' | undefined {
  if (!hasKnownReads(transaction)) return undefined;
  const { steps } = transaction;
  let contradiction: 'changed' | undefined;
  for (let index = 1; index < steps.length; index++) {
    const step = steps[index];
    if (step === undefined || !isRead(step)) continue;
    // Walk back to the previous read of this key, collecting the appends in between.
    const ownAppends: Json[] = [];
    let earlierIndex = index - 1;
    for (; earlierIndex >= 0; earlierIndex--) {
      const earlierStep = steps[earlierIndex];
      if (earlierStep === undefined) continue;
      const [, key, value] = earlierStep;
      if (valueId(key) !== valueId(step[1])) continue;
      if (isRead(earlierStep)) break;
      ownAppends.unshift(value);
    }
    const list = getReadList(transaction, step);
    if (ownAppends.some((element) => !includes(list, element))) return 'own append missing';
    const previousRead = steps[earlierIndex];
    const expectedList =
      previousRead === undefined ? undefined : [...getReadList(transaction, previousRead), ...ownAppends];
    if (
      !endsWith(list, expectedList ?? ownAppends) ||
      (expectedList !== undefined && expectedList.length !== list.length)
    )
      contradiction = 'changed';
  }
  return contradiction;
}

function includes(list: readonly Json[], element: Json): boolean {
  return list.some((listElement) => isSame(listElement, element));
}

function endsWith(list: readonly Json[], suffix: readonly Json[]): boolean {
  const start = list.length - suffix.length;
  return start >= 0 && suffix.every((element, index) => isSame(list[start + index], element));
}

/** Deep equality for JSON values. */
export function isSame(a: Json | undefined, b: Json | undefined): boolean {
  if (a === b) return true;
  if (a === undefined || b === undefined || a === null || b === null) return false;
  return typeof a === 'object' && typeof b === 'object' && canonicalJson(a) === canonicalJson(b);
}
