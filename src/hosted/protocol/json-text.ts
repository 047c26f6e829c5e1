import { CustomProtocolError } from './custom-protocol-error.ts';

/**
 * Converts a value to JSON. @throws CustomProtocolError if JSON would silently omit or change a part, such as a
 * Map
 */
export function stringify(value: unknown): string {
  const text = JSON.stringify(value, isFlatRecord(value) ? undefined : checkMember) as string | undefined;
  if (text === undefined)
    throw new CustomProtocolError('a message or entry is undefined; allowed: a JSON value');
  return text;
}

/** Whether a value is a plain object of texts, finite numbers and booleans. JSON is much faster without a replacer. */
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

function checkMember(name: string, value: unknown): unknown {
  const className = Object.prototype.toString.call(value).slice('[object '.length, -1);
  if (JSON_TYPES.has(className) && (className !== 'Number' || Number.isFinite(value))) return value;
  const place = name === '' ? '' : ` at '${name}'`;
  throw new CustomProtocolError(
    `a ${className === 'Number' ? String(value) : className}${place} cannot be sent as JSON; allowed: a JSON value`,
  );
}

/** The types that JSON keeps. `Undefined` is allowed, since such properties are simply left out. */
const JSON_TYPES = new Set(['String', 'Number', 'Boolean', 'Null', 'Array', 'Object', 'Undefined']);

/** Converts any value to a readable text. */
export function formatText(value: unknown): string {
  return typeof value === 'string' ? value : stringify(value);
}
