import { isUtf8 } from 'node:buffer';
import type { IncomingHttpHeaders } from 'node:http';
import { type Key, key } from '../../../base/model/ids.ts';
import type { KeyRange } from '../../../base/model/listing.ts';
import { KEEP_TTL, type Level, type Token } from '../../../base/model/operation.ts';
import { isReserved } from '../../../base/model/reserved-keys.ts';
import { type Ticks, ticks } from '../../../base/model/time.ts';
import { LIMITS } from '../limits.ts';
import { badRequest, Problem } from './problem.ts';

export const LEVELS = ['one', 'quorum', 'linearizable', 'cas'] as const satisfies readonly Level[];

const DEFAULT_KEYS_PER_PAGE = 100;
const SWITCH_VALUES: ReadonlyMap<string, boolean> = new Map(
  Object.entries({ true: true, 1: true, false: false, 0: false }),
);

/**
 * Typed access to a request's query parameters, and to its idempotency headers. The constructor throws a 400
 * `Problem` for a parameter that is not in `allowedNames`, and each getter throws one for an invalid value. So a
 * parameter that a request does not use is ignored, and a handler must get the others before it calls the node.
 */
export class QueryParameters {
  readonly #query: string;
  /** Undefined if the query string is empty. */
  readonly #searchParams: URLSearchParams | undefined;
  /** The request's `Idempotency-Key`, which makes a retried compare-and-set write apply at most once. */
  readonly idempotencyToken: Token | undefined;

  constructor(query: string, allowedNames: readonly string[] | 'any', headers: IncomingHttpHeaders = {}) {
    this.#query = query;
    this.idempotencyToken = parseIdempotencyToken(headers);
    if (query === '') return;
    this.#searchParams = new URLSearchParams(query);
    if (allowedNames === 'any') return;
    for (const name of this.#searchParams.keys())
      if (!allowedNames.includes(name))
        throw badRequest(`there is no parameter '${name}' here; allowed: ${allowedNames.join(', ')}`);
  }

  get level(): Level | undefined {
    const level = this.getText('level');
    if (level === undefined) return undefined;
    const validLevel = LEVELS.find((candidate) => candidate === level);
    if (validLevel === undefined) throw badRequest(`level is '${level}'; allowed: ${LEVELS.join(', ')}`);
    return validLevel;
  }

  get timeoutMs(): number | undefined {
    return this.#integer('timeout_ms', 1, LIMITS.timeoutMs);
  }

  get ttl(): Ticks | undefined {
    const milliseconds = this.#integer('ttl_ms', 1, LIMITS.ttlMs);
    if (this.getSwitch('keep_ttl')) {
      if (milliseconds !== undefined)
        throw badRequest('keep_ttl and ttl_ms exclude each other: send only one');
      return KEEP_TTL;
    }
    // A tick of a live node is one millisecond.
    return milliseconds === undefined ? undefined : ticks(milliseconds);
  }

  get limit(): number {
    return this.givenLimit ?? DEFAULT_KEYS_PER_PAGE;
  }

  get givenLimit(): number | undefined {
    return this.#integer('limit', 1, LIMITS.keysPerPage);
  }

  get prefix(): string {
    return parsePrefix(this.getText('prefix') ?? '');
  }

  /** The bounds and direction of a listing. Undefined if it has the defaults. */
  get range(): KeyRange | undefined {
    const [start, end] = ['start', 'end'].map((name) => {
      const text = this.getText(name);
      return text === undefined ? undefined : parseKey(text);
    });
    if (start !== undefined && end !== undefined && start > end)
      throw badRequest('start is after end: swap them; to list backwards, add reverse=true');
    const isReversed = this.getSwitch('reverse');
    return start === undefined && end === undefined && !isReversed ? undefined : { start, end, isReversed };
  }

  /** Whether hints for unavailable replicas count toward the quorum of a write. */
  get sloppy(): boolean {
    return this.getSwitch('sloppy');
  }

  get includesExpiry(): boolean {
    return this.getSwitch('expires');
  }

  get includesValues(): boolean {
    return this.getSwitch('values');
  }

  /** The key after which a listing continues, decoded from the `cursor` parameter. */
  get cursorKey(): Key | undefined {
    const cursor = this.getText('cursor');
    if (cursor === undefined) return undefined;
    const bytes = Buffer.from(cursor, 'base64url');
    // Node skips invalid characters when decoding, so validate by encoding again.
    if (bytes.length === 0 || !isUtf8(bytes) || bytes.toString('base64url') !== cursor)
      throw badRequest(
        'cursor is invalid: pass the cursor of the previous page, or leave it out for the first',
      );
    return key(bytes.toString());
  }

  /** The position from which a watch resumes, from the `after` parameter. */
  get watchPosition(): string | undefined {
    return this.getText('after');
  }

  /** The values of the repeatable `key` parameter. */
  get keys(): readonly Key[] {
    return this.#getAll('key').map(parseKey);
  }

  getText(name: string): string | undefined {
    if (this.#searchParams?.has(name) !== true) return undefined;
    const texts = this.#getAll(name);
    const other = texts.find((text) => text !== texts[0]);
    if (other !== undefined) throw badRequest(`${name} is both '${texts[0]}' and '${other}': send only one`);
    return texts[0];
  }

  getSwitch(name: string): boolean {
    const text = this.getText(name);
    const isOn = text !== undefined && SWITCH_VALUES.get(text.toLowerCase());
    if (isOn === undefined) throw badRequest(`${name} is '${text}'; allowed: true, false`);
    return isOn;
  }

  #getAll(name: string): readonly string[] {
    const texts = this.#searchParams?.getAll(name) ?? [];
    if (!texts.some(hasReplacementCharacter)) return texts;
    // Invalid UTF-8 decodes to U+FFFD, but so does the valid escape of that character.
    const masked = new URLSearchParams(this.#query.replace(/%EF%BF%BD/gi, '_'));
    if (!masked.getAll(name).some(hasReplacementCharacter)) return texts;
    throw badRequest(`${name} is not percent-encoded UTF-8: encode it as UTF-8, and write % as %25`);
  }

  #integer(name: string, min: number, max: number): number | undefined {
    const text = this.getText(name);
    if (text === undefined) return undefined;
    const value = Number(text);
    if (!/^\d+$/.test(text) || value < min || value > max)
      throw badRequest(`${name} is '${text}'; allowed: whole numbers from ${min} to ${max}`);
    return value;
  }
}

const hasReplacementCharacter = (text: string): boolean => text.includes('\ufffd');

/** Whether the client may have sent this write before. Undefined if it does not say. */
export function parseRepeatedHeader(headers: IncomingHttpHeaders): boolean | undefined {
  const text = headers['idempotency-repeated'];
  return text === undefined ? undefined : SWITCH_VALUES.get(String(text).toLowerCase());
}

/** Whether a write has an `Idempotency-Key`, and is not declared to be its first attempt. */
export function mayBeRepeated(headers: IncomingHttpHeaders): boolean {
  const token = parseIdempotencyToken(headers);
  return token !== undefined && parseRepeatedHeader(headers) !== false;
}

function parseIdempotencyToken(headers: IncomingHttpHeaders): Token | undefined {
  const id = headers['idempotency-key'];
  const repeated = parseRepeatedHeader(headers) === true;
  if (id !== undefined) return { id: String(id), repeated };
  if (!repeated) return undefined;
  throw badRequest(
    'Idempotency-Repeated protects no write without Idempotency-Key: send that of the first attempt',
  );
}

/** Decodes and validates a percent-encoded key from a URL path. Throws `Problem` if it is invalid. */
export function parseKeyInPath(path: string): Key {
  if (!path.includes('%')) return parseKey(path);
  try {
    return parseKey(decodeURIComponent(path));
  } catch (error) {
    if (error instanceof Problem) throw error;
    throw badRequest('the key is not percent-encoded UTF-8: write % as %25');
  }
}

/** With the `u` flag, this matches only surrogates that are not part of a pair. */
const UNPAIRED_SURROGATE = /\p{Surrogate}/u;

/** Validates a key. Throws `Problem` if it is empty, too long or not valid Unicode. */
export function parseKey(text: string): Key {
  if (text === '') throw badRequest('the key is empty');
  if (UNPAIRED_SURROGATE.test(text))
    throw badRequest('the key is not valid Unicode: it has an unpaired surrogate');
  if (exceedsBytes(text, LIMITS.keyBytes))
    throw new Problem(
      414,
      'Key too long',
      `the key has more than ${LIMITS.keyBytes} bytes in UTF-8: use a shorter one`,
    );
  return key(text);
}

/** Throws `Problem` for a prefix that would show the cells of transactions and locks. No key is that long. */
export function parsePrefix(text: string): string {
  if (isReserved(text))
    throw badRequest(`the prefix is longer than any key: use at most ${LIMITS.keyBytes} bytes`);
  return text;
}

/** Whether `text` exceeds `maxBytes` in UTF-8. A code unit takes up to 3 bytes, so short texts are safe. */
export function exceedsBytes(text: string, maxBytes: number): boolean {
  return text.length * 3 > maxBytes && Buffer.byteLength(text) > maxBytes;
}
