import { DurableState } from '../../../store/node/durability/durable-state.ts';
import type { LogEntry } from '../../../store/node/log-entry.ts';

/** Compaction starts once the keys and values read so far exceed this many characters. */
const COMPACT_AFTER_CHARACTERS = 16 * 1024 * 1024;
/** What the objects of an entry count as. With short keys, they take most of the memory. */
const ENTRY_CHARACTERS = 200;
/** A log is long beyond `MIN_ENTRIES` plus this many entries per entry of its compacted state. */
const COMPACTION_FACTOR = 3;
const MIN_ENTRIES = 10_000;
/**
 * It is also long beyond `MIN_BYTES` plus this multiple of the size of that state. Both are lower than the
 * limits of a running node, which does not know how much was folded away here and adds its own share to it.
 */
const BYTES_FACTOR = 1.2;
const MIN_BYTES = 8 * 1024 * 1024;

/**
 * Accumulates log entries during recovery. A frequently written key has many entries, so a whole log may not
 * fit in memory. Past a size limit, the entries are folded into the state that they produce.
 */
export class RecoveredEntries {
  #entries: LogEntry[] = [];
  #compactedState: DurableState | undefined;
  #characterCount = 0;
  #entryCount = 0;
  /** How many unreadable entries were added. */
  lostCount = 0;

  add(entry: LogEntry): void {
    this.#entryCount += 1;
    if (this.#compactedState !== undefined) return this.#compactedState.apply(entry);
    this.#entries.push(entry);
    this.#characterCount += ENTRY_CHARACTERS;
    if ('record' in entry)
      this.#characterCount += entry.record.key.length + (entry.record.value?.length ?? 0);
    if (this.#characterCount > COMPACT_AFTER_CHARACTERS) this.#compact();
  }

  /** Adds a stand-in for an unreadable entry, so that the node knows that it has lost data. */
  addLost(): void {
    this.lostCount += 1;
    this.add({ kind: 'lost', key: undefined });
  }

  /** Returns the entries as they were added, or their compacted equivalent if the limit was reached. */
  all(): readonly LogEntry[] {
    return this.#compactedState?.toEntries() ?? this.#entries;
  }

  /** Forces compaction and returns the result, for a snapshot. */
  compacted(): Iterable<LogEntry> {
    return (this.#compactedState ?? this.#compact()).toSnapshot();
  }

  /** Whether a snapshot would be much shorter than the log. */
  get isLogLong(): boolean {
    const state = this.#compactedState;
    if (state === undefined) return false;
    return (
      this.#entryCount > MIN_ENTRIES + COMPACTION_FACTOR * state.entryCount ||
      state.appliedBytes > MIN_BYTES + BYTES_FACTOR * state.bytes
    );
  }

  #compact(): DurableState {
    const state = new DurableState();
    for (const entry of this.#entries) state.apply(entry);
    this.#compactedState = state;
    this.#entries = [];
    return state;
  }
}
