import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeeperThan, stringifyDeep, tryParseJson } from '../../../base/lib/json.ts';
import { key } from '../../../base/model/ids.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import { fromStoredRequest, type StoredRingRequest } from '../../../store/format/ring.ts';
import type { NodeIncarnation } from '../../../store/node/core/incarnation.ts';
import { disguise, reveal } from '../../../store/node/durability/disguised-entry.ts';
import { DurableState } from '../../../store/node/durability/durable-state.ts';
import type { LogEntry } from '../../../store/node/log-entry.ts';
import { shareIfReserved } from '../codec/reserved-key.ts';
import { getErrorMessage } from '../error-details.ts';
import type { Engine, Recovery, RecoveryTarget } from './engine.ts';
import { replaceFile } from './replace-file.ts';
import { createCorruptError, createFormatError } from './storage-error.ts';

const FORMAT_VERSION = 1;
/** Indenting a deeper value could overflow the stack, and takes space with the square of its depth. */
const MAX_INDENTED_DEPTH = 100;

/**
 * A record as stored in the file. A value goes in `value` if it is shallow JSON that serializes back to the same
 * text, and otherwise in `text`. A deleted key has neither.
 */
interface JsonRecord extends Omit<StoredRecord, 'key' | 'value'> {
  readonly value?: unknown;
  readonly text?: string;
}

/** A log entry as stored in the file. Format 1 has older names for two kinds of entries. */
type JsonEntry =
  | LogEntry
  /** A ring change request. `isOver` means that it is resolved. */
  | { readonly kind: 'wish'; readonly wish: StoredRingRequest; readonly isOver: boolean }
  | ({ readonly kind: 'told' } & NodeIncarnation);

/** The contents of `data.json`. */
interface DataFile {
  readonly format: number;
  /** The index of the next log entry. */
  readonly nextIndex: number;
  readonly keys: Readonly<Record<string, JsonRecord>>;
  /** The state other than records, such as members and ring epochs, as log entries. */
  readonly rest: readonly JsonEntry[];
  /** The deleted keys by the date at which they were deleted here, oldest first. 0.14.0 does not write this. */
  readonly deleted?: readonly { readonly date: number; readonly keys: readonly string[] }[];
}

/**
 * A storage engine (`--storage json`) that keeps a node's whole state in one human-readable file,
 * `data.json`. Every commit rewrites the file atomically, so it only suits stores of up to a few thousand
 * keys.
 */
export class JsonFileEngine implements Engine {
  readonly #path: string;
  readonly #state = new DurableState();
  #nextIndex = 0;

  constructor(folder: string) {
    this.#path = join(folder, 'data.json');
  }

  async recover(target?: RecoveryTarget): Promise<Recovery> {
    if (existsSync(this.#path)) {
      const { nextIndex, entries } = this.#parse(readFileSync(this.#path, 'utf8'));
      for (const entry of entries) {
        this.#state.apply(entry);
        target?.apply(entry);
      }
      this.#nextIndex = nextIndex;
    }
    return { nextIndex: this.#nextIndex, tornCount: 0, corruptCount: 0 };
  }

  async write(firstIndex: number, entries: readonly LogEntry[]): Promise<void> {
    // A retried write begins with entries that are applied already.
    for (const entry of entries.slice(Math.max(0, this.#nextIndex - firstIndex))) this.#state.apply(entry);
    this.#nextIndex = firstIndex + entries.length;
    await replaceFile(this.#path, this.#serialize());
  }

  /** No-op: the file is always a full snapshot. */
  async writeSnapshot(): Promise<void> {}

  async close(): Promise<void> {}

  #serialize(): string {
    const rest: JsonEntry[] = [];
    const keys: [string, JsonRecord][] = [];
    for (const entry of this.#state.toSnapshot()) {
      if (entry.kind === 'put') keys.push([entry.record.key, toJsonRecord(entry.record)]);
      else if (reveal(entry)?.kind !== 'tombstone-date') rest.push(toJsonEntry(entry));
    }
    const file: DataFile = {
      format: FORMAT_VERSION,
      nextIndex: this.#nextIndex,
      keys: Object.fromEntries(keys),
      rest,
      deleted: this.#state.tombstoneAges
        .listBatches()
        .slice(0, -1)
        .map(({ date, listKeys }) => ({ date, keys: [...listKeys()] })),
    };
    // An indent of one space keeps the file readable and small.
    return `${JSON.stringify(file, undefined, 1)}\n`;
  }

  #parse(text: string): { readonly nextIndex: number; readonly entries: Iterable<LogEntry> } {
    const createUnreadableError = (reason: string) =>
      createCorruptError(this.#path, `cannot be read (${reason})`);
    let file: DataFile;
    try {
      file = JSON.parse(text) as DataFile;
    } catch (error) {
      throw createUnreadableError(getErrorMessage(error));
    }
    if (typeof file !== 'object' || file === null) throw createUnreadableError('it is not a JSON object');
    if (file.format !== FORMAT_VERSION) throw createFormatError(this.#path, file.format, FORMAT_VERSION);
    if (!Number.isSafeInteger(file.nextIndex) || !Array.isArray(file.rest) || typeof file.keys !== 'object')
      throw createUnreadableError('nextIndex, keys or rest is missing');
    const puts = listRecordEntries(file);
    const rest = file.rest
      .map(fromJsonEntry)
      .map((entry) => (entry.kind === 'promise' ? { ...entry, key: shareIfReserved(entry.key) } : entry));
    // As in a snapshot, the records come before the counter. What follows that must stay at the end.
    const counterIndex = rest.findIndex(({ kind }) => kind === 'counter');
    const tail = counterIndex === -1 ? [] : rest.splice(counterIndex);
    return { nextIndex: file.nextIndex, entries: concatenate(rest, puts, tail) };
  }
}

function* concatenate(...lists: readonly Iterable<LogEntry>[]): Iterable<LogEntry> {
  for (const list of lists) yield* list;
}

/** As in a snapshot, each date follows its tombstones, and the other records come last. */
function* listRecordEntries({ keys, deleted = [] }: DataFile): Iterable<LogEntry> {
  const records = new Map(Object.entries(keys));
  function* take(keyTexts: Iterable<string>): Iterable<LogEntry> {
    for (const keyText of keyTexts) {
      const jsonRecord = records.get(keyText);
      records.delete(keyText);
      if (jsonRecord !== undefined) yield { kind: 'put', record: fromJsonRecord(keyText, jsonRecord) };
    }
  }
  for (const { date, keys } of deleted) {
    yield* take(keys);
    yield disguise({ kind: 'tombstone-date', date });
  }
  yield* take(records.keys());
}

function toJsonEntry(entry: LogEntry): JsonEntry {
  if (entry.kind === 'ring-change-request')
    return { kind: 'wish', wish: entry.request, isOver: entry.isOver };
  return entry.kind === 'peer-relearned' ? { ...entry, kind: 'told' } : entry;
}

function fromJsonEntry(entry: JsonEntry): LogEntry {
  if (entry.kind === 'wish')
    return { kind: 'ring-change-request', request: fromStoredRequest(entry.wish), isOver: entry.isOver };
  return entry.kind === 'told' ? { ...entry, kind: 'peer-relearned' } : entry;
}

function toJsonRecord({ key: _key, value, ...metadata }: StoredRecord): JsonRecord {
  if (value === null) return metadata;
  const json = isDeeperThan(value, MAX_INDENTED_DEPTH) ? undefined : tryParseJson(value);
  return JSON.stringify(json) === value ? { value: json, ...metadata } : { text: value, ...metadata };
}

function fromJsonRecord(keyText: string, { value, text, ...metadata }: JsonRecord): StoredRecord {
  const storedValue = text ?? (value === undefined ? null : stringifyDeep(value));
  return { key: key(keyText), value: storedValue, ...metadata };
}
