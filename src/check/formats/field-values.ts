/** Parses the keys, processes and compare-and-set arguments in the records of third-party histories. */
import type { Json } from '../../lib/json.ts';
import { isList } from '../../lib/json.ts';
import type { ProcessName } from '../history/event.ts';
import { formatShortValue, HistoryError } from '../history/history-error.ts';
import type { CanonicalName } from './field-names.ts';
import { canonicalizeFields } from './field-names.ts';

/** Converts the key of a record to text. @throws HistoryError if it is neither text nor a whole number */
export function parseKey(key: Json | undefined, line: number): string | undefined {
  if (key === undefined || typeof key === 'string') return key;
  if (Number.isSafeInteger(key)) return String(key);
  throw new HistoryError(line, `key ${formatShortValue(key)}; expected a text or a whole number`);
}

/** Whether the value can name a process: a text, or a whole number from 0. */
export function isProcess(name: Json | undefined): name is ProcessName {
  return typeof name === 'string' || (typeof name === 'number' && Number.isSafeInteger(name) && name >= 0);
}

/** The expected and the new value of a compare-and-set with named members: `{"old": 1, "new": 2}`. */
export function toCasPair({ from, to, value }: { readonly [P in CanonicalName]?: Json }): Json | undefined {
  return from === undefined ? undefined : [from, to ?? value ?? null];
}

/** Converts `{"old": 1, "new": 2}` to `[1, 2]`, and returns any other value unchanged. */
export function findCasPair(value: Json | undefined): Json | undefined {
  if (value === undefined || value === null || typeof value !== 'object' || isList(value)) return value;
  return toCasPair(canonicalizeFields(value)) ?? value;
}

/** Whether the name of an operation means compare-and-set, in any spelling. */
export function isCas(verb: string): boolean {
  return /^(cas|compare[-_ ]?and[-_ ]?(set|swap))$/i.test(verb);
}
