import type { Key, NodeId } from '../../../base/model/ids.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import { compareVersion, type Version } from '../../../base/model/version.ts';
import type { KeyQuorum } from '../core/ring/key-quorum.ts';

interface KeyPoll {
  readonly keyQuorum: KeyQuorum;
  /** The version from each replica that has replied, or undefined if the replica has none. No value is kept. */
  readonly replies: Map<NodeId, Version | undefined>;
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

  /** Returns whether all replies for the unconfirmed keys are in. Suspected replicas are not awaited. */
  hasAllReplies(isSuspected: (replica: NodeId) => boolean): boolean {
    for (const { keyQuorum, replies } of this.#openPolls.values())
      if (keyQuorum.replicas.some((replica) => !replies.has(replica) && !isSuspected(replica))) return false;
    return true;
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
      poll.replies.set(from, record?.version);
      const agreeingReplicas = [...poll.replies]
        .filter(([, version]) => isSameVersion(version, record?.version))
        .map(([node]) => node);
      if (!poll.keyQuorum.isReachedBy(agreeingReplicas)) continue;
      this.#openPolls.delete(key);
      confirmedRecords.push({ key, record });
    }
    return confirmedRecords;
  }
}

function isSameVersion(a: Version | undefined, b: Version | undefined): boolean {
  return a === undefined || b === undefined ? a === b : compareVersion(a, b) === 0;
}
