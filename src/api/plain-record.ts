import { canonicalJson, type Json } from '../base/lib/json.ts';
import { compareText } from '../base/lib/order.ts';
import { findCanonicalName, type RawRecord } from '../check/history/field-names.ts';
import { formatShortValue, HistoryError } from '../check/history/history-error.ts';

/**
 * Converts an event object passed to `checkHistory` to plain JSON. Values that `JSON.stringify` would lose
 * are preserved: a Map becomes an object, a Set a sorted array, and NaN, Infinity and bigints become strings.
 * @param line the record's position in the history, for error messages
 * @throws HistoryError for a value with no meaningful JSON form, such as a function
 */
export function toPlainRecord(record: object, line: number): RawRecord {
  if (record === null || typeof record !== 'object')
    throw new HistoryError(line, `${String(record)}; expected an event or operation as an object`);
  try {
    return JSON.parse(
      JSON.stringify(dropUnrelatedObjects(record), (name, value: unknown) =>
        toPlainMember(value, name, line),
      ),
    ) as RawRecord;
  } catch (error) {
    if (error instanceof HistoryError) throw error;
    // The value is circular, or nested deeply enough to overflow the stack.
    throw new HistoryError(
      line,
      `${error instanceof Error ? error.message : String(error)}`.split('\n')[0] ?? '',
    );
  }
}

/** Drops non-scalar properties that are not history fields, such as a client's socket. */
function dropUnrelatedObjects(record: object): object {
  // An object with `toJSON` chooses its own members.
  if ('toJSON' in record) return record;
  const members = record instanceof Map ? [...record] : Object.entries(record);
  return Object.fromEntries(
    members.filter(([name, value]) => findCanonicalName(String(name)) !== undefined || isScalar(value)),
  );
}

function isScalar(value: unknown): boolean {
  return value === null || !['object', 'function', 'symbol'].includes(typeof value);
}

/** The `JSON.stringify` replacer. */
function toPlainMember(value: unknown, name: string, line: number): unknown {
  if (typeof value === 'bigint') return String(value);
  if (typeof value === 'number') return Number.isFinite(value) ? value : String(value);
  if (typeof value === 'function' || typeof value === 'symbol')
    throw createUnserializableError(value, name, line);
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  if (value instanceof Map)
    return Object.fromEntries([...value].map(([key, item]) => [formatKey(key, line), item]));
  if (value instanceof Set) return [...value].map((item) => toPlainValue(item, line)).sort(compareJson);
  if (value instanceof Error) return String(value);
  const isPlain = [Object.prototype, null].includes(Object.getPrototypeOf(value));
  // A class instance without enumerable properties, such as a Promise, would serialize as `{}`.
  if (!isPlain && Object.keys(value).length === 0) throw createUnserializableError(value, name, line);
  return value;
}

/** Converts any value, by wrapping it in a record as the history field `value`. */
function toPlainValue(value: unknown, line: number): Json {
  return (toPlainRecord({ value }, line).value ?? null) satisfies Json;
}

function compareJson(a: Json, b: Json): number {
  return compareText(canonicalJson(a), canonicalJson(b));
}

function formatKey(key: unknown, line: number): string {
  return typeof key === 'string' ? key : canonicalJson(toPlainValue(key, line));
}

function createUnserializableError(value: unknown, name: string, line: number): HistoryError {
  const kind = typeof value === 'object' ? (value?.constructor.name ?? 'object') : typeof value;
  return new HistoryError(
    line,
    `${formatShortValue(name)} is a ${kind}; expected a value that JSON can hold, a Map or a Set`,
  );
}
