/** A transaction of a history as a list of reads and writes. */
import type { Json } from '../../lib/json.ts';
import { canonicalText, isList } from '../../lib/json.ts';
import { badValue } from '../models/expect-value.ts';
import type { ClientOperation } from '../operation.ts';

/**
 * A read or write within a transaction, in the format of Elle and Maelstrom: `["append", "x", 1]`, `["r", "x",
 * null]`.
 */
export type Step = readonly [verb: string, key: Json, value: Json];

export interface Transaction {
  readonly operation: ClientOperation;
  /**
   * The result of a committed transaction, with the values that it read; otherwise the steps that it was called
   * with.
   */
  readonly steps: readonly Step[];
}

/**
 * Parses the steps of a transaction.
 * @param verbs allowed verbs
 * @param example valid value, for the error message
 * @throws HistoryError if the value is not a list of steps
 */
export function toTransaction(
  operation: ClientOperation,
  verbs: readonly string[],
  example: string,
): Transaction {
  const { output, input, outcome } = operation;
  const value = (outcome === 'ok' ? output : undefined) ?? input;
  if (!isStepList(value, verbs)) throw badValue(operation, value, example);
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

/** Whether the values that it read are known: it committed, and returned a result. */
export function hasKnownReads({ operation: { outcome, output } }: Transaction): boolean {
  return outcome === 'ok' && output !== undefined && output !== null;
}

/**
 * A key of maps for any value. Equal values have equal keys, and different values different ones. So the text `null` and
 * the value null differ: all values but numbers and texts begin with a null character.
 */
export function valueId(value: Json): string | number {
  if (typeof value === 'number') return value;
  return typeof value === 'string' && !value.startsWith('\0') ? value : `\0${canonicalText(value)}`;
}
