/** Parses the key, process and compare-and-set fields of third-party history records. */
import type { Json } from '../../base/lib/json.ts';
import { isObject } from '../json-shapes.ts';
import type { ProcessName } from './event.ts';
import { type CanonicalFields, canonicalizeFields } from './field-names.ts';
import { formatShortValue, HistoryError } from './history-error.ts';

/** Returns a record's key as a string. Throws a `HistoryError` if it is neither a string nor an integer. */
export function parseKey(key: Json | undefined, line: number): string | undefined {
  if (key === undefined || typeof key === 'string') return key;
  if (Number.isSafeInteger(key)) return String(key);
  throw new HistoryError(line, `key ${formatShortValue(key)}; expected a text or a whole number`);
}

/** Returns true if the value is a valid process name: a string or a non-negative integer. */
export function isProcess(name: Json | undefined): name is ProcessName {
  return typeof name === 'string' || (typeof name === 'number' && Number.isSafeInteger(name) && name >= 0);
}

/** Builds the `[from, to]` of a compare-and-set from named fields. Undefined if there is no `from`. */
export function toCasPair({ from, to, value }: CanonicalFields): Json | undefined {
  return from === undefined ? undefined : [from, to ?? value ?? null];
}

/** Converts `{"old": 1, "new": 2}` to `[1, 2]`, and returns any other value unchanged. */
export function findCasPair(value: Json | undefined): Json | undefined {
  return isObject(value) ? (toCasPair(canonicalizeFields(value)) ?? value) : value;
}

/** Returns true if `verb` is any spelling of compare-and-set. */
export function isCas(verb: string): boolean {
  return /^(cas|compare[-_ ]?and[-_ ]?(set|swap))$/i.test(verb);
}
