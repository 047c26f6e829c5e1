import type { NodeId, RequestId } from '../../../base/model/ids.ts';
import { type Operation, type OperationResult, UNAVAILABLE } from '../../../base/model/operation.ts';
import { recordAt } from '../../../base/model/record.ts';
import type { Tick, Ticks } from '../../../base/model/time.ts';
import { replyToClient, toReadResult } from '../core/coordinator/client-reply.ts';
import type { ClientRequest } from '../core/coordinator/client-request.ts';
import { createTimerId } from '../core/timer.ts';
import type { Effects } from '../effect.ts';
import type { Message } from '../message.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import { sortForReading } from './read-order.ts';

interface PendingRead extends ClientRequest {
  /** The replicas in the order in which to try them. */
  replicas: readonly NodeId[];
  askedCount: number;
}

/**
 * Coordinates reads at level `one`. Asks one replica at a time, moving on to the next after
 * `nextReplicaTicks`, and returns the first reply. The result may be stale.
 */
export class SingleReads {
  readonly #id: NodeId;
  readonly #settings: Settings;
  readonly #view: RingView;
  readonly #pending = new Map<RequestId, PendingRead>();

  constructor(id: NodeId, settings: Settings, view: RingView) {
    this.#id = id;
    this.#settings = settings;
    this.#view = view;
  }

  cancel(request: RequestId): void {
    this.#pending.delete(request);
  }

  isHandling(request: RequestId): boolean {
    return this.#pending.has(request);
  }

  start(clientRequest: ClientRequest, now: Tick, effects: Effects): void {
    const { request, operation } = clientRequest;
    this.#pending.set(request, { replicas: this.#sortReplicas(operation), askedCount: 0, ...clientRequest });
    this.askNextReplica(request, now, effects);
  }

  /** Restarts all pending reads with the replicas of the new ring. */
  onRingChanged(now: Tick, effects: Effects): void {
    for (const [request, pending] of [...this.#pending]) {
      pending.replicas = this.#sortReplicas(pending.operation);
      pending.askedCount = 0;
      this.askNextReplica(request, now, effects);
    }
  }

  #sortReplicas({ key }: Operation): readonly NodeId[] {
    // The replicas of a pending change may have no records yet.
    const replicas = this.#view.getCurrentReplicas(key);
    return sortForReading(replicas, this.#id, (node) => this.#view.isSuspected(node));
  }

  /** Asks the next replica, or fails the read at its deadline. Called at the start and on each timer. */
  askNextReplica(request: RequestId, now: Tick, effects: Effects): void {
    const pending = this.#pending.get(request);
    if (pending === undefined) return;
    const { operation, replicas, deadline, askedCount } = pending;
    if (replicas.length === 0 || now >= deadline) return this.#reply(pending, UNAVAILABLE, effects);
    const nextReplica = replicas[askedCount];
    // Once every replica has been asked, wait for any of them until the deadline.
    const remainingTicks = deadline - now;
    const waitTicks =
      nextReplica === undefined ? remainingTicks : Math.min(this.#settings.nextReplicaTicks, remainingTicks);
    effects.setTimer(createTimerId('operation', request), waitTicks as Ticks);
    pending.askedCount += 1;
    if (nextReplica !== undefined) effects.send(nextReplica, { kind: 'fetch', request, key: operation.key });
  }

  /** Handles a replica's reply, which completes the read. */
  onFetched(message: Extract<Message, { kind: 'fetched' }>, now: Tick, effects: Effects): void {
    const pending = this.#pending.get(message.request);
    if (pending === undefined) return;
    this.#reply(pending, toReadResult(recordAt(message.record, now)), effects);
  }

  #reply(pending: PendingRead, result: OperationResult, effects: Effects): void {
    this.#pending.delete(pending.request);
    effects.cancelTimer(createTimerId('operation', pending.request));
    replyToClient(pending, result, undefined, effects);
  }
}
