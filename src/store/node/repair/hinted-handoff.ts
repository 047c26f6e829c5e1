import type { Key, NodeId } from '../../../base/model/ids.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import { addTicks, type Tick } from '../../../base/model/time.ts';
import { compareVersion, type KeyVersion, type Version } from '../../../base/model/version.ts';
import { hasCapacity } from '../cache/cache-settings.ts';
import type { WriteAheadLog } from '../durability/write-ahead-log.ts';
import type { Effects } from '../effect.ts';
import { getHeapLimit } from '../heap-data.ts';
import type { Message } from '../message.ts';
import { estimateHintBytes } from '../replication/memory-estimate.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import { TIMERS } from '../timer.ts';
import { type Hint, sizeOfHint } from './hint-store.ts';

const MAX_BATCH_SIZE = 256;
/**
 * An owner may stay absent for long, and its hints should stop no write. So they take at most this fraction of
 * `getHeapLimit`, and none is added from `CROWDED_SHARE` of the memory limit on.
 */
const HINT_SHARE = 1 / 16;
const CROWDED_SHARE = 0.8;

/**
 * The keeper side of hinted handoff: stores writes that another replica (the hint's "owner") missed while it
 * was unreachable, and delivers them when it is back. `HintedWrite` is the coordinator side.
 *
 * Hints are kept in the write-ahead log. They are best effort, and are dropped if they expire or exceed
 * `hintBytes`. Each owner gets one batch per interval as an ordinary `store` message. The batch size doubles
 * after a fully confirmed batch, and halves otherwise.
 * Source: DeCandia et al., Dynamo, SOSP 2007, §4.6.
 */
export class HintedHandoff {
  readonly #settings: Settings;
  readonly #view: RingView;
  readonly #log: WriteAheadLog;
  /** The total size of the hints that are not durable yet. */
  #pendingBytes = 0;
  readonly #withholds: (version: Version) => boolean;
  #isScheduled = false;
  /** The last batch sent to each owner. */
  readonly #lastBatches = new Map<NodeId, { readonly size: number; readonly unconfirmedKeys: Set<Key> }>();

  constructor(options: {
    readonly settings: Settings;
    readonly view: RingView;
    readonly log: WriteAheadLog;
    /** Whether a hint comes from an old disk, and may be older than a purge. */
    readonly withholds: (version: Version) => boolean;
  }) {
    this.#withholds = options.withholds;
    this.#settings = options.settings;
    this.#view = options.view;
    this.#log = options.log;
  }

  start(effects: Effects): void {
    if (this.#log.state.hints.size > 0) this.#schedule(effects);
  }

  /** Stores a hint unless this node has the same or a newer one. */
  storeHint(
    from: NodeId,
    message: Extract<Message, { kind: 'hint' }>,
    now: Tick,
    effects: Effects,
  ): Message | undefined {
    const { request, owner, record } = message;
    const { hints } = this.#log.state;
    const existingHint = hints.get(owner, record.key);
    if (existingHint === undefined || compareVersion(existingHint.record.version, record.version) < 0) {
      const bytes = sizeOfHint(record);
      if (this.#lacksMemory || hints.bytes + this.#pendingBytes + bytes > this.#settings.hintBytes) {
        effects.note({ kind: 'hint-dropped', owner, key: record.key, reason: 'full' });
        return undefined;
      }
      this.#pendingBytes += bytes;
      const expiresAt = addTicks(now, this.#settings.hintLifeTicks);
      this.#log.append({ kind: 'hint', owner, record, until: expiresAt }, effects, () => {
        this.#pendingBytes -= bytes;
      });
      effects.note({ kind: 'hint-kept', owner, key: record.key });
      this.#schedule(effects);
    }
    // Only a sloppy write, whose hints count toward its quorum, has a request that waits for confirmation.
    if (request === undefined) return undefined;
    const reply: Message = { kind: 'hinted', request, owner };
    this.#log.sendWhenDurable({ to: from, message: reply }, effects);
    return reply;
  }

  get #lacksMemory(): boolean {
    const { maxMemoryBytes, maxHeapBytes = Infinity } = this.#settings;
    const { state } = this.#log;
    if (maxMemoryBytes === undefined) return false;
    // With a capacity, values make room for a hint, but not in the heap.
    if (hasCapacity(this.#settings)) return estimateHintBytes(state.hints) >= maxHeapBytes;
    return (
      estimateHintBytes(state.hints) >= HINT_SHARE * getHeapLimit(this.#settings) ||
      state.getMemoryBytes() >= CROWDED_SHARE * maxMemoryBytes
    );
  }

  /** Drops expired hints, and sends the next batch to each owner that is up. */
  onTimer(now: Tick, effects: Effects): void {
    this.#isScheduled = false;
    const { hints } = this.#log.state;
    for (const hint of [...hints]) {
      if (this.#isExpired(hint, now)) this.#dropHint(hint, 'expired', effects);
      // Only an agreed ring tells that an owner has left for good. Otherwise it may be back for its hints.
      else if (this.#settings.agreedRing && !this.#view.isMember(hint.owner))
        this.#dropHint(hint, 'owner-left', effects);
    }
    for (const owner of hints.owners())
      if (this.#view.isLiveMember(owner)) this.#sendBatch(owner, now, effects);
    if (hints.size > 0 || this.#pendingBytes > 0) this.#schedule(effects);
  }

  /** Removes the hints whose records the replica `from` has confirmed, in the same or a newer version. */
  confirmHints(from: NodeId, confirmedEntries: readonly KeyVersion[], effects: Effects): void {
    const batch = this.#lastBatches.get(from);
    for (const { key, version } of confirmedEntries) {
      const hint = this.#log.state.hints.get(from, key);
      if (hint === undefined || compareVersion(hint.record.version, version) > 0) continue;
      batch?.unconfirmedKeys.delete(key);
      this.#log.append({ kind: 'hint-over', owner: from, key, version: hint.record.version }, effects);
    }
  }

  #sendBatch(owner: NodeId, now: Tick, effects: Effects): void {
    const previousBatch = this.#lastBatches.get(owner);
    // Start with one hint, so that a replica that has just come back is not flooded.
    let size = 1;
    if (previousBatch !== undefined) {
      const wasConfirmed = previousBatch.unconfirmedKeys.size === 0;
      size = wasConfirmed ? previousBatch.size * 2 : previousBatch.size >> 1;
    }
    const batch = { size: Math.min(Math.max(size, 1), MAX_BATCH_SIZE), unconfirmedKeys: new Set<Key>() };
    const records: StoredRecord[] = [];
    for (const hint of this.#log.state.hints.listByOwner(owner)) {
      if (records.length === batch.size) break;
      if (this.#isExpired(hint, now) || this.#withholds(hint.record.version)) continue;
      records.push(hint.record);
      batch.unconfirmedKeys.add(hint.record.key);
    }
    this.#lastBatches.set(owner, batch);
    if (records.length === 0) return;
    effects.note({ kind: 'hints-sent', target: owner, records: records.length });
    effects.send(owner, { kind: 'store', request: undefined, records });
  }

  /** A hint that would outlive a new one also counts as expired: the clock must have been set back. */
  #isExpired({ until: expiresAt }: Hint, now: Tick): boolean {
    return expiresAt <= now || expiresAt > addTicks(now, this.#settings.hintLifeTicks);
  }

  #dropHint({ owner, record }: Hint, reason: 'expired' | 'owner-left', effects: Effects): void {
    effects.note({ kind: 'hint-dropped', owner, key: record.key, reason });
    const { key, version } = record;
    this.#log.append({ kind: 'hint-over', owner, key, version }, effects);
  }

  #schedule(effects: Effects): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    effects.setTimer(TIMERS.handOff, this.#settings.hintReplayTicks);
  }
}
