import type { Key, NodeId } from '../../../base/model/ids.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import type { Tick, Ticks } from '../../../base/model/time.ts';
import { compareVersion, type Version } from '../../../base/model/version.ts';
import type { NodeAcknowledgement } from '../durability/write-ahead-log.ts';
import type { Effects } from '../effect.ts';
import type { Message } from '../message.ts';
import type { Settings } from '../settings.ts';
import { TIMERS } from '../timer.ts';
import { getLeaseWaitTicks, tracksCopies } from './cache-settings.ts';

/** How many times an unanswered revocation is sent per lease duration. */
const REVOKES_PER_LEASE = 4;
/** The estimated memory for a key of the directory, if that key is long. */
const KEY_BYTES = 1_000;
/** The directory is not swept for expired copies until it has this many keys. */
const MIN_SWEEP_SIZE = 256;

/** The leases on one key that are being revoked, because `version` was written. */
interface Revocation {
  readonly version: Version;
  /** The nodes that still have a lease, with its expiry by this node's clock. */
  readonly holders: Map<NodeId, Tick>;
  /** The replies about this key that are delayed until all leases have ended. */
  readonly delayedReplies: NodeAcknowledgement[];
}

/**
 * The replica side of cache coherence: tracks which coordinators have cached ("hold a copy of") each record,
 * and sends them `revoke` when it changes.
 *
 * With coherence `lease`, the replica also waits. After appending a newer record, it delays all replies about
 * the key until every lease on the old record has been returned or has expired. `EarlierLeases` covers a restart.
 *
 * Invariant for leases: a lease is granted by a quorum, which overlaps every later quorum, so nobody can read
 * the new record while the old one is still served from a cache.
 * Sources: Gray and Cheriton, Leases, SOSP 1989; Moraru, Andersen and Kaminsky, Paxos quorum leases, SoCC
 * 2014.
 */
export class CopyDirectory {
  readonly #settings: Settings;
  readonly #send: (acknowledgement: NodeAcknowledgement, effects: Effects) => void;
  /** For each key, the coordinators that have a copy and when it expires by this node's clock. */
  readonly #holders = new Map<Key, Map<NodeId, Tick>>();
  readonly #revocations = new Map<Key, Revocation>();
  #nextSweepSize = MIN_SWEEP_SIZE;
  #sweptAt = 0 as Tick;

  constructor(options: {
    readonly settings: Settings;
    readonly send: (acknowledgement: NodeAcknowledgement, effects: Effects) => void;
  }) {
    this.#settings = options.settings;
    this.#send = options.send;
  }

  /** Returns whether any lease granted by this incarnation may still be active. */
  mayHaveLeases(now: Tick): boolean {
    if (this.#settings.cacheCoherence !== 'lease') return false;
    if (this.#revocations.size > 0) return true;
    for (const holders of this.#holders.values())
      for (const expiresAt of holders.values()) if (expiresAt > now) return true;
    return false;
  }

  /**
   * Registers a coordinator as having a copy of the key.
   * @param isRecordStable false if a newer record is being written or a ring change is pending
   * @returns whether the coordinator will be notified of the next change
   */
  addHolder(holder: NodeId, key: Key, isRecordStable: boolean, now: Tick): boolean {
    const { cacheCoherence, cacheTtlTicks } = this.#settings;
    if (!tracksCopies(cacheCoherence)) return false;
    // The notifications for the newer record have already gone out, so this holder would miss the change.
    if (!isRecordStable || this.#revocations.has(key)) return false;
    const isLease = cacheCoherence === 'lease';
    this.#removeExpired(now);
    if (this.#isFull && !this.#holders.has(key)) return false;
    const holders = this.#holders.get(key) ?? new Map<NodeId, Tick>();
    holders.set(holder, isLease ? this.#endOfLease(now) : ((now + cacheTtlTicks) as Tick));
    this.#holders.set(key, holders);
    return true;
  }

  /** Called when a record is appended, before it is durable. Revokes copies for `invalidate` and `lease`. */
  onRecordAppended({ key, version }: StoredRecord, now: Tick, effects: Effects): void {
    const { cacheCoherence } = this.#settings;
    if (cacheCoherence !== 'invalidate' && cacheCoherence !== 'lease') return;
    const holders = this.#takeHolders(key, now);
    if (holders.size === 0) return;
    for (const holder of holders.keys()) effects.send(holder, { kind: 'revoke', key, version });
    // With `invalidate`, the notice is best effort. Only leases make the replica wait for confirmations.
    if (cacheCoherence === 'invalidate') return;
    this.#revocations.set(key, { version, holders, delayedReplies: [] });
    this.#schedule(now, effects);
  }

  /** Called when a record becomes durable. Pushes it to the holders for coherence `update`. */
  onRecordDurable(record: StoredRecord, now: Tick, effects: Effects): void {
    if (this.#settings.cacheCoherence !== 'update') return;
    const { key, version } = record;
    for (const [holder, expiresAt] of this.#holders.get(key) ?? [])
      if (expiresAt > now) effects.send(holder, { kind: 'revoke', key, version, record });
  }

  /** Handles a coordinator's confirmation that it has given up its lease. */
  onRevoked(from: NodeId, { key, version }: Extract<Message, { kind: 'revoked' }>, effects: Effects): void {
    const revocation = this.#revocations.get(key);
    // A confirmation of an older version answers an earlier revocation of this key.
    if (revocation === undefined || compareVersion(version, revocation.version) < 0) return;
    revocation.holders.delete(from);
    this.#finishRevocationIfDone(key, revocation, effects);
  }

  isRevoking(key: Key): boolean {
    return this.#revocations.has(key);
  }

  /** Queues the reply and returns true if leases on any of its keys are being revoked. */
  delayIfRevoking(acknowledgement: NodeAcknowledgement): boolean {
    for (const key of acknowledgement.keys ?? []) {
      const revocation = this.#revocations.get(key);
      if (revocation === undefined) continue;
      revocation.delayedReplies.push(acknowledgement);
      return true;
    }
    return false;
  }

  /** Drops expired leases, and resends the other revocations. */
  onTimer(now: Tick, effects: Effects): void {
    for (const [key, revocation] of [...this.#revocations]) {
      for (const [holder, expiresAt] of [...revocation.holders]) {
        if (expiresAt <= now) {
          revocation.holders.delete(holder);
          effects.note({ kind: 'lease-waited-out', key, holder });
        } else effects.send(holder, { kind: 'revoke', key, version: revocation.version });
      }
      this.#finishRevocationIfDone(key, revocation, effects);
    }
    this.#schedule(now, effects);
  }

  /** Once no lease is left, ends the revocation and sends the delayed replies. */
  #finishRevocationIfDone(key: Key, { holders, delayedReplies }: Revocation, effects: Effects): void {
    if (holders.size > 0) return;
    this.#revocations.delete(key);
    for (const acknowledgement of delayedReplies) this.#send(acknowledgement, effects);
  }

  /** Sets the timer for the next resend, or for the first lease to expire if that comes sooner. */
  #schedule(now: Tick, effects: Effects): void {
    if (this.#revocations.size === 0) return effects.cancelTimer(TIMERS.leases);
    let delay = Math.ceil(this.#settings.leaseTicks / REVOKES_PER_LEASE);
    for (const { holders } of this.#revocations.values())
      for (const expiresAt of holders.values()) delay = Math.min(delay, expiresAt - now);
    effects.setTimer(TIMERS.leases, Math.max(1, delay) as Ticks);
  }

  /** Removes all holders of a key, and returns those whose copies have not expired. */
  #takeHolders(key: Key, now: Tick): Map<NodeId, Tick> {
    const holders = this.#holders.get(key);
    this.#holders.delete(key);
    return new Map([...(holders ?? [])].filter(([, expiresAt]) => expiresAt > now));
  }

  get #isFull(): boolean {
    return this.#holders.size * KEY_BYTES >= (this.#settings.maxHeapBytes ?? Infinity);
  }

  /** Removes keys whose copies have all expired. To amortize the cost, runs when the map has doubled, or once in a copy's life while it is full. */
  #removeExpired(now: Tick): void {
    const isDue = this.#isFull && now > this.#sweptAt + this.#settings.cacheTtlTicks;
    if (this.#holders.size < this.#nextSweepSize && !isDue) return;
    this.#sweptAt = now;
    for (const [key, holders] of this.#holders)
      if ([...holders.values()].every((expiresAt) => expiresAt <= now)) this.#holders.delete(key);
    this.#nextSweepSize = Math.max(MIN_SWEEP_SIZE, 2 * this.#holders.size);
  }

  #endOfLease(now: Tick): Tick {
    return (now + getLeaseWaitTicks(this.#settings)) as Tick;
  }
}
