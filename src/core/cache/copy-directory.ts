import type { Acknowledgement } from '../durability/write-ahead-log.ts';
import type { Effects } from '../effect.ts';
import type { Key, NodeId, RequestId } from '../ids.ts';
import type { Message } from '../message.ts';
import type { StoredRecord } from '../record.ts';
import type { Settings } from '../settings.ts';
import type { Tick, Ticks } from '../time.ts';
import { timer } from '../timer.ts';
import type { Version } from '../version.ts';
import { compareVersion } from '../version.ts';
import { tracksCopies } from './cache-settings.ts';

/**
 * The timer for pending revocations. Timers of operations have the number of the request; negative numbers belong to
 * the node itself, and −1 to this directory.
 */
const LEASE_TIMER_REQUEST = -1;
const LEASE_TIMER = timer('operation', LEASE_TIMER_REQUEST);
/** How many times a revocation is sent during one lease. */
const REVOKES_PER_LEASE = 4;
/** Expired copies are only looked for when at least this many keys have copies. */
const MIN_SWEEP_SIZE = 256;

/** The leases on one key that are being revoked, because `version` was written. */
interface Revocation {
  readonly version: Version;
  /** Nodes that still have a lease, and when it expires by the clock of this node. */
  readonly holders: Map<NodeId, Tick>;
  /** Replies about the key that wait until no lease is left. */
  readonly heldBackReplies: Acknowledgement[];
}

/**
 * Remembers which coordinators have a copy of this replica's records, and notifies them when a record changes.
 *
 * With coherence `lease` the replica also waits for them. After it has appended a newer record, it sends no
 * reply about the key until every lease on the old record was returned or has expired. Each lease was granted
 * by a quorum, and every later quorum overlaps with it, so nobody can read the new record while a copy of the
 * old one is still used. After a restart the replica does not know its leases, so it sends no replies until all
 * of them have expired.
 * Sources: Gray, Cheriton, Leases, SOSP 1989; Moraru, Andersen, Kaminsky, Paxos quorum leases, SoCC 2014.
 */
export class CopyDirectory {
  readonly #settings: Settings;
  readonly #send: (acknowledgement: Acknowledgement, effects: Effects) => void;
  /** The coordinators that have a copy, and until when, by the clock of this node. */
  readonly #holders = new Map<Key, Map<NodeId, Tick>>();
  readonly #revocations = new Map<Key, Revocation>();
  /**
   * When the last lease expires that an earlier incarnation may have granted. Until then this replica sends no
   * replies.
   */
  readonly #silentUntil: Tick;
  #nextSweepSize = MIN_SWEEP_SIZE;

  constructor(options: {
    readonly settings: Settings;
    readonly incarnation: number;
    readonly now: Tick;
    readonly send: (acknowledgement: Acknowledgement, effects: Effects) => void;
  }) {
    this.#settings = options.settings;
    this.#send = options.send;
    const mayHaveLent = options.settings.cacheCoherence === 'lease' && options.incarnation > 1;
    this.#silentUntil = mayHaveLent ? this.#endOfLease(options.now) : (0 as Tick);
  }

  /** Whether this replica may reply to requests about keys. */
  mayReply(now: Tick): boolean {
    return now >= this.#silentUntil;
  }

  /** Whether a coordinator may still use a copy that is older than this replica's record. */
  mayHaveLeases(now: Tick): boolean {
    if (this.#settings.cacheCoherence !== 'lease') return false;
    if (!this.mayReply(now) || this.#revocations.size > 0) return true;
    for (const holders of this.#holders.values())
      for (const expiresAt of holders.values()) if (expiresAt > now) return true;
    return false;
  }

  /**
   * Remembers that a coordinator gets a copy.
   * @param isRecordStable no newer record is being written here, and no ring change is pending
   * @returns whether the coordinator will be notified of the next change
   */
  addHolder(to: NodeId, key: Key, isRecordStable: boolean, now: Tick): boolean {
    const { cacheCoherence, cacheTtlTicks } = this.#settings;
    if (!tracksCopies(cacheCoherence)) return false;
    // Holders were notified of the newer record before this copy was requested, so this one would miss the
    // change.
    if (!isRecordStable || this.#revocations.has(key)) return false;
    const isLease = cacheCoherence === 'lease';
    this.#removeExpired(now);
    const holders = this.#holders.get(key) ?? new Map<NodeId, Tick>();
    holders.set(to, isLease ? this.#endOfLease(now) : ((now + cacheTtlTicks) as Tick));
    this.#holders.set(key, holders);
    return true;
  }

  /** A newer record was appended to the log, and is not durable yet. */
  recordAppended({ key, version }: StoredRecord, now: Tick, effects: Effects): void {
    const { cacheCoherence } = this.#settings;
    if (cacheCoherence !== 'invalidate' && cacheCoherence !== 'lease') return;
    const holders = this.#takeHolders(key, now);
    if (holders.size === 0) return;
    for (const to of holders.keys()) effects.send(to, { kind: 'revoke', key, version });
    if (cacheCoherence === 'invalidate') return;
    this.#revocations.set(key, { version, holders, heldBackReplies: [] });
    this.#schedule(now, effects);
  }

  /** A newer record is durable. */
  recordDurable(record: StoredRecord, now: Tick, effects: Effects): void {
    if (this.#settings.cacheCoherence !== 'update') return;
    const { key, version } = record;
    for (const [to, until] of this.#holders.get(key) ?? [])
      if (until > now) effects.send(to, { kind: 'revoke', key, version, record });
  }

  /** A coordinator has discarded its copy, and every older one that it may still receive. */
  revoked(from: NodeId, { key, version }: Extract<Message, { kind: 'revoked' }>, effects: Effects): void {
    const revocation = this.#revocations.get(key);
    if (revocation === undefined || compareVersion(version, revocation.version) < 0) return;
    revocation.holders.delete(from);
    this.#endIfReturned(key, revocation, effects);
  }

  /**
   * Holds back a reply about a key while leases on its old record exist.
   * @returns whether it does
   */
  holdsBack(acknowledgement: Acknowledgement): boolean {
    for (const key of acknowledgement.keys ?? []) {
      const revocation = this.#revocations.get(key);
      if (revocation === undefined) continue;
      revocation.heldBackReplies.push(acknowledgement);
      return true;
    }
    return false;
  }

  /** Ends the wait for expired leases, and repeats the revocation to the other holders. */
  elapsed(request: RequestId, now: Tick, effects: Effects): void {
    if (request !== LEASE_TIMER_REQUEST) return;
    for (const [key, revocation] of [...this.#revocations]) {
      for (const [holder, until] of [...revocation.holders]) {
        if (until <= now) {
          revocation.holders.delete(holder);
          effects.note({ kind: 'lease-waited-out', key, holder });
        } else effects.send(holder, { kind: 'revoke', key, version: revocation.version });
      }
      this.#endIfReturned(key, revocation, effects);
    }
    this.#schedule(now, effects);
  }

  #endIfReturned(key: Key, { holders, heldBackReplies }: Revocation, effects: Effects): void {
    if (holders.size > 0) return;
    this.#revocations.delete(key);
    for (const acknowledgement of heldBackReplies) this.#send(acknowledgement, effects);
  }

  #schedule(now: Tick, effects: Effects): void {
    if (this.#revocations.size === 0) return effects.cancelTimer(LEASE_TIMER);
    let delay = Math.ceil(this.#settings.leaseTicks / REVOKES_PER_LEASE);
    for (const { holders } of this.#revocations.values())
      for (const until of holders.values()) delay = Math.min(delay, until - now);
    effects.setTimer(LEASE_TIMER, Math.max(1, delay) as Ticks);
  }

  /**
   * Removes all holders of a key.
   * @returns those whose copy has not expired
   */
  #takeHolders(key: Key, now: Tick): Map<NodeId, Tick> {
    const holders = this.#holders.get(key);
    this.#holders.delete(key);
    return new Map([...(holders ?? [])].filter(([, until]) => until > now));
  }

  /**
   * Removes expired holders. The threshold doubles with the number of keys, so the cost for each added key is
   * constant.
   */
  #removeExpired(now: Tick): void {
    if (this.#holders.size < this.#nextSweepSize) return;
    for (const [key, holders] of this.#holders)
      if ([...holders.values()].every((until) => until <= now)) this.#holders.delete(key);
    this.#nextSweepSize = Math.max(MIN_SWEEP_SIZE, 2 * this.#holders.size);
  }

  #endOfLease(now: Tick): Tick {
    const { leaseTicks, leaseMarginTicks } = this.#settings;
    return (now + leaseTicks + leaseMarginTicks) as Tick;
  }
}
