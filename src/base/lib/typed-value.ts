/** Values as people type them, after `put`. */
import { tryParseJson } from './json.ts';

/**
 * Parses a value as JSON, falling back to a plain string, so that both `hello` and `{"a":1}` work. A number that would
 * not read back as typed, such as `1.10` or `123456e7`, is a string too.
 */
export function parseTypedValue(text: string): unknown {
  const value = tryParseJson(text);
  if (value === undefined) return text;
  // The line break that `echo` adds does not count.
  return typeof value === 'number' && JSON.stringify(value) !== text.replace(/\r?\n$/, '') ? text : value;
}
