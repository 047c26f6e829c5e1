import type { Key, NodeId } from '../../../base/model/ids.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import { compareVersion } from '../../../base/model/version.ts';
import type { KeyQuorum } from '../replication/key-quorum.ts';

interface KeyPoll {
  readonly keyQuorum: KeyQuorum;
  /** The record from each replica that has replied, or undefined if the replica has none. */
  readonly replies: Map<NodeId, StoredRecord | undefined>;
}

/** A key's record on which a quorum agrees. `record` is undefined if the quorum has none. */
export interface ConfirmedRecord {
  readonly key: Key;
  readonly record: StoredRecord | undefined;
}

/**
 * Tallies the replicas' durable records for a set of keys, until a quorum agrees on each. Used by watches and
 * caches. A version that a quorum stores is confirmed: no later quorum can return an older one, because
 * quorums overlap and replicas never go back.
 */
export class QuorumPoll {
  readonly #openPolls: Map<Key, KeyPoll>;

  constructor(keys: Iterable<Key>, getQuorum: (key: Key) => KeyQuorum) {
    this.#openPolls = new Map(
      Array.from(keys, (key) => [key, { keyQuorum: getQuorum(key), replies: new Map() }]),
    );
  }

  /** The keys that have no confirmed version yet. */
  get unconfirmedKeys(): Iterable<Key> {
    return this.#openPolls.keys();
  }

  /** Returns whether all replies for the unconfirmed keys are in. Suspected replicas are not awaited. */
  hasAllReplies(isSuspected: (replica: NodeId) => boolean): boolean {
    for (const { keyQuorum, replies } of this.#openPolls.values())
      if (keyQuorum.replicas.some((replica) => !replies.has(replica) && !isSuspected(replica))) return false;
    return true;
  }

  /** Returns the keys to request from each replica. */
  requests(): ReadonlyMap<NodeId, readonly Key[]> {
    const requests = new Map<NodeId, Key[]>();
    for (const [key, { keyQuorum }] of this.#openPolls)
      for (const replica of keyQuorum.replicas)
        requests.set(replica, [...(requests.get(replica) ?? []), key]);
    return requests;
  }

  /**
   * Counts a replica's reply, and returns the records that it confirms.
   * @param absentKeys the keys for which the replica has no record. A key in neither list is not counted.
   */
  addReply(
    from: NodeId,
    records: readonly StoredRecord[],
    absentKeys: readonly Key[],
  ): readonly ConfirmedRecord[] {
    const reportedRecords: readonly ConfirmedRecord[] = [
      ...records.map((record) => ({ key: record.key, record })),
      ...absentKeys.map((key) => ({ key, record: undefined })),
    ];
    const confirmedRecords: ConfirmedRecord[] = [];
    for (const { key, record } of reportedRecords) {
      const poll = this.#openPolls.get(key);
      if (poll === undefined) continue;
      poll.replies.set(from, record);
      const agreeingReplicas = [...poll.replies]
        .filter(([, otherRecord]) => haveSameVersion(otherRecord, record))
        .map(([node]) => node);
      if (!poll.keyQuorum.isReachedBy(agreeingReplicas)) continue;
      this.#openPolls.delete(key);
      confirmedRecords.push({ key, record });
    }
    return confirmedRecords;
  }
}

function haveSameVersion(a: StoredRecord | undefined, b: StoredRecord | undefined): boolean {
  return a === undefined || b === undefined ? a === b : compareVersion(a.version, b.version) === 0;
}
