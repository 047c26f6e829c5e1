/** Checks that the values in a history have the types that a model needs. */
import type { Json } from '../../lib/json.ts';
import { isList } from '../../lib/json.ts';
import { HistoryError } from '../history/history-error.ts';
import type { ClientOperation } from '../operation.ts';

export type JsonObject = { readonly [name: string]: Json };

export function isObject(value: Json | undefined): value is JsonObject {
  return value !== null && typeof value === 'object' && !isList(value);
}

/**
 * Returns the value as a number.
 * @throws HistoryError with the operation, its line and the type that its verb requires
 */
export function expectNumber(operation: ClientOperation, value: Json | undefined): number {
  if (typeof value === 'number') return value;
  throw badValue(operation, value, 'a number');
}

export function expectList(operation: ClientOperation, value: Json | undefined): readonly Json[] {
  if (value !== undefined && isList(value)) return value;
  throw badValue(operation, value, 'a list');
}

export function expectObject(operation: ClientOperation, value: Json | undefined): JsonObject {
  if (isObject(value)) return value;
  throw badValue(operation, value, 'an object');
}

/** Returns the value of the call. @throws HistoryError if it has none */
export function expectInput(operation: ClientOperation): Json {
  if (operation.input !== undefined) return operation.input;
  throw badValue(operation, undefined, 'any JSON value, null included');
}

/** @param expected with its article */
export function badValue(
  operation: ClientOperation,
  value: Json | undefined,
  expected: string,
): HistoryError {
  const description = value === undefined ? 'without a value' : `of ${JSON.stringify(value)}`;
  return new HistoryError(operation.line, `${operation.f} ${description}; expected ${expected}`);
}
