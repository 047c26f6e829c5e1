import { ChurnMap } from '../../lib/churn-map.ts';
import type { Effects } from '../effect.ts';
import type { NodeId, RequestId } from '../ids.ts';
import type { Message } from '../message.ts';
import type { Operation, OperationResult } from '../operation.ts';
import { UNAVAILABLE, writtenValue } from '../operation.ts';
import type { StoredRecord } from '../record.ts';
import { createRecord, isNewer } from '../record.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import type { Tick, Ticks } from '../time.ts';
import { timer } from '../timer.ts';
import { compareVersion } from '../version.ts';
import { replyToClient, toReadResult } from './client-reply.ts';
import type { ClientRequest } from './client-request.ts';
import { findNewestRecord } from './consensus-proposal.ts';
import type { KeyQuorum } from './key-quorum.ts';
import { findQuorum } from './key-quorum.ts';
import type { ReadReply } from './quorum.ts';
import type { TargetIncarnations } from './target-incarnations.ts';
import { addTargetIncarnation, targetIncarnations } from './target-incarnations.ts';
import type { VersionClock } from './version-clock.ts';

/**
 * A read or a put, in the stages querying → storing → done. A read is done after the query if a majority has the same
 * record.
 */
interface PendingRequest extends ClientRequest {
  quorumOfKey: KeyQuorum;
  /** The targets of both rounds. Only replicas whose incarnation was unknown are added when they report it. */
  targets: TargetIncarnations;
  /** Whether replicas of an earlier epoch may have stored the record of a put. */
  mayBeStoredInOldEpoch: boolean;
  stage: 'querying' | 'storing';
  /** The record that a majority must store before the reply: a new one, or the one that a read has found. */
  record: StoredRecord | undefined;
  readonly replies: ReadReply[];
  /** Replicas that hold `record`, and those that have refused it because of a promise. */
  readonly holders: NodeId[];
  readonly refused: NodeId[];
}

/**
 * Reads and puts of level `linearizable`: each key is a multi-writer atomic register (ABD), without consensus. A put
 * asks a majority for the newest version and stores the next one at a majority. A read asks a majority for the newest
 * record and makes sure that a majority holds it.
 *
 * A key for which any ballot was ever promised is a consensus register, and its operations continue there.
 * Sources: Attiya, Bar-Noy, Dolev, JACM 1995; Lynch and Shvartsman, FTCS 1997.
 */
export class AtomicRegister {
  readonly #settings: Settings;
  readonly #view: RingView;
  readonly #clock: VersionClock;
  /** Continues an operation in the consensus register. Only for operations that no replica has stored. */
  readonly #continueInConsensus: (clientRequest: ClientRequest, now: Tick, effects: Effects) => void;
  readonly #pending = new ChurnMap<RequestId, PendingRequest>();

  constructor(
    settings: Settings,
    view: RingView,
    clock: VersionClock,
    continueInConsensus: (clientRequest: ClientRequest, now: Tick, effects: Effects) => void,
  ) {
    this.#settings = settings;
    this.#view = view;
    this.#clock = clock;
    this.#continueInConsensus = continueInConsensus;
  }

  request(clientRequest: ClientRequest, effects: Effects): void {
    const { request, operation, receivedAt, deadline } = clientRequest;
    const quorumOfKey = this.#findQuorum(operation);
    const targets = targetIncarnations(quorumOfKey.replicas, this.#view, this.#settings);
    const pending: PendingRequest = {
      request,
      operation,
      receivedAt,
      deadline,
      quorumOfKey,
      targets,
      mayBeStoredInOldEpoch: false,
      stage: 'querying',
      record: undefined,
      replies: [],
      holders: [],
      refused: [],
    };
    if (quorumOfKey.isImpossible) {
      return this.#reply(pending, UNAVAILABLE, effects);
    }
    this.#pending.set(request, pending);
    effects.setTimer(timer('operation', request), (deadline - receivedAt) as Ticks);
    this.#query(pending, effects);
  }

  /**
   * The ring has changed, so the present replicas are asked again. A put that has its version keeps it, because
   * the new replicas know all promises.
   */
  ringChanged(effects: Effects): void {
    for (const pending of this.#pending.values()) {
      const { operation, record, replies, holders, refused } = pending;
      pending.quorumOfKey = this.#findQuorum(operation);
      pending.targets = targetIncarnations(pending.quorumOfKey.replicas, this.#view, this.#settings);
      for (const list of [replies, holders, refused]) list.length = 0;
      if (operation.kind !== 'read' && record !== undefined) {
        pending.mayBeStoredInOldEpoch = true;
        this.#store(pending, record, effects);
      } else {
        pending.stage = 'querying';
        pending.record = undefined;
        this.#query(pending, effects);
      }
    }
  }

  #findQuorum({ key }: Operation): KeyQuorum {
    return findQuorum(this.#view, key, 'majority');
  }

  #query({ request, operation, quorumOfKey, targets }: PendingRequest, effects: Effects): void {
    const message: Message = {
      kind: 'fetch',
      request,
      key: operation.key,
      incarnations: targets.incarnations,
    };
    for (const replica of quorumOfKey.replicas) effects.send(replica, message);
  }

  /** A replica replies to the query. */
  fetched(from: NodeId, message: Extract<Message, { kind: 'fetched' }>, now: Tick, effects: Effects): void {
    const { request, record, promised } = message;
    const pending = this.#pending.get(request);
    if (pending === undefined || pending.replies.some((reply) => reply.from === from)) return;
    if (pending.stage === 'storing') return this.#addLateReply(pending, { from, record }, effects);
    if (promised !== undefined) return this.#moveToConsensus(pending, now, effects);
    pending.replies.push({ from, record });
    if (!pending.quorumOfKey.isReachedBy(pending.replies.map((reply) => reply.from))) return;
    if (pending.operation.kind === 'read') this.#finishQuery(pending, effects);
    else this.#write(pending, now, effects);
  }

  /** A replica replies to the write of a put. */
  replicated(
    from: NodeId,
    message: Extract<Message, { kind: 'replicated' }>,
    now: Tick,
    effects: Effects,
  ): void {
    const pending = this.#pending.get(message.request);
    if (pending !== undefined)
      this.#addStoreReply(pending, from, message.judgement === 'applied', now, effects);
  }

  /** The incarnation of a replica is known now, so the replica is asked again. */
  unheard(from: NodeId, message: Extract<Message, { kind: 'unheard' }>, effects: Effects): void {
    const pending = this.#pending.get(message.request);
    if (pending?.stage !== 'storing' || pending.record === undefined) return;
    if (!addTargetIncarnation(pending, from, message.incarnation)) return;
    const write = this.#createWrite(pending, pending.record);
    const replied = [...pending.holders, ...pending.refused];
    for (const replica of pending.quorumOfKey.replicas)
      if (!replied.includes(replica)) effects.send(replica, write);
  }

  /** A replica replies to a read repair. */
  stored(from: NodeId, message: Extract<Message, { kind: 'stored' }>, now: Tick, effects: Effects): void {
    const pending = this.#pending.get(message.request);
    if (pending !== undefined)
      this.#addStoreReply(pending, from, message.promised === undefined, now, effects);
  }

  /** The deadline has passed. */
  expire(request: RequestId, effects: Effects): void {
    const pending = this.#pending.get(request);
    if (pending === undefined) return;
    const mayHappen = pending.stage === 'storing' && pending.operation.kind !== 'read';
    const result: OperationResult = mayHappen
      ? { kind: 'unknown', reason: pending.holders.length > 0 ? 'partial-write' : 'timeout' }
      : UNAVAILABLE;
    this.#reply(pending, result, effects);
  }

  #write(pending: PendingRequest, now: Tick, effects: Effects): void {
    const record = createRecord(pending.operation, this.#clock.next(now), now);
    pending.stage = 'storing';
    pending.record = record;
    this.#store(pending, record, effects);
  }

  #store(pending: PendingRequest, record: StoredRecord, effects: Effects): void {
    const write = this.#createWrite(pending, record);
    for (const replica of pending.quorumOfKey.replicas) effects.send(replica, write);
  }

  #createWrite({ request, quorumOfKey, targets }: PendingRequest, record: StoredRecord): Message {
    const { replicas } = quorumOfKey;
    return {
      kind: 'replicate',
      request,
      verb: 'put',
      record,
      replicas,
      atomic: true,
      incarnations: targets.incarnations,
    };
  }

  #finishQuery(pending: PendingRequest, effects: Effects): void {
    const { newest, isUnanimous } = findNewestRecord(pending.replies, pending.receivedAt);
    pending.stage = 'storing';
    pending.record = newest;
    if (newest === undefined || isUnanimous || !this.#settings.readWriteBack) {
      return this.#reply(pending, toReadResult(newest), effects);
    }
    for (const reply of pending.replies) this.#addLateReply(pending, reply, effects);
    for (const replica of pending.quorumOfKey.replicas) {
      const hasReplied = pending.replies.some(({ from }) => from === replica);
      if (!hasReplied) this.#sendRepair(pending, replica, effects);
    }
  }

  /**
   * Handles a reply to the query of a read that has already chosen its record: the replica holds that record, or is
   * sent it.
   */
  #addLateReply(pending: PendingRequest, { from, record }: ReadReply, effects: Effects): void {
    const chosen = pending.record;
    if (pending.operation.kind !== 'read' || chosen === undefined) return;
    if (record === undefined || isNewer(chosen, record)) this.#sendRepair(pending, from, effects);
    else if (compareVersion(chosen.version, record.version) === 0)
      this.#addStoreReply(pending, from, true, undefined, effects);
  }

  #sendRepair({ request, record, targets }: PendingRequest, to: NodeId, effects: Effects): void {
    if (record !== undefined) effects.send(to, { kind: 'store', request, records: [record], ...targets });
  }

  #addStoreReply(
    pending: PendingRequest,
    from: NodeId,
    success: boolean,
    now: Tick | undefined,
    effects: Effects,
  ): void {
    const { holders, refused, quorumOfKey, operation, record } = pending;
    if (pending.stage !== 'storing' || holders.includes(from) || refused.includes(from)) return;
    (success ? holders : refused).push(from);
    const isRead = operation.kind === 'read';
    if (quorumOfKey.isReachedBy(holders)) {
      const result: OperationResult = isRead
        ? toReadResult(record)
        : { kind: 'ok', value: writtenValue(operation) };
      return this.#reply(pending, result, effects);
    }
    if (success || now === undefined || !quorumOfKey.isImpossibleWithout(refused)) return;
    const { replicas } = quorumOfKey;
    // Meanwhile the key became a consensus register. A read continues there, and so does a put that no replica
    // has stored.
    const isStoredNowhere = refused.length === replicas.length && !pending.mayBeStoredInOldEpoch;
    if (isRead || isStoredNowhere) this.#moveToConsensus(pending, now, effects);
    else if (holders.length + refused.length === replicas.length)
      this.#reply(pending, { kind: 'unknown', reason: 'partial-write' }, effects);
  }

  #moveToConsensus(pending: PendingRequest, now: Tick, effects: Effects): void {
    this.#pending.delete(pending.request);
    effects.cancelTimer(timer('operation', pending.request));
    this.#continueInConsensus(pending, now, effects);
  }

  #reply(pending: PendingRequest, result: OperationResult, effects: Effects): void {
    this.#pending.delete(pending.request);
    effects.cancelTimer(timer('operation', pending.request));
    const { request, operation, quorumOfKey, record, holders } = pending;
    const copies = operation.kind === 'read' ? undefined : holders.length;
    replyToClient(
      { request, operation, replicas: quorumOfKey.replicas, copies },
      result,
      record?.version,
      effects,
    );
  }
}
