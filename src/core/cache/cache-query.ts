import type { Key, NodeId, RequestId } from '../ids.ts';
import type { Message } from '../message.ts';
import type { Operation } from '../operation.ts';
import type { StoredRecord } from '../record.ts';
import type { KeyQuorum } from '../replication/key-quorum.ts';
import type { Tick } from '../time.ts';
import { QuorumPoll } from '../watch/quorum-poll.ts';

/** The record of a key that a quorum of replicas holds; undefined if it holds none. */
export interface QueryResult {
  readonly record: StoredRecord | undefined;
  /**
   * Whether the copy may be cached: a quorum has promised to report the next change, and no change was reported
   * since.
   */
  readonly mayBeCached: boolean;
}

/**
 * Asks the replicas of a key for a copy. The query succeeds if a whole quorum holds the same version; otherwise
 * a normal read is needed, which can repair the replicas.
 */
export class CacheQuery {
  /** The number of the client's request, or a negative number for a prefetch. */
  readonly number: RequestId;
  readonly key: Key;
  readonly requestedAt: Tick;
  readonly quorumOfKey: KeyQuorum;
  /** The client's read that waits for the result; undefined for a prefetch. */
  readonly operation: Operation | undefined;
  /** The copy that the cache has already. Replicas that hold the same version need not send it again. */
  readonly cachedRecord: StoredRecord | undefined;
  /** A newer version is on its way: the result may answer the waiting read, but is not kept. */
  isOutdated = false;
  /** Counts all replies: has a quorum the same version? */
  readonly #recordPoll: QuorumPoll;
  /** Counts only replies that promise to report the next change: has a quorum promised that? */
  readonly #leasePoll: QuorumPoll;

  constructor(
    options: Pick<
      CacheQuery,
      'number' | 'key' | 'requestedAt' | 'quorumOfKey' | 'operation' | 'cachedRecord'
    >,
  ) {
    this.number = options.number;
    this.key = options.key;
    this.requestedAt = options.requestedAt;
    this.quorumOfKey = options.quorumOfKey;
    this.operation = options.operation;
    this.cachedRecord = options.cachedRecord;
    this.#recordPoll = new QuorumPoll(0, [options.key], () => options.quorumOfKey);
    this.#leasePoll = new QuorumPoll(0, [options.key], () => options.quorumOfKey);
  }

  /** @returns the result, if this reply completes it */
  addReply(from: NodeId, message: Extract<Message, { kind: 'lent' }>): QueryResult | undefined {
    const record = message.isUnchanged === true ? this.cachedRecord : message.record;
    const [records, absentKeys] = record === undefined ? [[], [this.key]] : [[record], []];
    const isReported = message.willNotify && this.#leasePoll.addReply(from, records, absentKeys).length > 0;
    const [found] = this.#recordPoll.addReply(from, records, absentKeys);
    return found === undefined
      ? undefined
      : { record: found.record, mayBeCached: isReported && !this.isOutdated };
  }

  /** Whether all replicas have replied, except suspected ones. */
  isOver(isSuspected: (replica: NodeId) => boolean): boolean {
    return this.#recordPoll.isOver(isSuspected);
  }
}
