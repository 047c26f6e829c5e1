import type { Effects } from '../effect.ts';
import type { Key, NodeId } from '../ids.ts';
import type { StoredRecord } from '../record.ts';
import { isExpired, recordAt } from '../record.ts';
import type { Repropose } from '../replication/consensus-register.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import type { Tick } from '../time.ts';
import { timer } from '../timer.ts';
import { compareVersion } from '../version.ts';
import type { Stabilizer } from './stabilizer.ts';

/**
 * The timer for the next part of the values that expired together. Its instance 1 distinguishes it from the timer of
 * anti-entropy.
 */
const EXPIRY_TIMER = timer('anti-entropy', 1);

/**
 * Deletes values whose time to live has passed, even if nobody reads them: the PRIMARY of a key writes the tombstone.
 *
 * A read of level `quorum` or above that finds such a value also writes the tombstone, and returns when a quorum
 * holds it. No read depends on a clock alone; otherwise the value could be gone for one reader and be there again for
 * the next one.
 */
export class Expiry {
  readonly #self: NodeId;
  readonly #view: RingView;
  readonly #store: RecordStore;
  readonly #stabilizer: Stabilizer;
  readonly #repropose: Repropose;
  readonly #settings: Settings;
  readonly #expiryTicks = new Map<Key, Tick>();
  /** Keys whose time has passed, and that have not been processed yet. */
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

  recordChanged(key: Key, record: StoredRecord | undefined): void {
    if (record?.expires !== undefined) this.#expiryTicks.set(key, record.expires);
    else if (this.#expiryTicks.size > 0) this.#expiryTicks.delete(key);
  }

  elapsed(now: Tick, effects: Effects): void {
    if (this.#expiredKeys.length === 0)
      for (const [key, due] of this.#expiryTicks) if (due <= now) this.#expiredKeys.push(key);
    this.expireNext(now, effects);
  }

  /** Deletes a limited number of expired values, since clients would have to wait for a step that deletes many. */
  expireNext(now: Tick, effects: Effects): void {
    const { offersAtOnce, stabilizeDelayTicks } = this.#settings;
    for (const key of this.#expiredKeys.splice(0, offersAtOnce)) this.#expire(key, now, effects);
    if (this.#expiredKeys.length > 0) effects.setTimer(EXPIRY_TIMER, stabilizeDelayTicks);
  }

  #expire(key: Key, now: Tick, effects: Effects): void {
    const [primary, ...others] = this.#view.getReplicas(key);
    const record = this.#store.newest(key);
    if (primary !== this.#self || record === undefined || !isExpired(record, now)) return;
    const tombstone = recordAt(record, now);
    const promised = this.#store.promisedTo(key);
    // A ballot above the tombstone is promised: a consensus write may be about to replace the value. Writing
    // the value again under a higher ballot ends that ballot.
    if (promised !== undefined && compareVersion(tombstone.version, promised) < 0)
      return this.#repropose(key, now, effects, () => this.#expire(key, now, effects));
    effects.note({ kind: 'record-expired', key, version: tombstone.version });
    this.#store.put(tombstone, effects);
    for (const other of others) this.#stabilizer.offer(other, [key], now, effects);
  }
}
