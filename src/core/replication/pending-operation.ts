import type { Effects } from '../effect.ts';
import type { NodeId, RequestId } from '../ids.ts';
import { NO_NODES } from '../ids.ts';
import type { Operation, OperationResult } from '../operation.ts';
import { writtenValue } from '../operation.ts';
import type { StoredRecord } from '../record.ts';
import type { Tick } from '../time.ts';
import { recordDecision } from './client-reply.ts';
import type { ClientRequest } from './client-request.ts';
import type { KeyQuorum, ReplyState } from './key-quorum.ts';
import type { QuorumDecision, ReadReply } from './quorum.ts';
import type { TargetIncarnations } from './target-incarnations.ts';

/** The reply of a replica to a read or write. */
export interface ReplicaReply extends ReadReply {
  readonly success: boolean;
  readonly refusal?: 'absent' | 'exists' | 'superseded' | 'promised';
  /** The replica refused, but holds a newer record: it may have applied another copy of the message before. */
  readonly mayHaveApplied?: boolean;
}

/**
 * One operation of a client at its coordinator. The stages of a write are asking → replied. Those of a read are asking
 * → repairing → replied, or asking → replied if no replica is stale. An operation that can no longer succeed is
 * `refused` until the client gets its reply.
 */
export class PendingOperation implements ClientRequest {
  readonly request: RequestId;
  readonly operation: Operation;
  readonly receivedAt: Tick;
  readonly deadline: Tick;
  readonly quorumOfKey: KeyQuorum;
  /**
   * The targets of all requests of the operation. Only replicas whose incarnation was unknown are added when they
   * report it. Replies of an earlier incarnation must not be combined with replies sent after its node has
   * relearned.
   */
  targets: TargetIncarnations;
  /**
   * The record to write; undefined for reads, and for writes that are still reading. A repeated write has a
   * newer version.
   */
  readonly record: StoredRecord | undefined;
  /** Whether replicas may hold an earlier version of the same write. */
  readonly repeated: boolean;
  stage: 'asking' | 'repairing' | 'refused' | 'replied' = 'asking';
  /** The record that a read is about to return. */
  found: StoredRecord | undefined;
  /** Replicas known to hold `found`, durably. */
  readonly holders: NodeId[] = [];
  /** Replicas for which a hint was sent. */
  hinted = NO_NODES;
  /** Replicas that a read asks only if the others do not reply in time. */
  #spare = NO_NODES;
  /** The state of each replica's reply, in the order of `replicas`. */
  readonly #replyStates: ReplyState[];
  /** The replies in order of arrival, without replies that only confirm a write. */
  readonly #replies: ReplicaReply[] = [];

  constructor(
    request: ClientRequest & Pick<PendingOperation, 'quorumOfKey' | 'targets' | 'record' | 'repeated'>,
  ) {
    this.request = request.request;
    this.operation = request.operation;
    this.receivedAt = request.receivedAt;
    this.deadline = request.deadline;
    this.quorumOfKey = request.quorumOfKey;
    this.targets = request.targets;
    this.record = request.record;
    this.repeated = request.repeated;
    this.#replyStates = request.quorumOfKey.replicas.map(() => 'silent');
  }

  get replicas(): readonly NodeId[] {
    return this.quorumOfKey.replicas;
  }

  get replies(): readonly ReplicaReply[] {
    return this.#replies;
  }

  /** Whether the replica may still reply. */
  isSilent(replica: NodeId): boolean {
    return this.#findSilentIndex(replica) !== -1;
  }

  /** The replicas that may still reply. */
  get silent(): readonly NodeId[] {
    return this.#replicasIn('silent');
  }

  /** Whether some replica has applied the write. */
  get isApplied(): boolean {
    return this.#replyStates.includes('success');
  }

  /** How many replicas are known to hold the write. */
  get copies(): number {
    return this.record === undefined ? 0 : this.#countReplicasIn('success');
  }

  /** Whether every replica that was asked has replied or never will. */
  get isComplete(): boolean {
    return this.#countReplicasIn('silent') <= this.#spare.length;
  }

  /**
   * Sets the replicas that are asked later, if at all.
   * @returns the others, which are asked now
   */
  setSpare(spare: readonly NodeId[]): readonly NodeId[] {
    this.#spare = spare;
    return spare.length === 0 ? this.replicas : this.replicas.filter((replica) => !spare.includes(replica));
  }

  /** Returns the spare replicas, which are to be asked now. */
  takeSpare(): readonly NodeId[] {
    const spare = this.#spare;
    this.#spare = NO_NODES;
    return spare;
  }

  /** @returns false for a repeated reply, or one from a node that was not asked */
  addReply(reply: ReplicaReply): boolean {
    const index = this.#findSilentIndex(reply.from);
    if (index === -1) return false;
    this.#replyStates[index] = reply.success ? 'success' : 'refusal';
    if (this.record === undefined || !reply.success) this.#replies.push(reply);
    return true;
  }

  /** @returns false if no reply was expected from that node */
  markRemoved(replica: NodeId): boolean {
    const index = this.#findSilentIndex(replica);
    if (index === -1) return false;
    this.#replyStates[index] = 'removed';
    return true;
  }

  decide(): QuorumDecision {
    return this.quorumOfKey.decide(this.#replyStates);
  }

  /** The result of an operation that did not reach its quorum. */
  failureResult(): OperationResult {
    if (this.operation.kind === 'read' || this.record === undefined) {
      // A key is only reported as not found if a quorum has no value of it.
      const absent = this.quorumOfKey.isReachedBy(this.#replicasIn('refusal'));
      return { kind: 'failed', reason: absent ? 'not-found' : 'unavailable' };
    }
    const mayHaveApplied = this.#replies.some((reply) => reply.mayHaveApplied === true);
    if (this.repeated || mayHaveApplied || this.isApplied)
      return { kind: 'unknown', reason: 'partial-write' };
    // A replica that did not reply may have applied the write, or may still do so.
    if (this.#replies.length < this.replicas.length) return { kind: 'unknown', reason: 'timeout' };
    const refusal = this.#replies[0]?.refusal;
    const reason = refusal === 'absent' ? 'not-found' : refusal === 'exists' ? 'exists' : 'unavailable';
    return { kind: 'failed', reason };
  }

  /** Records in the trace how the operation was decided. */
  recordDecision(success: boolean, effects: Effects): void {
    const { operation, request, found, replicas } = this;
    const isRead = operation.kind === 'read';
    const value = isRead ? (found?.value ?? null) : writtenValue(operation);
    const copies = isRead ? undefined : this.copies;
    const version = (isRead ? found : this.record)?.version;
    recordDecision({ request, operation, replicas, copies }, { success, value, version }, effects);
  }

  #findSilentIndex(replica: NodeId): number {
    const index = this.replicas.indexOf(replica);
    return this.#replyStates[index] === 'silent' ? index : -1;
  }

  #replicasIn(state: ReplyState): readonly NodeId[] {
    return this.replicas.filter((_, place) => this.#replyStates[place] === state);
  }

  #countReplicasIn(state: ReplyState): number {
    let count = 0;
    for (const replyState of this.#replyStates) if (replyState === state) count += 1;
    return count;
  }
}
