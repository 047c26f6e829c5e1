import { assert } from '../../../base/lib/assert.ts';
import { compareText } from '../../../base/lib/order.ts';
import type { Key, NodeId } from '../../../base/model/ids.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import type { KeyVersion, Version } from '../../../base/model/version.ts';
import type { ReplicaPlacement } from '../core/ring/ring.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { RingView } from '../ring/ring-view.ts';
import { computeChange, HashTree, type ReadonlyHashTree } from './hash-tree.ts';
import type { SliceIndex } from './slice-index.ts';

/** Pending changes are flushed to the trees at this count, even if no comparison needs them yet. */
const MAX_PENDING_CHANGES = 8_192;

/** Stands for the tree of every peer that shares no key. */
const EMPTY_TREE: ReadonlyHashTree = new HashTree();

/** The version of a key that the trees reflect (`before`), and its current durable version (`after`). */
interface VersionChange {
  readonly before: Version | undefined;
  after: Version | undefined;
}

/**
 * Maintains the hash trees for `AntiEntropy`: one per peer, over the durable records that both nodes own.
 * A peer that shares no record has none.
 * Updates are applied lazily, so a frequently written key is hashed once per comparison. The trees are
 * rebuilt after a ring change, a few rows in each call to `build`.
 */
export class SharedTrees {
  readonly #self: NodeId;
  readonly #view: RingView;
  readonly #store: RecordStore;
  readonly #trees = new Map<NodeId, HashTree>();
  readonly #slices: SliceIndex;
  /** The changes that have not been applied to the trees yet. */
  readonly #pendingChanges = new Map<Key, VersionChange>();
  /** The ring for which the trees were built. */
  #ring: ReplicaPlacement | undefined;
  /** The rows below this one are in the trees. Infinity once all are. */
  #nextRow = 0;

  constructor(self: NodeId, view: RingView, store: RecordStore) {
    this.#self = self;
    this.#view = view;
    this.#store = store;
    this.#slices = store.log.state.getSlices();
    store.addListener(
      (key, before, after, row) => {
        if (row < this.#nextRow) this.#onRecordChanged(key, before, after);
      },
      () => {
        this.#ring = undefined;
      },
    );
  }

  /** Called when the durable record of a key is added, replaced or removed. */
  #onRecordChanged(key: Key, before: StoredRecord | undefined, after: StoredRecord | undefined): void {
    // The trees are outdated and will be rebuilt from the store, so there is no need to track the change.
    if (this.#ring !== this.#view.ring) return;
    const pendingChange = this.#pendingChanges.get(key);
    if (pendingChange === undefined)
      this.#pendingChanges.set(key, { before: before?.version, after: after?.version });
    else pendingChange.after = after?.version;
    if (this.#pendingChanges.size >= MAX_PENDING_CHANGES) this.#applyPendingChanges();
  }

  /** Adds up to `maxKeys` keys to the trees of the current ring. Returns whether they are complete. */
  build(maxKeys: number): boolean {
    if (this.#ring !== this.#view.ring) {
      this.#ring = this.#view.ring;
      this.#nextRow = 0;
      this.#trees.clear();
      this.#pendingChanges.clear();
    }
    // A key that was removed may be back in a later row, and its next change must not be merged with that removal.
    if (this.#nextRow !== Infinity) this.#applyPendingChanges();
    const { records } = this.#store.log.state;
    // A record that is being dropped counts too, since the listener will hear of its removal.
    this.#nextRow = records.visitRows(this.#nextRow, maxKeys, (row) => {
      const { key, version } = records.getOutlineAt(row);
      this.#applyChange(key, { before: undefined, after: version });
    });
    return this.#nextRow === Infinity;
  }

  /** Returns the up-to-date tree over the keys shared with `peer`. `build` must have returned true. */
  treeWith(peer: NodeId): ReadonlyHashTree {
    return this.#getCurrentTrees().get(peer) ?? EMPTY_TREE;
  }

  /** Returns the peers that share a record with this node. `build` must have returned true. */
  listPeers(): Iterable<NodeId> {
    return this.#getCurrentTrees().keys();
  }

  /** Returns how many keys this node has in a slice. */
  countKeys(slice: number): number {
    return this.#slices.countRows(slice);
  }

  /** Returns the keys and versions in a slice that this node shares with `peer`, sorted by key. */
  entries(slice: number, peer: NodeId): readonly KeyVersion[] {
    const shared = this.#store.listSlice(slice).filter(({ key }) => this.#isShared(key, peer));
    return shared.sort((a, b) => compareText(a.key, b.key));
  }

  #getCurrentTrees(): ReadonlyMap<NodeId, HashTree> {
    assert(this.#ring === this.#view.ring && this.#nextRow === Infinity, 'the hash trees are built');
    this.#applyPendingChanges();
    return this.#trees;
  }

  #applyPendingChanges(): void {
    for (const [key, change] of this.#pendingChanges) this.#applyChange(key, change);
    this.#pendingChanges.clear();
  }

  #applyChange(key: Key, { before, after }: VersionChange): void {
    const replicas = this.#view.getReplicas(key);
    if (!replicas.includes(this.#self)) return;
    const change = computeChange(key, before, after);
    for (const peer of replicas) {
      if (peer === this.#self) continue;
      const tree = this.#trees.getOrInsertComputed(peer, () => new HashTree());
      tree.apply(change);
      if (tree.keyCount === 0) this.#trees.delete(peer);
    }
  }

  /** Returns whether both this node and `peer` are replicas of the key. */
  #isShared(key: Key, peer: NodeId): boolean {
    const replicas = this.#view.getReplicas(key);
    return replicas.includes(this.#self) && replicas.includes(peer);
  }
}
