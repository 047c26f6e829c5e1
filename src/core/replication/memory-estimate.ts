import type { DurableState, RecordListener } from '../durability/durable-state.ts';
import type { StoredRecord } from '../record.ts';

/**
 * Memory for a record without the characters of its key and value: two objects, the headers of two strings, and its
 * entries in maps. Unit: bytes. Measured by `make bench BENCH=memory`.
 */
const RECORD_BYTES = 220;
/** Memory for one write in a record's lineage, in bytes. */
const LINEAGE_ENTRY_BYTES = 180;
/** Memory for a promise with its key, in bytes. */
const PROMISE_BYTES = 220;

/** Estimates the memory for the records, promises and hints of a node. */
export class MemoryEstimate {
  readonly #state: DurableState;
  #records = 0;

  constructor(
    store: { records(): Iterable<StoredRecord>; addListener(listener: RecordListener): void },
    state: DurableState,
  ) {
    this.#state = state;
    for (const record of store.records()) this.#records += estimateBytes(record);
    store.addListener((_, before, after) => {
      this.#records += estimateBytes(after) - estimateBytes(before);
    });
  }

  get total(): number {
    const { hints, promises } = this.#state;
    return this.#records + hints.size * RECORD_BYTES + hints.bytes + promises.size * PROMISE_BYTES;
  }
}

/** V8 stores a text with any character beyond Latin-1 in two bytes for each character. */
function estimateBytes(record: StoredRecord | undefined): number {
  if (record === undefined) return 0;
  const { key, value, lineage } = record;
  const lineageBytes = (lineage?.recent.length ?? 0) * LINEAGE_ENTRY_BYTES;
  return RECORD_BYTES + textBytes(key) + textBytes(value ?? '') + lineageBytes;
}

function textBytes(text: string): number {
  return /[^\0-\xff]/.test(text) ? 2 * text.length : text.length;
}
