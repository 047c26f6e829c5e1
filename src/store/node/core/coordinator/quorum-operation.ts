import { assert } from '../../../../base/lib/assert.ts';
import type { NodeId, RequestId } from '../../../../base/model/ids.ts';
import type { Operation, OperationResult } from '../../../../base/model/operation.ts';
import { UNAVAILABLE } from '../../../../base/model/operation.ts';
import type { Tick, Ticks } from '../../../../base/model/time.ts';
import type { CoreEffects } from '../effect.ts';
import { ANY_INCARNATION } from '../incarnation.ts';
import type { CoreMessageOf } from '../message.ts';
import type { KeyQuorum } from '../ring/key-quorum.ts';
import type { CoreSettings } from '../settings.ts';
import { createTimerId } from '../timer.ts';
import type { ClientRequest } from './client-request.ts';
import type { LogicalClock } from './logical-clock.ts';

export type QuorumReply = CoreMessageOf<'fetched' | 'stored' | 'replicated'>;

/** What an operation needs of its coordinator. */
export interface OperationHost {
  readonly settings: CoreSettings;
  readonly clock: LogicalClock;
  readonly effects: CoreEffects;
  forget(request: RequestId): void;
}

/** One request of a client at its coordinator: a round of messages to the key's replicas, and the tally of their replies. */
export abstract class QuorumOperation implements ClientRequest {
  readonly request: RequestId;
  readonly operation: Operation;
  readonly receivedAt: Tick;
  readonly deadline: Tick;
  extraTicks: Ticks;
  keyQuorum: KeyQuorum;
  /** Goes with each message of the round. */
  targets = ANY_INCARNATION;
  stage: 'asking' | 'repairing' | 'refused' | 'replied' = 'asking';
  protected readonly host: OperationHost;
  protected readonly succeeded: NodeId[] = [];
  /** The replicas that have refused, or that the failure detector has removed. */
  readonly #failed: NodeId[] = [];
  protected readonly refused: NodeId[] = [];

  constructor(host: OperationHost, clientRequest: ClientRequest, keyQuorum: KeyQuorum) {
    this.host = host;
    this.request = clientRequest.request;
    this.operation = clientRequest.operation;
    this.receivedAt = clientRequest.receivedAt;
    this.deadline = clientRequest.deadline;
    this.extraTicks = clientRequest.extraTicks;
    this.keyQuorum = keyQuorum;
  }

  /** Sends the request of the round. */
  abstract ask(): void;
  abstract onReply(from: NodeId, reply: QuorumReply, now: Tick): void;
  /** Replies to the client once the outcome is known, and closes the operation once no reply is awaited. */
  protected abstract advance(): void;
  /** Records the outcome in the trace, from which the `coordinator` line of `dbg.log` comes. */
  protected abstract noteDecision(success: boolean): void;
  /** The result of an operation that has not reached its quorum. */
  protected abstract get failure(): OperationResult;

  get replicas(): readonly NodeId[] {
    return this.keyQuorum.replicas;
  }

  start(): void {
    if (this.keyQuorum.isImpossible) {
      this.host.forget(this.request);
      return this.reply(UNAVAILABLE);
    }
    this.setTimer(this.firstWaitTicks);
    this.ask();
  }

  /** Discards all replies, and begins a new round. The deadline stays. */
  restart(keyQuorum: KeyQuorum): void {
    this.keyQuorum = keyQuorum;
    this.stage = 'asking';
    for (const tally of [this.succeeded, this.#failed, this.refused]) tally.length = 0;
    this.ask();
  }

  onTimer(_now: Tick): void {
    this.onDeadline();
  }

  onMemberRemoved(member: NodeId): void {
    if (this.count(member, 'removed')) this.advance();
  }

  /** Ends an operation that needs no further replies. */
  finish(): void {
    this.#giveUp();
    this.close();
  }

  #giveUp(): void {
    if (this.stage === 'asking' || this.stage === 'repairing') this.refuse();
    if (this.stage === 'refused') this.reply(this.failure);
  }

  close(): void {
    this.host.forget(this.request);
    this.host.effects.cancelTimer(createTimerId('operation', this.request));
  }

  isAwaited(replica: NodeId): boolean {
    return (
      this.replicas.includes(replica) && !this.succeeded.includes(replica) && !this.#failed.includes(replica)
    );
  }

  /** Returns false for a duplicate, or a reply from a node that was not asked. */
  protected count(replica: NodeId, outcome: 'success' | 'refusal' | 'removed'): boolean {
    if (!this.isAwaited(replica)) return false;
    if (outcome === 'success') this.succeeded.push(replica);
    else this.#failed.push(replica);
    if (outcome === 'refusal') this.refused.push(replica);
    return true;
  }

  protected get awaitedCount(): number {
    return this.replicas.length - this.succeeded.length - this.#failed.length;
  }

  protected get hasQuorum(): boolean {
    return this.keyQuorum.isReachedBy(this.succeeded);
  }

  protected get isQuorumImpossible(): boolean {
    return this.keyQuorum.isImpossibleWithout(this.#failed);
  }

  protected get firstWaitTicks(): number {
    return this.deadline - this.receivedAt;
  }

  protected setTimer(after: number): void {
    this.host.effects.setTimer(createTimerId('operation', this.request), after as Ticks);
  }

  protected onDeadline(): void {
    this.host.forget(this.request);
    this.#giveUp();
  }

  protected refuse(): void {
    this.stage = 'refused';
    this.noteDecision(false);
  }

  protected reply(result: OperationResult): void {
    assert(this.stage !== 'replied', 'a second reply to request', this.request);
    if (this.stage !== 'refused') this.noteDecision(result.kind === 'ok');
    this.stage = 'replied';
    this.host.effects.reply(this.request, result);
  }
}
