/** Type guards for the values in a history. */
import type { Json } from '../base/lib/json.ts';

export type JsonObject = { readonly [name: string]: Json };

export function isObject(value: Json | undefined): value is JsonObject {
  return value !== null && typeof value === 'object' && !Array.isArray(value);
}

/** Returns true for a two-element array, such as the `[from, to]` of a compare-and-set. */
export function isPair(value: Json | undefined): value is readonly [Json, Json] {
  return Array.isArray(value) && value.length === 2;
}

/** Returns false for both a missing value and `null`. */
export function isPresent(value: Json | undefined): boolean {
  return value !== undefined && value !== null;
}

/** Returns true for the values, other than null, that variables commonly start with: 0, false and empty ones. */
export function isCommonDefault(value: Json): boolean {
  if (value === null) return false;
  return typeof value === 'object' ? Object.keys(value).length === 0 : !value;
}
