/** Parses a `txn` operation into a list of read and write steps. Shared by the transaction models. */

import { canonicalJson, isList, type Json } from '../../base/lib/json.ts';
import { isPresent } from '../json-shapes.ts';
import { createValueError } from '../models/expect-value.ts';
import type { ClientOperation } from '../operation.ts';

/** One read or write in a transaction, in the format of Elle and Maelstrom, such as `["append", "x", 1]`. */
export type Step = readonly [verb: string, key: Json, value: Json];

export interface Transaction {
  readonly operation: ClientOperation;
  /** The steps of the result, with the values read, if the transaction committed. Otherwise as requested. */
  readonly steps: readonly Step[];
}

/**
 * Parses the steps of a transaction.
 * @param verbs the step verbs that the model allows
 * @param example a valid value to show in the error message
 * @throws HistoryError if the value is not a list of steps
 */
export function toTransaction(
  operation: ClientOperation,
  verbs: readonly string[],
  example: string,
): Transaction {
  const { output, input, outcome } = operation;
  const value = (outcome === 'ok' ? output : undefined) ?? input;
  if (!isStepList(value, verbs)) throw createValueError(operation, value, example);
  if (outcome === 'ok' && !isPresent(output) && value.some(isRead))
    throw createValueError(operation, output, 'its steps with the values that it read');
  return { operation, steps: value };
}

export function isStepList(value: Json | undefined, verbs: readonly string[]): value is readonly Step[] {
  return (
    value !== undefined &&
    isList(value) &&
    value.every(
      (step) => isList(step) && step.length === 3 && typeof step[0] === 'string' && verbs.includes(step[0]),
    )
  );
}

export function isRead([verb]: Step): boolean {
  return verb === 'r' || verb === 'read';
}

/** Returns true if the transaction committed and returned a result, so that the values it read are known. */
export function hasKnownReads({ operation: { outcome, output } }: Transaction): boolean {
  return outcome === 'ok' && output !== undefined && output !== null;
}

/**
 * Returns a `Map` key that is equal exactly for equal JSON values. Numbers and ordinary strings are their own
 * keys. Everything else is serialized behind a NUL prefix, so that `null` and `"null"` differ.
 */
export function toMapKey(value: Json): string | number {
  if (typeof value === 'number') return value;
  return typeof value === 'string' && !value.startsWith('\0') ? value : `\0${canonicalJson(value)}`;
}
