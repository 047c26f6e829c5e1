import { stringifyDeep } from '../../base/lib/json.ts';

/** The options of each method. JavaScript callers can pass any others, which would be ignored. */
const OPTION_NAMES = {
  Client: ['nodes', 'token', 'ca', 'level', 'timeoutMs', 'connections', 'traceparent', 'cache', 'strict'],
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
const MAX_WARNINGS = 100;
/** Above the limit of nodes, so that their error names it. */
const MAX_DEPTH = 20_000;

/**
 * Encodes and checks the arguments of a client's methods, when they are called. An argument that cannot be used
 * as it was given is a `TypeError` with the option `strict`, and otherwise a process warning, once for each text.
 */
export class ArgumentEncoder {
  readonly #isStrict: boolean;
  readonly #warnings = new Set<string>();

  constructor({ strict = false }: { readonly strict?: boolean | undefined }) {
    this.#isStrict = strict;
  }

  /**
   * Returns the JSON of a request's body. Always throws `TypeError` for NaN, Infinity, a BigInt or a cycle.
   * @param argument such as `the value of put`
   */
  encode(argument: string, body: unknown): string {
    const report = (problem: string) => this.#report(`${argument} ${problem}`);
    function check(this: Record<string, unknown>, field: string, value: unknown): unknown {
      if (typeof value === 'number' && !Number.isFinite(value))
        throw new TypeError(`JSON has no ${value}: write it as a text, '${value}', or as null`);
      const type = findLostType(value, this[field], this);
      if (type !== undefined) {
        const advice =
          type === 'Promise' ? 'await it first' : 'convert it to an array, a plain object or a text';
        const place = Array.isArray(this) ? 'an array' : `'${field}'`;
        report(`has the type ${type} in ${place}, which JSON does not keep: ${advice}`);
      }
      return value;
    }
    return stringifyDeep(body, check, MAX_DEPTH);
  }

  /** Returns a value as it will be stored, for a request that is sent later. */
  copy(argument: string, value: unknown): unknown {
    return (JSON.parse(this.encode(argument, { value })) as { readonly value?: unknown }).value;
  }

  /** Checks a key, a prefix or the name of a lock. A number loses nothing as a text. */
  checkKey(method: string, key: unknown): void {
    if (typeof key !== 'string' && !Number.isFinite(key))
      this.#report(`the key of ${method} has the type ${getTag(key)}: pass a string`);
  }

  checkOptions(method: keyof typeof OPTION_NAMES, options: unknown): void {
    const allowed: readonly string[] = OPTION_NAMES[method];
    if (typeof options !== 'object' || options === null)
      return this.#report(`the options of ${method} are no object; allowed: { ${allowed.join(', ')} }`);
    for (const [name, value] of Object.entries(options))
      if (value !== undefined && !allowed.includes(name))
        this.#report(`${method} has no option ${name}; allowed: ${allowed.join(', ')}`);
  }

  #report(message: string): void {
    if (this.#isStrict) throw new TypeError(message);
    if (this.#warnings.has(message) || this.#warnings.size >= MAX_WARNINGS) return;
    this.#warnings.add(message);
    process.emitWarning(message, { code: 'ORRERY_ARGUMENT' });
  }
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
