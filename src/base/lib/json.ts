import { attempt } from './attempt.ts';
import { compareText } from './order.ts';

/** Any JSON value. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [name: string]: Json };

/** Serializes a value to JSON with sorted object keys, so that deeply equal values give the same string. */
export function canonicalJson(value: Json): string {
  if (value === null || typeof value !== 'object') return JSON.stringify(value);
  if (isList(value)) return `[${value.map(canonicalJson).join(',')}]`;
  const members = Object.entries(value).sort(([a], [b]) => compareText(a, b));
  return `{${members.map(([name, member]) => `${JSON.stringify(name)}:${canonicalJson(member)}`).join(',')}}`;
}

/** Like `JSON.parse`, but returns undefined instead of throwing on invalid input. */
export function tryParseJson(text: string): unknown {
  return attempt(() => JSON.parse(text));
}

/** A type guard for JSON arrays. `Array.isArray` does not narrow a union that contains a readonly array. */
export function isList(value: Json): value is readonly Json[] {
  return Array.isArray(value);
}

/** Returns a copy of arrays and plain objects in which each string is changed. Other values stay as they are. */
export function mapTexts<Data>(data: Data, change: (text: string) => string): Data {
  if (typeof data === 'string') return change(data) as Data;
  if (Array.isArray(data)) return data.map((item: unknown) => mapTexts(item, change)) as Data;
  if (
    typeof data !== 'object' ||
    data === null ||
    ![Object.prototype, null].includes(Object.getPrototypeOf(data))
  )
    return data;
  return Object.fromEntries(
    Object.entries(data).map(([name, value]) => [name, mapTexts(value, change)]),
  ) as Data;
}
