/** The file format of `snapshot` and `restore`: lines of JSON between a header and a checksum. */
import { createHash } from 'node:crypto';
import { closeSync, existsSync, fsyncSync, openSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import type { Interface } from 'node:readline';
import * as v from 'valibot';
import { tryParseJson } from '../../lib/json.ts';
import { describeSystemError, explainSystemError, isSystemError } from '../system-error.ts';
import { badInput } from '../user-error.ts';

/** A key with its value, as a snapshot holds it. */
export interface SavedKey {
  readonly key: string;
  readonly value: unknown;
  /** Expiry in milliseconds since 1970; undefined: never. */
  readonly expires?: number | undefined;
}

const FORMAT_VERSION = 1;
const CHUNK_BYTES = 1 << 20;

const HEADER = v.object({ orrery: v.literal('snapshot'), format: v.number() });
const SAVED_KEY = v.strictObject({
  key: v.pipe(v.string(), v.minLength(1)),
  value: v.unknown(),
  expires: v.optional(v.pipe(v.number(), v.integer())),
});
const FOOTER = v.strictObject({ end: v.literal(true), keys: v.number(), sha256: v.string() });

/**
 * Writes a snapshot: a header, a line of JSON for each key, and at the end their number and a checksum. The file is renamed
 * from `.partial` once it is complete and on the disk.
 */
export class SnapshotWriter {
  readonly #path: string;
  readonly #file: number;
  readonly #hash = createHash('sha256');
  #buffer = '';
  /** Number of keys written. */
  keys = 0;

  /** @throws UserError if the file exists or cannot be created */
  constructor(path: string) {
    if (existsSync(path)) throw badInput(`${path} exists already: move it away, or choose another file`);
    this.#path = path;
    this.#file = explainSystemError(
      () => openSync(this.#partialPath, 'w'),
      (reason) => `${path}: ${reason}`,
    );
    this.#write({ orrery: 'snapshot', format: FORMAT_VERSION });
  }

  get #partialPath(): string {
    return `${this.#path}.partial`;
  }

  add(key: SavedKey): void {
    this.keys += 1;
    this.#write(key);
  }

  finish(): void {
    this.#flush();
    this.#write({ end: true, keys: this.keys, sha256: this.#hash.copy().digest('hex') });
    this.#flush();
    fsyncSync(this.#file);
    closeSync(this.#file);
    renameSync(this.#partialPath, this.#path);
  }

  /** Deletes the incomplete file. */
  abort(): void {
    closeSync(this.#file);
    rmSync(this.#partialPath, { force: true });
  }

  #write(line: object): void {
    this.#buffer += `${JSON.stringify(line)}\n`;
    if (this.#buffer.length > CHUNK_BYTES) this.#flush();
  }

  #flush(): void {
    this.#hash.update(this.#buffer);
    // Unlike `writeSync`, this writes all of it.
    explainSystemError(
      () => writeFileSync(this.#file, this.#buffer),
      (reason) => `${this.#path}: ${reason}`,
    );
    this.#buffer = '';
  }
}

/** Reads a whole snapshot. @returns the number of keys. @throws UserError if it is incomplete or damaged */
export async function verifySnapshot(path: string): Promise<number> {
  let keys = 0;
  for await (const _ of readSnapshot(path)) keys += 1;
  return keys;
}

/** Reads the keys of a snapshot in their order. @throws UserError */
export async function* readSnapshot(path: string): AsyncGenerator<SavedKey> {
  const hash = createHash('sha256');
  let lineNumber = 0;
  let keys = 0;
  let hasFooter = false;
  for await (const line of await openLines(path)) {
    lineNumber += 1;
    const createDamageError = (why: string) => badInput(`${path}:${lineNumber}: ${why}`);
    const parsed = tryParseJson(line);
    if (lineNumber === 1) checkHeader(path, parsed);
    else if (hasFooter) throw createDamageError('something follows the end: the file was changed');
    else if (v.is(FOOTER, parsed)) {
      if (parsed.keys !== keys || parsed.sha256 !== hash.digest('hex'))
        throw createDamageError('wrong checksum: the file was changed, use another copy of it');
      hasFooter = true;
    } else {
      if (!v.is(SAVED_KEY, parsed))
        throw createDamageError('not a key with a value: the file was changed, use another copy of it');
      keys += 1;
      yield parsed;
    }
    if (!hasFooter) hash.update(`${line}\n`);
  }
  if (!hasFooter) throw badInput(`${path}: the end is missing, use another copy of it`);
}

async function openLines(path: string): Promise<Interface> {
  try {
    const file = await open(path);
    if (!(await file.stat()).isDirectory()) return file.readLines();
    await file.close();
    throw badInput(`${path}: it is a folder`);
  } catch (error) {
    throw isSystemError(error) ? badInput(`${path}: ${describeSystemError(error)}`) : error;
  }
}

/** @throws UserError */
function checkHeader(path: string, parsed: unknown): void {
  if (!v.is(HEADER, parsed))
    throw badInput(`${path} is not a snapshot; allowed: a file of the command snapshot`);
  if (parsed.format !== FORMAT_VERSION)
    throw badInput(
      `${path} has format ${parsed.format}; this version of Orrery reads format ${FORMAT_VERSION}`,
    );
}
