/**
 * A tombstone is *decided* once a quorum of its replicas has held it: no read can then return an older value. A listing
 * may leave out a key for such a tombstone without seeing it. That is wrong for any other tombstone, even if no reply has
 * a value: a replica that did not reply may have one, and a later read may miss the tombstone and return that value.
 *
 * So a replica keeps track of the tombstones that it does not know to be decided, and lists only those. It asks the other
 * replicas about them in batches, and they learn from the question, too. None of this is durable: after a start, a
 * sweep finds all tombstones again, and the replica lists every one until the sweep has ended.
 */
import type { Key, NodeId } from '../../../base/model/ids.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import { type Tick, ticks } from '../../../base/model/time.ts';
import { compareVersion, type KeyVersion } from '../../../base/model/version.ts';
import type { Row } from '../../../base/packed/column.ts';
import { PackedMap } from '../../../base/packed/packed-map.ts';
import type { KeyQuorum } from '../core/ring/key-quorum.ts';
import type { Effects } from '../effect.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import { TIMERS } from '../timer.ts';
import type { ConfirmMessage } from './listing-message.ts';
import { MAX_KEY_CHARACTERS, type OrderedRecords } from './scan-keys.ts';
import { skipTombstones } from './skip-tombstones.ts';

/** A step asks about this many tombstones at most, which takes milliseconds. The sweep waits while so many are undecided. */
const BATCH_KEYS = 512;
const SWEPT_RECORDS_PER_STEP = 8_192;
/** Beyond this many, such as after a handover, they are forgotten and left to a sweep. This bounds their memory. */
export const MAX_UNDECIDED_KEYS = 32_768;
/** While nothing changes, such as beside replicas of 0.14.0, the interval doubles up to this multiple. */
const MAX_BACKOFF = 128;

type TrackerSettings = Pick<Settings, 'confirmIntervalTicks' | 'operationTimeoutTicks'>;

interface TrackerParts {
  readonly id: NodeId;
  readonly view: RingView;
  readonly store: RecordStore;
  /** False while the node may be wrong about the replicas of a key. */
  readonly knowsRing: () => boolean;
  /** Whether a cache may still serve the value before the tombstone, for which a listing has to wait. */
  readonly isRevoking: (key: Key) => boolean;
}

export class UndecidedTombstones {
  readonly #settings: TrackerSettings;
  readonly #parts: TrackerParts;
  /** Once the sweep has ended, every durable tombstone is either here or decided. */
  readonly #keys = new PackedMap<Key, true>({ pack: () => {}, unpack: () => true });
  /** The other nodes that have shown the tombstone in this epoch, while they are too few. */
  readonly #holdersByKey = new Map<Key, readonly NodeId[]>();
  /** When each node was asked that has not replied yet. It gets one batch at a time, so that a slow node is not flooded. */
  readonly #askedAt = new Map<NodeId, Tick>();
  /** The records that are still to be swept. Nothing is swept before there is a reason to. */
  #sweep: Iterator<Row, undefined> | 'not-begun' | 'ended' = 'not-begun';
  /** Where the next batch begins, so that tombstones that stay undecided hold up no others. */
  #nextKey = '';
  /** The multiple of the interval for which the timer is set; undefined if it is not set. */
  #backoff: number | undefined;
  #hasChanged: boolean;

  constructor(settings: TrackerSettings, parts: TrackerParts) {
    this.#settings = settings;
    this.#parts = parts;
    const { state } = parts.store.log;
    // Locks have no ages, and few tombstones, since theirs are purged early.
    this.#hasChanged = !state.tombstoneAges.isEmpty;
    state.addListener(
      (key, before, after) => this.#onRecordChanged(key, before, after),
      () => this.#forgetAll(),
    );
  }

  /** Returns the records without the decided tombstones, except for those of `shownKeys`; undefined before the sweep has ended. */
  skipDecided(shownKeys: readonly Key[]): OrderedRecords | undefined {
    return this.#sweep === 'ended' ? skipTombstones(this.#parts.store, this.#keys, shownKeys) : undefined;
  }

  /** Called after records have become durable. */
  schedule(effects: Effects): void {
    if (this.#hasChanged && this.#backoff !== 1) this.#setTimer(1, effects);
  }

  /** As for a write, only replies from one epoch make a quorum. */
  onEpochChanged(): void {
    this.#holdersByKey.clear();
  }

  onTimer(now: Tick, effects: Effects): void {
    this.#continueSweep();
    if (this.#parts.knowsRing()) this.#askAboutBatch(now, effects);
    const backoff = this.#hasChanged ? 1 : Math.min(2 * (this.#backoff ?? 1), MAX_BACKOFF);
    this.#hasChanged = false;
    this.#backoff = undefined;
    if (this.#keys.size > 0 || this.#sweep !== 'ended') this.#setTimer(backoff, effects);
  }

  /** Both kinds of message say that the sender holds these tombstones. */
  receive(from: NodeId, { kind, tombstones }: ConfirmMessage, effects: Effects): void {
    const isHeld = ({ key, version }: KeyVersion): boolean => {
      const record = this.#parts.store.getOutline(key);
      return record !== undefined && compareVersion(record.version, version) === 0;
    };
    const held = tombstones.filter((one) => (kind === 'confirm' || this.#keys.has(one.key)) && isHeld(one));
    if (kind === 'confirm') effects.send(from, { kind: 'confirmed', tombstones: held });
    else this.#askedAt.delete(from);
    if (!this.#parts.knowsRing()) return;
    for (const { key } of held) {
      if (!this.#keys.has(key)) continue;
      const holders = this.#holdersByKey.get(key) ?? [];
      if (!holders.includes(from)) this.#holdersByKey.set(key, [...holders, from]);
      this.#removeIfDecided(key, this.#parts.view.getQuorum(key, 'larger'));
    }
    this.schedule(effects);
  }

  #onRecordChanged(key: Key, before: StoredRecord | undefined, after: StoredRecord | undefined): void {
    if (before?.value === null) {
      if (after !== undefined && compareVersion(before.version, after.version) === 0) return;
      this.#remove(key);
    }
    if (after?.value !== null) return;
    if (this.#keys.size >= MAX_UNDECIDED_KEYS) this.#forgetAll();
    this.#keys.set(key, true);
    this.#hasChanged = true;
  }

  #continueSweep(): void {
    if (this.#sweep === 'ended') return;
    const { records } = this.#parts.store.log.state;
    if (this.#sweep === 'not-begun') this.#sweep = records.rows();
    for (let count = 0; count < SWEPT_RECORDS_PER_STEP && this.#keys.size < BATCH_KEYS; count += 1) {
      const row = this.#sweep.next().value;
      this.#hasChanged = true;
      if (row === undefined) {
        this.#sweep = 'ended';
        return;
      }
      const { key, valueLength } = records.getOutlineAt(row);
      if (valueLength === null) this.#keys.set(key, true);
    }
  }

  #askAboutBatch(now: Tick, effects: Effects): void {
    const { id, view, store } = this.#parts;
    for (const [node, at] of this.#askedAt)
      if (now - at >= this.#settings.operationTimeoutTicks) this.#askedAt.delete(node);
    const canAsk = (node: NodeId): boolean => node !== id && view.isUp(node) && !this.#askedAt.has(node);
    const batches = new Map<NodeId, KeyVersion[]>();
    for (const key of this.#takeBatch()) {
      const version = store.getOutline(key)?.version;
      const quorum = view.getQuorum(key, 'larger');
      if (version === undefined || this.#removeIfDecided(key, quorum)) continue;
      for (const replica of quorum.replicas)
        if (canAsk(replica)) batches.getOrInsert(replica, []).push({ key, version });
    }
    for (const [replica, tombstones] of batches) {
      this.#askedAt.set(replica, now);
      effects.send(replica, { kind: 'confirm', tombstones });
    }
  }

  #takeBatch(): readonly Key[] {
    const batch: Key[] = [];
    let characters = 0;
    for (const key of this.#keys.keysFrom(this.#nextKey)) {
      if (batch.length === BATCH_KEYS || characters >= MAX_KEY_CHARACTERS) {
        this.#nextKey = key;
        return batch;
      }
      batch.push(key);
      characters += key.length;
    }
    this.#nextKey = '';
    return batch;
  }

  #removeIfDecided(key: Key, quorum: KeyQuorum): boolean {
    const { id, isRevoking } = this.#parts;
    const holders = [id, ...(this.#holdersByKey.get(key) ?? [])];
    if (!quorum.isReachedBy(holders) || isRevoking(key)) return false;
    this.#remove(key);
    this.#hasChanged = true;
    return true;
  }

  #remove(key: Key): void {
    this.#keys.delete(key);
    this.#holdersByKey.delete(key);
  }

  #forgetAll(): void {
    this.#keys.clear();
    this.#holdersByKey.clear();
    this.#sweep = 'not-begun';
  }

  #setTimer(backoff: number, effects: Effects): void {
    this.#backoff = backoff;
    effects.setTimer(TIMERS.confirm, ticks(backoff * this.#settings.confirmIntervalTicks));
  }
}
