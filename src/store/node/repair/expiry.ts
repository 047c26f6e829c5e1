import type { Key, NodeId } from '../../../base/model/ids.ts';
import { isExpired, recordAt, type StoredRecord } from '../../../base/model/record.ts';
import type { Tick } from '../../../base/model/time.ts';
import { compareVersion } from '../../../base/model/version.ts';
import type { Effects } from '../effect.ts';
import type { Repropose } from '../replication/consensus-register.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import { createTimerId } from '../timer.ts';
import type { Stabilizer } from './stabilizer.ts';

/** The timer for `expireBatch`. `AntiEntropy` receives it, and tells it from its own by the 1. */
const EXPIRY_TIMER = createTimerId('anti-entropy', 1);

/**
 * Deletes values whose time to live has run out, even if nobody reads them. The primary replica of the key
 * writes a tombstone, which `Stabilizer` sends to the other replicas. `AntiEntropy` calls `sweep` periodically.
 *
 * A read at level `quorum` or above that finds an expired value writes the same tombstone to a quorum before
 * it replies. Otherwise clock skew could make the value reappear for a later reader.
 */
export class Expiry {
  readonly #self: NodeId;
  readonly #view: RingView;
  readonly #store: RecordStore;
  readonly #stabilizer: Stabilizer;
  readonly #repropose: Repropose;
  readonly #settings: Settings;
  readonly #expiresAtByKey = new Map<Key, Tick>();
  /** Expired keys that are waiting to be processed. */
  readonly #expiredKeys: Key[] = [];

  constructor(
    self: NodeId,
    settings: Settings,
    view: RingView,
    store: RecordStore,
    stabilizer: Stabilizer,
    repropose: Repropose,
  ) {
    this.#self = self;
    this.#settings = settings;
    this.#view = view;
    this.#store = store;
    this.#stabilizer = stabilizer;
    this.#repropose = repropose;
  }

  /** Tracks the expiry time of a key's durable record. */
  onRecordChanged(key: Key, record: StoredRecord | undefined): void {
    if (record?.expires !== undefined) this.#expiresAtByKey.set(key, record.expires);
    // The size check skips a hash lookup per write while no value has a time to live.
    else if (this.#expiresAtByKey.size > 0) this.#expiresAtByKey.delete(key);
  }

  /** Collects the expired keys, unless some are still queued, and processes the first batch. */
  sweep(now: Tick, effects: Effects): void {
    if (this.#expiredKeys.length === 0)
      for (const [key, expiresAt] of this.#expiresAtByKey) if (expiresAt <= now) this.#expiredKeys.push(key);
    this.expireBatch(now, effects);
  }

  /** Processes one batch of expired keys. Batching keeps a mass expiry from blocking client requests. */
  expireBatch(now: Tick, effects: Effects): void {
    // The batches have the same size and spacing as those of rebalancing.
    const { offersAtOnce, stabilizeDelayTicks } = this.#settings;
    for (const key of this.#expiredKeys.splice(0, offersAtOnce)) this.#expire(key, now, effects);
    if (this.#expiredKeys.length > 0) effects.setTimer(EXPIRY_TIMER, stabilizeDelayTicks);
  }

  #expire(key: Key, now: Tick, effects: Effects): void {
    const [primary, ...otherReplicas] = this.#view.getReplicas(key);
    const record = this.#store.getNewest(key);
    if (primary !== this.#self || record === undefined || !isExpired(record, now)) return;
    const tombstone = recordAt(record, now);
    const promised = this.#store.getPromise(key);
    // A higher ballot has been promised, so a consensus write may be about to replace the value. Supersede
    // that ballot by reproposing the current value, then try again.
    if (promised !== undefined && compareVersion(tombstone.version, promised) < 0)
      return this.#repropose(key, now, effects, () => this.#expire(key, now, effects));
    effects.note({ kind: 'record-expired', key, version: tombstone.version });
    this.#store.put(tombstone, effects);
    for (const replica of otherReplicas) this.#stabilizer.offer(replica, [key], now, effects);
  }
}
