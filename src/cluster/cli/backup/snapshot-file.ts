/**
 * The file format of `snapshot` and `restore`: newline-delimited JSON with a header line, one line per key,
 * and a footer with the key count and the SHA-256 of all preceding lines.
 */
import { createHash } from 'node:crypto';
import * as v from 'valibot';
import { stringifyDeep, tryParseJson } from '../../../base/lib/json.ts';
import { badInput } from '../../../base/os/user-error.ts';
import { openSnapshotTarget, type SnapshotSource, type SnapshotTarget } from './snapshot-streams.ts';

/** One key and its value in a snapshot. */
export interface SavedKey {
  readonly key: string;
  readonly value: unknown;
  /** Expiry time in Unix milliseconds, or `undefined` if the key never expires. */
  readonly expires?: number | undefined;
  /** Set for a key of transactions. Only in format 2. */
  readonly txn?: true | undefined;
}

/** Format 2 adds the keys of transactions. It is only written where there are some. */
export type SnapshotFormat = 1 | 2;

const CHUNK_BYTES = 1 << 20;

const NOT_A_KEY = 'not a key with a value: the file was changed, use another copy of it';

const HEADER = v.object({ orrery: v.literal('snapshot'), format: v.number() });
const SAVED_KEY = v.strictObject({
  key: v.pipe(v.string(), v.minLength(1)),
  value: v.unknown(),
  expires: v.optional(v.pipe(v.number(), v.integer())),
  txn: v.optional(v.literal(true)),
});
const FOOTER = v.strictObject({ end: v.literal(true), keys: v.number(), sha256: v.string() });

/**
 * Writes a snapshot file, and returns its key count. The file appears at `path` only once it is complete and
 * synced to disk; a failure leaves nothing behind. The path `-` is the standard output.
 * @param pages the keys, in batches of any size
 * @param onProgress called after each batch with the number of keys so far
 * @throws UserError if the file exists or cannot be written
 */
export async function writeSnapshot(
  path: string,
  pages: AsyncIterable<Iterable<SavedKey>> | Iterable<Iterable<SavedKey>>,
  onProgress: (keyCount: number) => void = () => {},
  format: SnapshotFormat = 1,
): Promise<number> {
  const target = openSnapshotTarget(path);
  try {
    const writer = new SnapshotWriter(target, format);
    for await (const page of pages) {
      for (const savedKey of page) writer.add(savedKey);
      onProgress(writer.keyCount);
    }
    writer.finish();
    return writer.keyCount;
  } finally {
    target.close();
  }
}

/** Formats the lines of a snapshot, and writes them in chunks. */
class SnapshotWriter {
  readonly #target: SnapshotTarget;
  readonly #hash = createHash('sha256');
  #buffer = '';
  keyCount = 0;

  constructor(target: SnapshotTarget, format: SnapshotFormat) {
    this.#target = target;
    this.#write({ orrery: 'snapshot', format });
  }

  add(key: SavedKey): void {
    this.keyCount += 1;
    this.#write(key);
  }

  /** Writes the footer and moves the file into place. */
  finish(): void {
    // Flush first, so that the hash covers every key. It is copied because `digest` would finalize it.
    this.#flush();
    this.#write({ end: true, keys: this.keyCount, sha256: this.#hash.copy().digest('hex') });
    this.#flush();
    this.#target.finish();
  }

  #write(line: object): void {
    this.#buffer += `${stringifyDeep(line)}\n`;
    if (this.#buffer.length > CHUNK_BYTES) this.#flush();
  }

  #flush(): void {
    this.#hash.update(this.#buffer);
    this.#target.write(this.#buffer);
    this.#buffer = '';
  }
}

/** Reads a whole snapshot and returns its key count. Throws a `UserError` if it is truncated or corrupt. */
export async function verifySnapshot(source: SnapshotSource): Promise<number> {
  let keyCount = 0;
  for await (const _ of readSnapshot(source)) keyCount += 1;
  return keyCount;
}

/** Yields the keys of a snapshot in file order. A wrong checksum only throws a `UserError` at the end. */
export async function* readSnapshot(source: SnapshotSource): AsyncGenerator<SavedKey> {
  const { path } = source;
  const hash = createHash('sha256');
  let lineNumber = 0;
  let keyCount = 0;
  let hasFooter = false;
  // The error for a line that is not JSON. Thrown only if another line follows; else the file is truncated.
  let invalidLineError: Error | undefined;
  for await (const line of source.readLines()) {
    if (invalidLineError !== undefined) throw invalidLineError;
    lineNumber += 1;
    const createCorruptionError = (why: string) => badInput(`${path}:${lineNumber}: ${why}`);
    const parsed = tryParseJson(line);
    if (lineNumber === 1) checkHeader(path, parsed);
    else if (hasFooter) throw createCorruptionError('something follows the end: the file was changed');
    else if (parsed === undefined) invalidLineError = createCorruptionError(NOT_A_KEY);
    else if (v.is(FOOTER, parsed)) {
      if (parsed.keys !== keyCount || parsed.sha256 !== hash.digest('hex'))
        throw createCorruptionError('wrong checksum: the file was changed, use another copy of it');
      hasFooter = true;
    } else {
      if (!v.is(SAVED_KEY, parsed)) throw createCorruptionError(NOT_A_KEY);
      keyCount += 1;
      yield parsed;
    }
    if (!hasFooter) hash.update(`${line}\n`);
  }
  if (!hasFooter) throw badInput(`${path}: the end is missing: the file was cut off, use another copy of it`);
}

/** @throws UserError if the first line is not the header of a supported format */
function checkHeader(path: string, parsed: unknown): void {
  if (!v.is(HEADER, parsed))
    throw badInput(
      `${path} is not a snapshot; allowed: a file of the command snapshot, unpacked if you compressed it`,
    );
  if (parsed.format !== 1 && parsed.format !== 2)
    throw badInput(`${path} has format ${parsed.format}; this version of Orrery reads formats 1 and 2`);
}
