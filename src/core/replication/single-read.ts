import type { Effects } from '../effect.ts';
import type { NodeId, RequestId } from '../ids.ts';
import type { Message } from '../message.ts';
import type { Operation, OperationResult } from '../operation.ts';
import { UNAVAILABLE } from '../operation.ts';
import { recordAt } from '../record.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import type { Tick, Ticks } from '../time.ts';
import { timer } from '../timer.ts';
import { replyToClient, toReadResult } from './client-reply.ts';
import type { ClientRequest } from './client-request.ts';
import { sortForReading } from './read-order.ts';

interface PendingRead extends ClientRequest {
  /** In the order in which they are asked. */
  replicas: readonly NodeId[];
  askedCount: number;
}

/**
 * Reads of level `one`: asks one replica, then the next one if it does not reply in time. The first reply is
 * the result.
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

  request(clientRequest: ClientRequest, now: Tick, effects: Effects): void {
    const { request, operation } = clientRequest;
    this.#pending.set(request, { replicas: this.#sortReplicas(operation), askedCount: 0, ...clientRequest });
    this.elapsed(request, now, effects);
  }

  /** The ring has changed, so the present replicas are asked from the first one on. */
  ringChanged(now: Tick, effects: Effects): void {
    for (const [request, pending] of [...this.#pending]) {
      pending.replicas = this.#sortReplicas(pending.operation);
      pending.askedCount = 0;
      this.elapsed(request, now, effects);
    }
  }

  #sortReplicas({ key }: Operation): readonly NodeId[] {
    return sortForReading(this.#view.getReplicas(key), this.#id, (node) => this.#view.isSuspected(node));
  }

  /** Asks the next replica, or fails at the deadline. */
  elapsed(request: RequestId, now: Tick, effects: Effects): void {
    const pending = this.#pending.get(request);
    if (pending === undefined) return;
    const { operation, replicas, deadline, askedCount } = pending;
    if (replicas.length === 0 || now >= deadline) return this.#reply(pending, UNAVAILABLE, effects);
    const next = replicas[askedCount];
    const remainingTicks = deadline - now;
    const wait =
      next === undefined ? remainingTicks : Math.min(this.#settings.nextReplicaTicks, remainingTicks);
    effects.setTimer(timer('operation', request), wait as Ticks);
    pending.askedCount += 1;
    if (next !== undefined) effects.send(next, { kind: 'fetch', request, key: operation.key });
  }

  fetched(message: Extract<Message, { kind: 'fetched' }>, now: Tick, effects: Effects): void {
    const pending = this.#pending.get(message.request);
    if (pending === undefined) return;
    this.#reply(pending, toReadResult(recordAt(message.record, now)), effects);
  }

  #reply(pending: PendingRead, result: OperationResult, effects: Effects): void {
    this.#pending.delete(pending.request);
    effects.cancelTimer(timer('operation', pending.request));
    replyToClient(pending, result, undefined, effects);
  }
}
