import { CustomProtocolError } from '../sandbox/custom-protocol-error.ts';
import { getClassName } from '../sandbox/globals/format-value.ts';

/** Serializes what a protocol sends or saves. Throws if JSON would change it, as with a `Map` or `NaN`. */
export function stringify(value: unknown): string {
  // Despite its type, `JSON.stringify` returns undefined for `undefined`.
  const text = JSON.stringify(value, isFlatRecord(value) ? undefined : checkMember) as string | undefined;
  if (text === undefined)
    throw new CustomProtocolError('a message or entry is undefined; allowed: a JSON value');
  return text;
}

/** Whether the value is a plain object of strings, finite numbers and booleans, and so needs no replacer. */
function isFlatRecord(value: unknown): boolean {
  if (typeof value !== 'object' || value === null || Object.getPrototypeOf(value) !== Object.prototype)
    return false;
  return Object.values(value).every(
    (member) =>
      member === undefined ||
      typeof member === 'string' ||
      typeof member === 'boolean' ||
      Number.isFinite(member),
  );
}

/** A `JSON.stringify` replacer that throws for values that JSON cannot represent. */
function checkMember(name: string, value: unknown): unknown {
  const className = getClassName(value);
  if (JSON_TYPES.has(className) && (className !== 'Number' || Number.isFinite(value))) return value;
  // The top-level value has an empty name.
  const location = name === '' ? '' : ` at '${name}'`;
  throw new CustomProtocolError(
    `a ${className === 'Number' ? String(value) : className}${location} cannot be sent as JSON; allowed: a JSON value`,
  );
}

/** The types that JSON preserves. `Undefined` is allowed because such properties are simply omitted. */
const JSON_TYPES = new Set(['String', 'Number', 'Boolean', 'Null', 'Array', 'Object', 'Undefined']);

/** Returns a string as it is, and any other value as JSON. */
export function formatText(value: unknown): string {
  return typeof value === 'string' ? value : stringify(value);
}
