/** Encodes and checks the arguments of a client's methods. One that cannot be used as given is a `TypeError`. */
import { stringifyDeep } from '../../base/lib/json.ts';

/** The options of each method. JavaScript callers can pass any others, which would be ignored. */
const OPTION_NAMES = {
  Client: [
    'nodes',
    'token',
    'ca',
    'level',
    'timeoutMs',
    'connections',
    'traceparent',
    'cache',
    'onWarning',
    'strict',
  ],
  get: ['level'],
  put: ['level', 'ttlMs', 'keepTtl', 'etag'],
  create: ['ttlMs'],
  delete: ['level', 'etag'],
  deletePrefix: ['level'],
  list: ['prefix', 'start', 'end', 'reverse', 'values', 'limit', 'level'],
  watch: ['after', 'onReached', 'wait', 'signal'],
  transact: ['timeoutMs'],
  lock: ['holder', 'ttlMs', 'waitMs', 'signal'],
  campaign: ['holder', 'ttlMs', 'waitMs', 'signal'],
} as const;

/** The objects whose content JSON keeps, by their `Symbol.toStringTag`. */
const PLAIN_TAGS: readonly string[] = ['Object', 'Array', 'String', 'Number', 'Boolean'];
/** Above the limit of nodes, so that their error names it. */
const MAX_DEPTH = 20_000;

/**
 * Returns the JSON of a request's body. Throws `TypeError` for anything that JSON would not keep.
 * @param argument such as `the value of put`
 */
export function encodeArgument(argument: string, body: unknown): string {
  function check(this: Record<string, unknown>, field: string, value: unknown): unknown {
    if (typeof value === 'number' && !Number.isFinite(value))
      throw new TypeError(`JSON has no ${value}: write it as a text, '${value}', or as null`);
    const type = findLostType(value, this[field], this);
    if (type === undefined) return value;
    const advice = type === 'Promise' ? 'await it first' : 'convert it to an array, a plain object or a text';
    const place = Array.isArray(this) ? 'an array' : `'${field}'`;
    throw new TypeError(`${argument} has the type ${type} in ${place}, which JSON does not keep: ${advice}`);
  }
  return stringifyDeep(body, check, MAX_DEPTH);
}

/** Returns a value as it will be stored, for a request that is sent later. */
export function copyArgument(argument: string, value: unknown): unknown {
  return (JSON.parse(encodeArgument(argument, { value })) as { readonly value?: unknown }).value;
}

/** Checks a key, a prefix or the name of a lock. A number loses nothing as a text. */
export function checkKey(method: string, key: unknown): void {
  if (typeof key !== 'string' && !Number.isFinite(key))
    throw new TypeError(`the key of ${method} has the type ${getTag(key)}: pass a string`);
}

export function checkOptionNames(method: keyof typeof OPTION_NAMES, options: unknown): void {
  const allowed: readonly string[] = OPTION_NAMES[method];
  if (typeof options !== 'object' || options === null)
    throw new TypeError(`the options of ${method} are no object; allowed: { ${allowed.join(', ')} }`);
  for (const [name, value] of Object.entries(options)) {
    // A missing key has no ETag. A write that passes that on is not meant to be unconditional.
    if (name === 'etag' && allowed.includes(name) && typeof value !== 'string')
      throw new TypeError(
        `the etag of ${method} is ${value}: use create for a missing key, or leave the option out`,
      );
    if (value !== undefined && !allowed.includes(name))
      throw new TypeError(`${method} has no option ${name}; allowed: ${allowed.join(', ')}`);
  }
}

export function checkArguments<Options>(
  method: keyof typeof OPTION_NAMES,
  key: unknown,
  options: Options,
): Options {
  checkKey(method, key);
  checkOptionNames(method, options);
  return options;
}

/** @param value what `toJSON` has made of `original` */
function findLostType(value: unknown, original: unknown, parent: object): string | undefined {
  if (value === null) return original instanceof Date ? 'Invalid Date' : undefined;
  // A field that is undefined reads back the same, but an element reads back as null.
  if (value === undefined) return Array.isArray(parent) ? 'Undefined' : undefined;
  const tag = getTag(value);
  return PLAIN_TAGS.includes(tag) || tag === 'BigInt' ? undefined : tag;
}

function getTag(value: unknown): string {
  return Object.prototype.toString.call(value).slice('[object '.length, -1);
}
