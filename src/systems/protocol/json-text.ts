import { CustomProtocolError } from '../sandbox/custom-protocol-error.ts';
import { getClassName } from '../sandbox/globals/format-value.ts';

/** Serializes what a protocol sends or saves. Throws if JSON would change it, as with a `Map` or `NaN`. */
export function stringify(value: unknown): string {
  // Despite its type, `JSON.stringify` returns undefined for `undefined`.
  const text = JSON.stringify(value, isPlain(value) ? undefined : checkMember) as string | undefined;
  if (text === undefined)
    throw new CustomProtocolError('a message or entry is undefined; allowed: a JSON value');
  return text;
}

/** Anything deeper, such as a cycle, is left to `JSON.stringify`. */
const MAX_PLAIN_DEPTH = 8;

/** Whether the value surely needs no replacer, with which a gossiping node spends a third of its time. */
function isPlain(value: unknown, depth = 0): boolean {
  if (typeof value !== 'object')
    return (
      value === undefined || typeof value === 'string' || typeof value === 'boolean' || Number.isFinite(value)
    );
  if (value === null) return true;
  if (depth === MAX_PLAIN_DEPTH || 'toJSON' in value) return false;
  const members = Array.isArray(value) ? value : getClassName(value) === 'Object' && Object.values(value);
  if (members === false) return false;
  for (let index = 0; index < members.length; index += 1)
    if (!isPlain(members[index], depth + 1)) return false;
  return true;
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
