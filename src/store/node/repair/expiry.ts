import { must } from '../../../base/lib/assert.ts';
import type { Key, NodeId } from '../../../base/model/ids.ts';
import { recordAt } from '../../../base/model/record.ts';
import type { Tick } from '../../../base/model/time.ts';
import { compareVersion, type KeyVersion } from '../../../base/model/version.ts';
import type { Row } from '../../../base/packed/column.ts';
import type { RankedRows } from '../../../base/packed/ranked-rows.ts';
import type { WallClock } from '../clock/wall-clock.ts';
import type { Effects } from '../effect.ts';
import type { Repropose } from '../replication/consensus-register.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import { TIMERS } from '../timer.ts';
import type { Handover } from './handover.ts';

/**
 * Deletes values whose time to live has run out, even if nobody reads them. A replica writes a tombstone,
 * which `Stabilizer` sends to the others. Normally that is the primary. The other replicas do so one interval
 * later, since the primary may be down or lack the value. All write the same tombstone (`recordAt`).
 *
 * A read at level `quorum` or above that finds an expired value writes the same tombstone to a quorum before
 * it replies. Otherwise clock skew could make the value reappear for a later reader.
 */
export class Expiry {
  readonly #self: NodeId;
  readonly #view: RingView;
  readonly #store: RecordStore;
  readonly #stabilizer: Handover;
  readonly #repropose: Repropose;
  readonly #settings: Settings;
  readonly #clock: WallClock;
  /** The durable values with a time to live, ranked by its end. */
  readonly #expiries: RankedRows;
  /** The pass over the expired values, if it needs more than one step. */
  #pass: Iterator<Row, undefined> | undefined;
  #isScheduled = false;

  constructor(
    self: NodeId,
    settings: Settings,
    view: RingView,
    store: RecordStore,
    stabilizer: Handover,
    repropose: Repropose,
    clock: WallClock,
  ) {
    this.#self = self;
    this.#clock = clock;
    this.#settings = settings;
    this.#view = view;
    this.#store = store;
    this.#stabilizer = stabilizer;
    this.#repropose = repropose;
    this.#expiries = store.log.state.getExpiries();
  }

  /** Called at startup and after records have become durable. The timer runs only while a value can expire. */
  schedule(effects: Effects): void {
    if (this.#isScheduled || this.#expiries.size === 0) return;
    this.#isScheduled = true;
    // Batches have the same size and spacing as those of rebalancing.
    const { stabilizeDelayTicks, expiryIntervalTicks } = this.#settings;
    effects.setTimer(TIMERS.expiry, this.#pass === undefined ? expiryIntervalTicks : stabilizeDelayTicks);
  }

  /** Processes one batch of keys. Batching keeps a mass expiry from blocking client requests. */
  onTimer(now: Tick, effects: Effects): void {
    this.#isScheduled = false;
    // A node that is cut off would not notice that its clock runs fast.
    const isClockChecked = this.#clock.status === 'confirmed' && now <= this.#clock.freshUntil;
    if (isClockChecked) this.#pass ??= this.#findExpired(this.#clock.read(now));
    const { records } = this.#store.log.state;
    const keys: Key[] = [];
    while (this.#pass !== undefined && keys.length < this.#settings.offersAtOnce) {
      const row = this.#pass.next().value;
      if (row === undefined) this.#pass = undefined;
      else keys.push(records.getKeyAt(row));
    }
    for (const key of keys) this.#expire(key, now, effects);
    this.schedule(effects);
  }

  /** Yields the durable values that have expired by `date`, but have no tombstone yet. */
  *listExpired(date: Tick): Iterable<KeyVersion> {
    for (const row of this.#findExpired(date)) yield this.#store.log.state.records.getOutlineAt(row);
  }

  *#findExpired(date: Tick): Generator<Row, undefined> {
    for (const row of this.#expiries.from()) {
      if (this.#expiries.getRank(row) > date) return;
      yield row;
    }
  }

  #expire(key: Key, now: Tick, effects: Effects): void {
    const store = this.#store;
    const expires = (store.isUnsynced(key) ? store.getNewest(key) : store.getOutline(key))?.expires;
    const date = this.#clock.read(now);
    if (expires === undefined || expires > date) return;
    const replicas = this.#view.getReplicas(key);
    const isOverdue = expires + this.#settings.expiryIntervalTicks <= date;
    if (isOverdue ? !replicas.includes(this.#self) : replicas[0] !== this.#self) return;
    const record = must(store.getNewest(key), 'an expired record');
    const tombstone = recordAt(record, date);
    const promised = this.#store.getPromise(key);
    // A higher ballot has been promised, so a consensus write may be about to replace the value. Supersede
    // that ballot by reproposing the current value, then try again.
    if (promised !== undefined && compareVersion(tombstone.version, promised) < 0)
      return this.#repropose(key, now, effects, () => this.#expire(key, now, effects));
    effects.note({ kind: 'record-expired', key, version: tombstone.version });
    this.#store.put(tombstone, effects);
    for (const replica of replicas)
      if (replica !== this.#self) this.#stabilizer.offer(replica, [key], now, effects);
  }
}
