import { NO_NODES, type NodeId, type RequestId } from '../../../base/model/ids.ts';
import { type Operation, type OperationResult, writtenValue } from '../../../base/model/operation.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import type { Tick, Ticks } from '../../../base/model/time.ts';
import type { TargetIncarnations } from '../core/incarnation.ts';
import type { Effects } from '../effect.ts';
import { recordDecision } from './client-reply.ts';
import type { ClientRequest } from './client-request.ts';
import type { KeyQuorum, ReplyState } from './key-quorum.ts';
import type { QuorumDecision, ReadReply } from './quorum.ts';

/** The reply of a replica to a read or write. */
export interface ReplicaReply extends ReadReply {
  readonly success: boolean;
  /** `absent`, `exists`: a precondition failed. `superseded`, `promised`: a newer record or ballot won. */
  readonly refusal?: 'absent' | 'exists' | 'superseded' | 'promised';
  /** The replica refused but has a newer record, so it may have applied a duplicate of this write earlier. */
  readonly mayHaveApplied?: boolean;
}

/**
 * The state of one quorum read or write in `Coordinator`: which replicas have replied, and how.
 *
 * A write goes through the stages asking → replied, and a read through asking → repairing → replied. An
 * operation that can no longer reach a quorum stays `refused` until the remaining replies show whether its
 * failure is definite.
 */
export class PendingOperation implements ClientRequest {
  readonly request: RequestId;
  readonly operation: Operation;
  readonly receivedAt: Tick;
  readonly deadline: Tick;
  extraTicks: Ticks;
  readonly keyQuorum: KeyQuorum;
  /**
   * The replica incarnations (boots) that all requests are addressed to. Only unknown incarnations are filled
   * in later, so that replies from before and after a replica's disk recovery are never combined.
   */
  targets: TargetIncarnations;
  /** The record to write. Undefined for reads, and during the read phase of a conditional write. */
  readonly record: StoredRecord | undefined;
  /** Whether this write was sent before, so that replicas may have applied an earlier attempt. */
  readonly isRetry: boolean;
  stage: 'asking' | 'repairing' | 'refused' | 'replied' = 'asking';
  /** The record that a read is about to return. */
  foundRecord: StoredRecord | undefined;
  /** The replicas known to store `foundRecord` durably. */
  readonly holders: NodeId[] = [];
  /** Replicas for which a hint was sent. */
  hintedReplicas = NO_NODES;
  /** The replicas that a read asks only if the others do not reply in time. */
  #spareReplicas = NO_NODES;
  /** The state of each replica's reply, in the order of `replicas`. */
  readonly #replyStates: ReplyState[];
  /** The replies in order of arrival, excluding successful write acknowledgements. */
  readonly #replies: ReplicaReply[] = [];

  constructor(
    fields: ClientRequest & Pick<PendingOperation, 'keyQuorum' | 'targets' | 'record' | 'isRetry'>,
  ) {
    this.request = fields.request;
    this.operation = fields.operation;
    this.receivedAt = fields.receivedAt;
    this.deadline = fields.deadline;
    this.extraTicks = fields.extraTicks;
    this.keyQuorum = fields.keyQuorum;
    this.targets = fields.targets;
    this.record = fields.record;
    this.isRetry = fields.isRetry;
    this.#replyStates = fields.keyQuorum.replicas.map(() => 'awaited');
  }

  get replicas(): readonly NodeId[] {
    return this.keyQuorum.replicas;
  }

  get replies(): readonly ReplicaReply[] {
    return this.#replies;
  }

  /** Returns whether a reply from this replica is still outstanding. */
  isAwaited(replica: NodeId): boolean {
    return this.#findAwaitedIndex(replica) !== -1;
  }

  /** The replicas whose replies are still outstanding. */
  get awaitedReplicas(): readonly NodeId[] {
    return this.#replicasIn('awaited');
  }

  /** Whether some replica has applied the write. */
  get isApplied(): boolean {
    return this.#replyStates.includes('success');
  }

  /** Whether every replica that was asked has replied or been removed. */
  get isComplete(): boolean {
    return this.#countReplicasIn('awaited') <= this.#spareReplicas.length;
  }

  holdInReserve(spare: readonly NodeId[]): void {
    this.#spareReplicas = spare;
  }

  /** The replicas that are not held in reserve. */
  get replicasToAsk(): readonly NodeId[] {
    const spare = this.#spareReplicas;
    return spare.length === 0 ? this.replicas : this.replicas.filter((replica) => !spare.includes(replica));
  }

  /** Returns the spare replicas and clears the reserve. */
  takeSpare(): readonly NodeId[] {
    const spare = this.#spareReplicas;
    this.#spareReplicas = NO_NODES;
    return spare;
  }

  /** Records a reply. Returns false for a duplicate, or a reply from a node that was not asked. */
  addReply(reply: ReplicaReply): boolean {
    const index = this.#findAwaitedIndex(reply.from);
    if (index === -1) return false;
    this.#replyStates[index] = reply.success ? 'success' : 'refusal';
    if (this.record === undefined || !reply.success) this.#replies.push(reply);
    return true;
  }

  /** Stops waiting for a replica. Returns false if no reply from it was outstanding. */
  markRemoved(replica: NodeId): boolean {
    const index = this.#findAwaitedIndex(replica);
    if (index === -1) return false;
    this.#replyStates[index] = 'removed';
    return true;
  }

  /** Returns whether the replies so far meet the quorum, rule it out, or leave it open. */
  checkQuorum(): QuorumDecision {
    return this.keyQuorum.decide(this.#replyStates);
  }

  /** Returns the result of an operation that did not reach its quorum. */
  failureResult(): OperationResult {
    if (this.operation.kind === 'read' || this.record === undefined)
      return { kind: 'failed', reason: this.isAbsent ? 'not-found' : 'unavailable' };
    const mayHaveApplied = this.#replies.some((reply) => reply.mayHaveApplied === true);
    if (this.isRetry || mayHaveApplied || this.isApplied) return { kind: 'unknown', reason: 'partial-write' };
    // A replica that did not reply may have applied the write, or may still do so.
    if (this.#replies.length < this.replicas.length) return { kind: 'unknown', reason: 'timeout' };
    // Every replica has refused, so the failure is definite.
    const refusal = this.#replies[0]?.refusal;
    if (refusal === 'absent') return { kind: 'failed', reason: 'not-found' };
    return { kind: 'failed', reason: refusal === 'exists' ? 'exists' : 'unavailable' };
  }

  /** For a read: whether a quorum has no value for the key. */
  get isAbsent(): boolean {
    return this.keyQuorum.isReachedBy(this.#replicasIn('refusal'));
  }

  /** Records the outcome of the operation in the trace. */
  noteDecision(outcome: OperationResult['kind'], effects: Effects): void {
    const { operation, request, foundRecord, replicas } = this;
    const isRead = operation.kind === 'read';
    const value = isRead ? (foundRecord?.value ?? null) : writtenValue(operation);
    const appliedCount = this.record === undefined ? 0 : this.#countReplicasIn('success');
    const version = (isRead ? foundRecord : this.record)?.version;
    const decided = { request, operation, replicas, copies: isRead ? undefined : appliedCount };
    recordDecision(decided, { success: outcome === 'ok', value, version }, effects);
  }

  #findAwaitedIndex(replica: NodeId): number {
    const index = this.replicas.indexOf(replica);
    return this.#replyStates[index] === 'awaited' ? index : -1;
  }

  #replicasIn(state: ReplyState): readonly NodeId[] {
    return this.replicas.filter((_, index) => this.#replyStates[index] === state);
  }

  #countReplicasIn(state: ReplyState): number {
    let count = 0;
    for (const replyState of this.#replyStates) if (replyState === state) count += 1;
    return count;
  }
}
