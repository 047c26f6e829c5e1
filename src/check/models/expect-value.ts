/**
 * Type checks for the values in a history. Each `expect` function returns the value with a narrowed type, or
 * throws a `HistoryError` that names the operation and its line.
 */
import { isList, type Json } from '../../base/lib/json.ts';
import { HistoryError } from '../history/history-error.ts';
import { isObject, isPair, type JsonObject } from '../json-shapes.ts';
import type { ClientOperation } from '../operation.ts';

export function expectNumber(operation: ClientOperation, value: Json | undefined): number {
  if (typeof value === 'number') return value;
  throw createValueError(operation, value, 'a number');
}

export function expectList(operation: ClientOperation, value: Json | undefined): readonly Json[] {
  if (value !== undefined && isList(value)) return value;
  throw createValueError(operation, value, 'a list');
}

export function expectObject(operation: ClientOperation, value: Json | undefined): JsonObject {
  if (isObject(value)) return value;
  throw createValueError(operation, value, 'an object');
}

/** Returns the argument of the call, which must be present. */
export function expectInput(operation: ClientOperation): Json {
  if (operation.input !== undefined) return operation.input;
  throw createValueError(operation, undefined, 'any JSON value, null included');
}

/** Creates the error for a value of the wrong type. `expected` is a phrase such as "a number". */
export function createValueError(
  operation: ClientOperation,
  value: Json | undefined,
  expected: string,
): HistoryError {
  const description = value === undefined ? 'without a value' : `of ${JSON.stringify(value)}`;
  return new HistoryError(operation.line, `${operation.f} ${description}; expected ${expected}`);
}

/** Returns the `[from, to]` of a compare-and-set. */
export function expectCasPair(operation: ClientOperation): readonly [from: Json, to: Json] {
  if (isPair(operation.input)) return operation.input;
  throw createValueError(operation, operation.input, '[from, to]');
}
