/** The lists that one transaction read, and whether they agree with each other and with its own appends. */
import type { Json } from '../../lib/json.ts';
import { canonicalText, isList } from '../../lib/json.ts';
import { badValue } from '../models/expect-value.ts';
import type { Step, Transaction } from './transaction.ts';
import { hasKnownReads, isRead, valueId } from './transaction.ts';

/** The list that a step read. `null` stands for an empty list. */
export function getReadList({ operation }: Transaction, [, , value]: Step): readonly Json[] {
  if (value === null) return [];
  if (isList(value)) return value;
  throw badValue(operation, value, 'a list for each read, such as ["r", "x", [1, 2]]');
}

/** Finds a contradiction between the reads of a transaction, or between a read and its own appends. */
export function findInternalContradiction(
  transaction: Transaction,
): 'own append missing' | 'changed' | undefined {
  if (!hasKnownReads(transaction)) return undefined;
  const { steps } = transaction;
  let contradiction: 'changed' | undefined;
  for (let index = 1; index < steps.length; index++) {
    const step = steps[index];
    if (step === undefined || !isRead(step)) continue;
    const ownAppends: Json[] = [];
    let earlierIndex = index - 1;
    for (; earlierIndex >= 0; earlierIndex--) {
      const earlier = steps[earlierIndex];
      if (earlier === undefined || valueId(earlier[1]) !== valueId(step[1])) continue;
      if (isRead(earlier)) break;
      ownAppends.unshift(earlier[2]);
    }
    const list = getReadList(transaction, step);
    if (ownAppends.some((element) => !includes(list, element))) return 'own append missing';
    const earlier = steps[earlierIndex];
    const expected =
      earlier === undefined ? undefined : [...getReadList(transaction, earlier), ...ownAppends];
    if (
      !endsWith(list, expected ?? ownAppends) ||
      (expected !== undefined && expected.length !== list.length)
    )
      contradiction = 'changed';
  }
  return contradiction;
}

function includes(list: readonly Json[], element: Json): boolean {
  return list.some((listElement) => isSame(listElement, element));
}

function endsWith(list: readonly Json[], end: readonly Json[]): boolean {
  const start = list.length - end.length;
  return start >= 0 && end.every((element, index) => isSame(list[start + index], element));
}

export function isSame(a: Json | undefined, b: Json | undefined): boolean {
  if (a === b) return true;
  if (a === undefined || b === undefined || a === null || b === null) return false;
  return typeof a === 'object' && typeof b === 'object' && canonicalText(a) === canonicalText(b);
}
