import { must } from '../../../base/lib/assert.ts';
import type { Key, NodeId } from '../../../base/model/ids.ts';
import { isReserved } from '../../../base/model/reserved-keys.ts';
import type { KeyVersion, Version } from '../../../base/model/version.ts';
import type { Ring } from '../core/ring/ring.ts';
import type { IndexedState } from '../durability/indexed-state.ts';
import { computeChange } from '../repair/hash-tree.ts';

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
  /** The rows below this one are counted. Infinity once all are. */
  #nextRow = 0;

  constructor(self: NodeId, replicaCount: number, state: IndexedState) {
    this.#self = self;
    this.#replicaCount = replicaCount;
    this.#state = state;
    state.addListener(
      (key, before, after, row) => {
        if (row >= this.#nextRow) return;
        if (before !== undefined && before.value !== null) this.#count(key, before.version, -1);
        if (after !== undefined && after.value !== null) this.#count(key, after.version, 1);
      },
      () => this.#reset(undefined),
    );
  }

  /** Scans about `maxKeys` more keys. Returns whether the counts are complete. */
  scan(ring: Ring, maxKeys: number): boolean {
    if (ring !== this.#ring) this.#reset(ring);
    const { records } = this.#state;
    this.#nextRow = records.visitRows(this.#nextRow, maxKeys, (row) => {
      const { key, version, valueLength } = records.getOutlineAt(row);
      if (valueLength !== null) this.#count(key, version, 1);
    });
    return this.#nextRow === Infinity;
  }

  /**
   * Returns the ranges of which this node is a replica or holds keys. `scan` must have returned true.
   * @param expired stored values to leave out
   */
  listRanges(expired: Iterable<KeyVersion>): readonly RangeCount[] {
    const copies = new Map(this.#ranges.values().map((range) => [range, { ...range }]));
    for (const { key, version } of expired)
      addValue(must(copies.get(this.#findRange(key)), 'the copy of a range'), { key, version }, -1);
    return [...copies.values()].filter(({ replicas, keys }) => keys > 0 || replicas.includes(this.#self));
  }

  #reset(ring: Ring | undefined): void {
    this.#ring = ring;
    this.#nextRow = 0;
    this.#ranges.clear();
    if (ring === undefined) return;
    this.#rangeByArc = Array.from({ length: ring.arcCount }, (_, arc) => {
      const replicas = [...ring.preferenceListOfArc(arc, this.#replicaCount)].sort((a, b) => a - b);
      return this.#ranges.getOrInsert(replicas.join(), { replicas, keys: 0, digest: 0 });
    });
  }

  #count(key: Key, version: Version, sign: 1 | -1): void {
    addValue(this.#findRange(key), { key, version }, sign);
  }

  #findRange(key: Key): RangeCount {
    return must(this.#ring && this.#rangeByArc[this.#ring.findArc(key)], 'the range of a key');
  }
}

function addValue(range: RangeCount, { key, version }: KeyVersion, sign: 1 | -1): void {
  if (!isReserved(key)) range.keys += sign;
  range.digest ^= computeChange(key, undefined, version).high;
}
