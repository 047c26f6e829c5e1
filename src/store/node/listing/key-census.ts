import { must } from '../../../base/lib/assert.ts';
import type { NodeId } from '../../../base/model/ids.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import { isReserved } from '../../../base/model/reserved-keys.ts';
import type { Ring } from '../core/ring/ring.ts';
import type { IndexedState } from '../durability/indexed-state.ts';
import { computeChange, SLICES, sliceOfKey } from '../repair/hash-tree.ts';

/** The values that a node holds in one range: all arcs of the ring that have the same replicas. */
export interface RangeCount {
  /** In ascending order. */
  readonly replicas: readonly NodeId[];
  /** Without the cells of transactions and locks. */
  keys: number;
  /** The XOR of the hashes of all keys and versions, cells included. Replicas that agree have the same. */
  digest: number;
}

/**
 * Counts a node's values by ranges of the ring, so that the dashboard can compare replicas without listing keys.
 * The records are scanned once for each ring. After that, each change of a record updates its range.
 */
export class KeyCensus {
  readonly #self: NodeId;
  readonly #replicaCount: number;
  readonly #state: IndexedState;
  readonly #ranges = new Map<string, RangeCount>();
  #rangeByArc: readonly RangeCount[] = [];
  #ring: Ring | undefined;
  /** The slices below this number are counted. */
  #scannedSliceCount = 0;

  constructor(self: NodeId, replicaCount: number, state: IndexedState) {
    this.#self = self;
    this.#replicaCount = replicaCount;
    this.#state = state;
    state.addListener(
      (key, before, after) => {
        if (sliceOfKey(key) >= this.#scannedSliceCount) return;
        this.#count(before, -1);
        this.#count(after, 1);
      },
      () => this.#reset(undefined),
    );
  }

  /** Scans about `maxKeys` more keys. Returns whether the counts are complete. */
  scan(ring: Ring, maxKeys: number): boolean {
    if (ring !== this.#ring) this.#reset(ring);
    for (let count = 0; this.#scannedSliceCount < SLICES && count < maxKeys; this.#scannedSliceCount += 1) {
      const rows = this.#state.getSlices().getRows(this.#scannedSliceCount);
      for (const row of rows) this.#count(this.#state.records.getValueAt(row), 1);
      count += rows.length;
    }
    return this.#scannedSliceCount === SLICES;
  }

  /**
   * Returns the ranges of which this node is a replica or holds keys. `scan` must have returned true.
   * @param expired stored values to leave out
   */
  listRanges(expired: Iterable<StoredRecord>): readonly RangeCount[] {
    const copies = new Map(this.#ranges.values().map((range) => [range, { ...range }]));
    for (const record of expired) {
      const range = this.#findRange(record);
      if (range !== undefined) addRecord(must(copies.get(range), 'the copy of a range'), record, -1);
    }
    return [...copies.values()].filter(({ replicas, keys }) => keys > 0 || replicas.includes(this.#self));
  }

  #reset(ring: Ring | undefined): void {
    this.#ring = ring;
    this.#scannedSliceCount = 0;
    this.#ranges.clear();
    if (ring === undefined) return;
    this.#rangeByArc = Array.from({ length: ring.arcCount }, (_, arc) => {
      const replicas = [...ring.preferenceListOfArc(arc, this.#replicaCount)].sort((a, b) => a - b);
      return this.#ranges.getOrInsert(replicas.join(), { replicas, keys: 0, digest: 0 });
    });
  }

  #count(record: StoredRecord | undefined, sign: 1 | -1): void {
    const range = record && this.#findRange(record);
    if (record !== undefined && range !== undefined) addRecord(range, record, sign);
  }

  /** Returns undefined for a record that does not count. */
  #findRange({ key, value }: StoredRecord): RangeCount | undefined {
    if (this.#ring === undefined || value === null) return undefined;
    return must(this.#rangeByArc[this.#ring.findArc(key)], 'the range of a key');
  }
}

function addRecord(range: RangeCount, { key, version }: StoredRecord, sign: 1 | -1): void {
  if (!isReserved(key)) range.keys += sign;
  range.digest ^= computeChange(key, undefined, version).high;
}
