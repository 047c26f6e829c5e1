import type { Key, NodeId, RequestId } from '../../../base/model/ids.ts';
import type { Operation } from '../../../base/model/operation.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import type { Tick, Ticks } from '../../../base/model/time.ts';
import type { KeyQuorum } from '../core/ring/key-quorum.ts';
import type { BorrowReply } from '../message.ts';
import { QuorumPoll } from '../watch/quorum-poll.ts';
import { UNSTATED_LEASE } from './cache-settings.ts';

/** The outcome of a successful `CacheQuery`. `record` is undefined if the quorum has no record of the key. */
export interface QueryResult {
  readonly record: StoredRecord | undefined;
  /** True if a quorum has promised to report the next change, and no change has been reported yet. */
  readonly mayBeCached: boolean;
}

/**
 * Tracks one request from a `Cache` to the replicas of a key. It succeeds if a quorum returns the same
 * version. Otherwise the cache falls back to a normal read, which can repair the replicas.
 */
export class CacheQuery {
  /** The client's request ID, or a negative number for a prefetch. */
  readonly request: RequestId;
  readonly key: Key;
  readonly requestedAt: Tick;
  readonly keyQuorum: KeyQuorum;
  /** The client read that is waiting for the result, or undefined for a prefetch. */
  readonly operation: Operation | undefined;
  /** The record that is already cached. Replicas with the same version do not send it again. */
  readonly cachedRecord: StoredRecord | undefined;
  /** Set by `Cache` if the key changes meanwhile. The result may then answer the read, but is not cached. */
  isOutdated = false;
  /** The length of the shortest lease that a replica has granted. */
  grantedTicks = Number.POSITIVE_INFINITY as Ticks;
  /** Counts all replies, to find a version that a quorum agrees on. */
  readonly #recordPoll: QuorumPoll;
  /** Counts only the replies that promise to report the next change. */
  readonly #notifyPoll: QuorumPoll;

  constructor(
    options: Pick<CacheQuery, 'request' | 'key' | 'requestedAt' | 'keyQuorum' | 'operation' | 'cachedRecord'>,
  ) {
    this.request = options.request;
    this.key = options.key;
    this.requestedAt = options.requestedAt;
    this.keyQuorum = options.keyQuorum;
    this.operation = options.operation;
    this.cachedRecord = options.cachedRecord;
    this.#recordPoll = new QuorumPoll([options.key], () => options.keyQuorum);
    this.#notifyPoll = new QuorumPoll([options.key], () => options.keyQuorum);
  }

  get isPrefetch(): boolean {
    return this.operation === undefined;
  }

  /** Counts a replica's reply. Returns the result if the reply completes a quorum. */
  addReply(from: NodeId, message: BorrowReply): QueryResult | undefined {
    const record = message.isUnchanged === true ? this.cachedRecord : message.record;
    const records = record === undefined ? [] : [record];
    const absentKeys = record === undefined ? [this.key] : [];
    const willNotify = message.kind === 'leased' || message.willNotify;
    const { leaseTicks } = message.kind === 'leased' ? message : UNSTATED_LEASE;
    if (willNotify && leaseTicks < this.grantedTicks) this.grantedTicks = leaseTicks;
    // A poll returns the keys on which a quorum now agrees: here this one key, or none.
    const willQuorumNotify = willNotify && this.#notifyPoll.addReply(from, records, absentKeys).length > 0;
    const [confirmed] = this.#recordPoll.addReply(from, records, absentKeys);
    return confirmed === undefined
      ? undefined
      : { record: confirmed.record, mayBeCached: willQuorumNotify && !this.isOutdated };
  }

  /** Returns whether no more replies are expected. Suspected replicas are not awaited. */
  hasAllReplies(isSuspected: (replica: NodeId) => boolean): boolean {
    return this.#recordPoll.hasAllReplies(isSuspected);
  }
}
