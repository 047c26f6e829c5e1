import { ChurnMap } from '../../lib/churn-map.ts';
import type { Effects } from '../effect.ts';
import type { NodeId, RequestId } from '../ids.ts';
import { NO_NODES } from '../ids.ts';
import type { Message } from '../message.ts';
import type { Operation, OperationResult } from '../operation.ts';
import { UNAVAILABLE, writtenValue } from '../operation.ts';
import type { StoredRecord } from '../record.ts';
import { createRecord, isNewer } from '../record.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import type { Tick, Ticks } from '../time.ts';
import { timer } from '../timer.ts';
import { toReadResult } from './client-reply.ts';
import type { ClientRequest } from './client-request.ts';
import { HintSender } from './hint-sender.ts';
import type { KeyQuorum } from './key-quorum.ts';
import { findQuorum } from './key-quorum.ts';
import { chooseQuorumSize } from './level.ts';
import type { ReplicaReply } from './pending-operation.ts';
import { PendingOperation } from './pending-operation.ts';
import { SpareReplicas } from './read-order.ts';
import { beginReadRepair, planReadRepair, repairLateReplica } from './read-repair.ts';
import { addTargetIncarnation, targetIncarnations } from './target-incarnations.ts';
import type { VersionClock } from './version-clock.ts';
import { isOutdated, isOvertaken, toWriteReply } from './write-reply.ts';

/**
 * The coordinator for the levels `one` and `quorum`: sends operations to the replicas, counts their replies,
 * and replies to the client.
 */
export class Coordinator {
  readonly #settings: Settings;
  readonly #view: RingView;
  readonly #clock: VersionClock;
  readonly #hintSender: HintSender;
  /** Undefined if reads ask all replicas at once. */
  readonly #spareReplicas: SpareReplicas | undefined;
  readonly #pending = new ChurnMap<RequestId, PendingOperation>();

  constructor(settings: Settings, view: RingView, clock: VersionClock) {
    this.#settings = settings;
    this.#view = view;
    this.#clock = clock;
    this.#hintSender = new HintSender(settings, view);
    this.#spareReplicas = settings.readAsksAll ? undefined : new SpareReplicas(view);
  }

  request(clientRequest: ClientRequest, now: Tick, effects: Effects): void {
    const { request, operation } = clientRequest;
    const quorumOfKey = this.#findQuorum(operation);
    const pending = this.#readsBeforeWrite(operation)
      ? this.#createPending(clientRequest, quorumOfKey)
      : this.#createWrite(clientRequest, quorumOfKey, false, now);
    if (quorumOfKey.isImpossible) {
      pending.recordDecision(false, effects);
      return effects.reply(request, UNAVAILABLE);
    }
    const spare =
      (operation.kind === 'read' ? this.#spareReplicas?.choose(quorumOfKey) : undefined) ?? NO_NODES;
    effects.setTimer(
      timer('operation', request),
      spare.length > 0 ? this.#settings.nextReplicaTicks : getTimeout(clientRequest),
    );
    this.#sendRequests(pending, effects, pending.setSpare(spare));
  }

  /** A replica replies to a write. */
  replicated(
    from: NodeId,
    message: Extract<Message, { kind: 'replicated' }>,
    now: Tick,
    effects: Effects,
  ): void {
    const pending = this.#pending.get(message.request);
    if (pending?.record === undefined || isOutdated(message, pending.record)) return;
    const isJudgedByReplicas = pending.operation.kind !== 'put' && !this.#readsBeforeWrite(pending.operation);
    if (isOvertaken(message) && !isJudgedByReplicas && pending.stage === 'asking') {
      // Another write has a higher version, so this one is sent again with a version above that.
      this.#sendRequests(this.#createWrite(pending, pending.quorumOfKey, true, now), effects);
      return;
    }
    if (pending.addReply(toWriteReply(from, message, pending.record))) this.#advance(pending, effects);
  }

  /**
   * A replica whose incarnation was unknown could not apply the write. It is asked again, now by its
   * incarnation.
   */
  unheard(from: NodeId, message: Extract<Message, { kind: 'unheard' }>, effects: Effects): void {
    const pending = this.#pending.get(message.request);
    if (pending?.record === undefined || !addTargetIncarnation(pending, from, message.incarnation)) return;
    const repeated = this.#createRequest(pending);
    // All silent replicas get it again: those that have helped this replica to recover from a damaged disk ignore
    // requests that do not name its new incarnation.
    for (const replica of pending.silent) effects.send(replica, repeated);
  }

  /** A replica replies to a read, or to the read before a conditional write. */
  fetched(from: NodeId, message: Extract<Message, { kind: 'fetched' }>, now: Tick, effects: Effects): void {
    const { record } = message;
    const pending = this.#pending.get(message.request);
    // The read before a write is already decided without this reply.
    if (pending === undefined || pending.record !== undefined) return;
    const success = this.#settings.readCountsAnswers || isLive(record);
    const reply: ReplicaReply = success
      ? { from, record, success }
      : { from, record, success, refusal: 'absent' };
    if (!pending.addReply(reply)) return;
    repairLateReplica(pending, reply, effects);
    const isReadBeforeWrite = pending.operation.kind !== 'read' && pending.stage === 'asking';
    if (!isReadBeforeWrite || pending.decide() !== 'met') this.#advance(pending, effects);
    else this.#decideWrite(pending, now, effects);
  }

  /** A replica confirms that it holds the record of a read repair. */
  stored(from: NodeId, request: RequestId, effects: Effects): void {
    const pending = this.#pending.get(request);
    if (pending === undefined || pending.holders.includes(from)) return;
    pending.holders.push(from);
    this.#advance(pending, effects);
  }

  /** Another node holds a durable hint of a sloppy write for `owner`. */
  hinted(request: RequestId, owner: NodeId, effects: Effects): void {
    const pending = this.#pending.get(request);
    if (pending?.addReply({ from: owner, record: undefined, success: true }) === true)
      this.#advance(pending, effects);
  }

  /** Whether a replica holds a newer record than the one that a read is about to return. */
  isOutdatedBy({ request, record }: Extract<Message, { kind: 'fetched' }>): boolean {
    const pending = this.#pending.get(request);
    return pending?.stage === 'repairing' && record !== undefined && isNewer(record, pending.found);
  }

  /**
   * Removes a read that continues as a consensus operation.
   * @returns undefined if the client has its reply already
   */
  release(request: RequestId, effects: Effects): ClientRequest | undefined {
    const pending = this.#pending.get(request);
    if (pending?.stage !== 'repairing') return undefined;
    this.#end(request, effects);
    return pending;
  }

  /** The ring has changed, so open requests are sent to the present replicas. */
  ringChanged(effects: Effects): void {
    for (const pending of [...this.#pending.values()]) {
      const { request, operation, record, stage } = pending;
      if (stage === 'asking' || stage === 'repairing') {
        const quorumOfKey = this.#findQuorum(operation);
        this.#sendRequests(this.#createPending(pending, quorumOfKey, record, record !== undefined), effects);
      } else {
        // The operation has succeeded or cannot succeed any more, so the remaining replies are not needed.
        if (stage === 'refused') effects.reply(request, pending.failureResult());
        this.#end(request, effects);
      }
    }
  }

  /** A removed member will not reply any more. */
  memberRemoved(member: NodeId, effects: Effects): void {
    for (const pending of [...this.#pending.values()]) {
      if (pending.markRemoved(member)) this.#advance(pending, effects);
    }
  }

  /** The timer of an operation has elapsed: spare replicas are asked, or the operation ends at its deadline. */
  expire(request: RequestId, effects: Effects): void {
    const pending = this.#pending.get(request);
    if (pending === undefined) return;
    if (this.#askSpareReplicas(pending, effects)) {
      const remainingTicks = getTimeout(pending) - this.#settings.nextReplicaTicks;
      effects.setTimer(timer('operation', request), remainingTicks as Ticks);
      return;
    }
    if (pending.isApplied) this.#hintSender.sendHints(pending, pending.silent, effects);
    if (pending.stage === 'asking' || pending.stage === 'repairing') pending.recordDecision(false, effects);
    if (pending.stage !== 'replied') effects.reply(request, pending.failureResult());
    this.#pending.delete(request);
  }

  // Sending requests to replicas.

  #findQuorum(operation: Operation): KeyQuorum {
    return findQuorum(this.#view, operation.key, chooseQuorumSize(operation, this.#settings));
  }

  #createWrite(
    clientRequest: ClientRequest,
    quorumOfKey: KeyQuorum,
    repeated: boolean,
    now: Tick,
  ): PendingOperation {
    const { operation } = clientRequest;
    const record =
      operation.kind === 'read' ? undefined : createRecord(operation, this.#clock.next(now), now);
    return this.#createPending(clientRequest, quorumOfKey, record, repeated);
  }

  #createPending(
    { request, operation, receivedAt, deadline }: ClientRequest,
    quorumOfKey: KeyQuorum,
    record?: StoredRecord,
    repeated = false,
  ): PendingOperation {
    return new PendingOperation({
      request,
      operation,
      receivedAt,
      deadline,
      quorumOfKey,
      targets: targetIncarnations(quorumOfKey.replicas, this.#view, this.#settings),
      record,
      repeated,
    });
  }

  /** Whether the operation first reads from a quorum whether the key exists. */
  #readsBeforeWrite({ kind }: Operation): boolean {
    return this.#settings.judgeByQuorum && kind !== 'read' && kind !== 'put';
  }

  /** @returns false if there is no other replica to ask */
  #askSpareReplicas(pending: PendingOperation, effects: Effects): boolean {
    const spare = pending.takeSpare();
    if (spare.length > 0) this.#sendRequests(pending, effects, spare);
    return spare.length > 0;
  }

  #sendRequests(
    pending: PendingOperation,
    effects: Effects,
    receivers: readonly NodeId[] = pending.replicas,
  ): void {
    this.#pending.set(pending.request, pending);
    const message = this.#createRequest(pending);
    for (const replica of receivers) effects.send(replica, message);
    if (this.#hintSender.isSloppy(pending))
      this.#hintSender.sendHints(pending, this.#hintSender.findAbsentReplicas(pending), effects);
  }

  #createRequest({ request, operation, replicas, record, targets }: PendingOperation): Message {
    const { incarnations } = targets;
    if (operation.kind === 'read' || operation.kind === 'cas' || record === undefined)
      return { kind: 'fetch', request, key: operation.key, incarnations };
    const verb = this.#readsBeforeWrite(operation) ? 'put' : operation.kind;
    return { kind: 'replicate', request, verb, record, replicas, incarnations };
  }

  // Deciding by their replies.

  /** A quorum has reported whether the key exists: the write is sent, or fails and certainly did not happen. */
  #decideWrite(read: PendingOperation, now: Tick, effects: Effects): void {
    const { request, operation, quorumOfKey } = read;
    const { newest, stale } = planReadRepair(read.replies, () => true, read.receivedAt);
    const exists = isLive(newest);
    if ((operation.kind === 'create') !== exists) {
      this.#sendRequests(this.#createWrite(read, quorumOfKey, false, now), effects);
      return;
    }
    // Once a client is told that a value has expired, no later read may return it.
    if (newest?.version.expired === true && stale.length > 0) {
      beginReadRepair(read, newest, stale, effects);
      return this.#advance(read, effects);
    }
    this.#end(request, effects);
    read.recordDecision(false, effects);
    effects.reply(request, { kind: 'failed', reason: exists ? 'exists' : 'not-found' });
  }

  /**
   * Continues an operation after each reply, confirmation or removed member: replies to the client, or ends the
   * operation.
   */
  #advance(pending: PendingOperation, effects: Effects): void {
    if (pending.stage === 'asking') {
      const decision = pending.decide();
      if (decision === 'met') this.#succeed(pending, effects);
      if (decision === 'impossible') {
        pending.stage = 'refused';
        pending.recordDecision(false, effects);
      }
    }
    if (pending.stage === 'repairing' && pending.quorumOfKey.isReachedBy(pending.holders))
      this.#reply(pending, effects);
    if (!pending.isComplete || pending.stage === 'repairing') return;
    if (pending.stage === 'asking' && this.#askSpareReplicas(pending, effects)) return;
    if (pending.stage === 'refused') effects.reply(pending.request, pending.failureResult());
    this.#end(pending.request, effects);
  }

  #end(request: RequestId, effects: Effects): void {
    this.#pending.delete(request);
    effects.cancelTimer(timer('operation', request));
  }

  #succeed(pending: PendingOperation, effects: Effects): void {
    if (pending.operation.kind !== 'read') {
      this.#reply(pending, effects);
      this.#hintSender.sendHints(pending, this.#hintSender.findAbsentReplicas(pending), effects);
      return;
    }
    const isCounted = this.#settings.readCountsAnswers ? () => true : isLive;
    const { newest, stale } = planReadRepair(pending.replies, isCounted, pending.receivedAt);
    if (newest !== undefined && this.#settings.readWriteBack)
      return beginReadRepair(pending, newest, stale, effects);
    pending.found = newest;
    this.#reply(pending, effects);
  }

  #reply(pending: PendingOperation, effects: Effects): void {
    pending.stage = 'replied';
    const { operation, record, found, request } = pending;
    // Without a record it is a read, or a conditional write that found its key expired: that fails with `not-found`.
    const result: OperationResult =
      record === undefined ? toReadResult(found) : { kind: 'ok', value: writtenValue(operation) };
    pending.recordDecision(result.kind === 'ok', effects);
    effects.reply(request, result);
  }
}

function isLive(record: StoredRecord | undefined): boolean {
  return record !== undefined && record.value !== null;
}

function getTimeout({ receivedAt, deadline }: Pick<ClientRequest, 'receivedAt' | 'deadline'>): Ticks {
  return (deadline - receivedAt) as Ticks;
}
