/** Estimates of the space that log entries take on disk, which decide when the log is compacted. */

import { utf8Length } from '../../../base/lib/utf8-length.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import { isReserved, RESERVED_PREFIX } from '../../../base/model/reserved-keys.ts';
import type { LogEntry } from '../log-entry.ts';

/** The bytes of an entry besides its keys and value: its kind, a version and lengths. */
export const ENTRY_OVERHEAD_BYTES = 24;
/** The bytes of one write in a record's lineage. */
const LINEAGE_ENTRY_BYTES = 64;

const RESERVED_PREFIX_BYTES = utf8Length(RESERVED_PREFIX);
const BEYOND_LATIN_1 = /[^\0-\xff]/;

export function sizeOfRecord({ key, value, lineage }: StoredRecord): number {
  return sizeOfText(key) + sizeOfText(value ?? '') + (lineage?.recent.length ?? 0) * LINEAGE_ENTRY_BYTES;
}

/** Counts Latin-1 text as ASCII, because V8 recognizes that without reading it, and every write comes here. */
function sizeOfText(text: string): number {
  if (!BEYOND_LATIN_1.test(text)) return text.length;
  return isReserved(text)
    ? RESERVED_PREFIX_BYTES + utf8Length(text.slice(RESERVED_PREFIX.length))
    : utf8Length(text);
}

/** In memory, V8 uses one byte per character for Latin-1 strings, and two for all others. */
export function textBytes(text: string): number {
  return BEYOND_LATIN_1.test(text) ? 2 * text.length : text.length;
}

/** Returns the bytes of an entry without `ENTRY_OVERHEAD_BYTES`. */
export function sizeOfEntry(entry: LogEntry): number {
  if (entry.kind === 'put' || entry.kind === 'hint') return sizeOfRecord(entry.record);
  if (entry.kind === 'purge') return entry.keys.reduce((bytes, key) => bytes + key.length, 0);
  return 'key' in entry ? (entry.key?.length ?? 0) : 0;
}
