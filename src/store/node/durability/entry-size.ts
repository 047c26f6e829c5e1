/** Estimates of the space that log entries take on disk, which decide when the log is compacted. */
import type { StoredRecord } from '../../../base/model/record.ts';
import type { LogEntry } from '../log-entry.ts';
import { sizeOfHint } from '../repair/hint-store.ts';

/** The bytes of an entry besides its keys and value: its kind, a version and lengths. */
export const ENTRY_OVERHEAD_BYTES = 24;
/** The bytes of one write in a record's lineage. */
const LINEAGE_ENTRY_BYTES = 64;

export function sizeOfRecord(record: StoredRecord): number {
  return sizeOfHint(record) + (record.lineage?.recent.length ?? 0) * LINEAGE_ENTRY_BYTES;
}

/** Returns the bytes of an entry without `ENTRY_OVERHEAD_BYTES`. */
export function sizeOfEntry(entry: LogEntry): number {
  if (entry.kind === 'put' || entry.kind === 'hint') return sizeOfRecord(entry.record);
  if (entry.kind === 'purge') return entry.keys.reduce((bytes, key) => bytes + key.length, 0);
  return 'key' in entry ? (entry.key?.length ?? 0) : 0;
}
