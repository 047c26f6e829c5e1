import { unreachable } from '../../lib/assert.ts';
import type { Effects } from '../effect.ts';
import type { NodeId, RequestId } from '../ids.ts';
import type { Message } from '../message.ts';
import type { Operation } from '../operation.ts';
import type { Tick, Ticks } from '../time.ts';
import { AtomicRegister } from './atomic-register.ts';
import type { ClientRequest } from './client-request.ts';
import { getTransferTicks } from './client-request.ts';
import type { RegisterOptions } from './consensus-register.ts';
import { ConsensusRegister } from './consensus-register.ts';
import { Coordinator } from './coordinator.ts';
import { choosePath } from './level.ts';
import type { RecordStore } from './record-store.ts';
import { SingleReads } from './single-read.ts';

type ReplicaMessageToCoordinator = Extract<
  Message,
  { readonly kind: 'replicated' | 'unheard' | 'fetched' | 'stored' | 'promised' | 'accepted' }
>;

/**
 * The entry point for client operations. Routes each operation to the protocol for its consistency level, and
 * forwards the replies of replicas to the protocols.
 */
export class RequestDispatcher {
  readonly #options: RegisterOptions;
  readonly #store: RecordStore;
  readonly #singleReads: SingleReads;
  readonly #atomicRegister: AtomicRegister;
  readonly coordinator: Coordinator;
  readonly consensus: ConsensusRegister;

  constructor(options: RegisterOptions, store: RecordStore) {
    const { id, settings, view, clock } = options;
    this.#options = options;
    this.#store = store;
    this.#singleReads = new SingleReads(id, settings, view);
    this.coordinator = new Coordinator(settings, view, clock);
    this.consensus = new ConsensusRegister(options);
    this.#atomicRegister = new AtomicRegister(settings, view, clock, (...args) =>
      this.consensus.request(...args),
    );
  }

  /** The extra time that an operation gets for transferring a large value. */
  getTransferTicks(operation: Operation): Ticks {
    return getTransferTicks(operation, this.#store.get(operation.key)?.value);
  }

  request(request: RequestId, operation: Operation, now: Tick, effects: Effects): void {
    const { settings } = this.#options;
    const deadline = (now + settings.operationTimeoutTicks + this.getTransferTicks(operation)) as Tick;
    const clientRequest: ClientRequest = { request, operation, receivedAt: now, deadline };
    const path = choosePath(operation, settings);
    switch (path) {
      case 'single':
        return this.#singleReads.request(clientRequest, now, effects);
      case 'quorum':
        return this.coordinator.request(clientRequest, now, effects);
      case 'atomic':
        return this.#atomicRegister.request(clientRequest, effects);
      case 'register':
        return this.consensus.request(clientRequest, now, effects);
      default:
        return unreachable(path);
    }
  }

  /**
   * Passes a reply to every protocol that uses this kind of message. Each protocol ignores requests that it does
   * not own.
   */
  receiveReply(from: NodeId, message: ReplicaMessageToCoordinator, now: Tick, effects: Effects): void {
    const { clock } = this.#options;
    switch (message.kind) {
      case 'replicated':
        clock.observe(message.version);
        this.coordinator.replicated(from, message, now, effects);
        return this.#atomicRegister.replicated(from, message, now, effects);
      case 'unheard':
        this.coordinator.unheard(from, message, effects);
        return this.#atomicRegister.unheard(from, message, effects);
      case 'fetched':
        clock.observe(message.promised);
        clock.observe(message.record?.version);
        // The replica has promised a ballot newer than this record, so only consensus can tell the current value.
        if (message.promised !== undefined && this.coordinator.isOutdatedBy(message))
          this.#continueInConsensus(message.request, now, effects);
        else this.coordinator.fetched(from, message, now, effects);
        this.#singleReads.fetched(message, now, effects);
        this.consensus.fetched(from, message, now, effects);
        return this.#atomicRegister.fetched(from, message, now, effects);
      case 'stored':
        clock.observe(message.promised);
        if (message.promised === undefined) this.coordinator.stored(from, message.request, effects);
        else this.#continueInConsensus(message.request, now, effects);
        return this.#atomicRegister.stored(from, message, now, effects);
      case 'promised':
        clock.observe(message.higher);
        clock.observe(message.record?.version);
        return this.consensus.promised(from, message, now, effects);
      case 'accepted':
        clock.observe(message.higher);
        return this.consensus.accepted(from, message, now, effects);
      default:
        return unreachable(message);
    }
  }

  /** Resends all open requests after a ring change. */
  ringChanged(now: Tick, effects: Effects): void {
    this.coordinator.ringChanged(effects);
    this.#singleReads.ringChanged(now, effects);
    this.#atomicRegister.ringChanged(effects);
    this.consensus.ringChanged(now, effects);
  }

  expire(request: RequestId, now: Tick, effects: Effects): void {
    this.coordinator.expire(request, effects);
    this.#singleReads.elapsed(request, now, effects);
    this.#atomicRegister.expire(request, effects);
  }

  /**
   * Hands a read that has encountered a ballot over to the consensus register, which can find out whether that
   * ballot was decided.
   */
  #continueInConsensus(request: RequestId, now: Tick, effects: Effects): void {
    const clientRequest = this.coordinator.release(request, effects);
    if (clientRequest !== undefined) this.consensus.request(clientRequest, now, effects);
  }
}
