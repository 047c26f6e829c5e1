import type { NodeId } from '../../../base/model/ids.ts';
import { NO_NODES } from '../../../base/model/ids.ts';
import type { Operation } from '../../../base/model/operation.ts';
import { writtenValue } from '../../../base/model/operation.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import { isNewer } from '../../../base/model/record.ts';
import type { Tick } from '../../../base/model/time.ts';
import { hasCapacity } from '../cache/cache-settings.ts';
import { recordDecision } from '../core/coordinator/client-reply.ts';
import type { OperationHost, QuorumOperation, QuorumReply } from '../core/coordinator/quorum-operation.ts';
import { hasValue, QuorumRead } from '../core/coordinator/quorum-read.ts';
import type { KeyQuorum } from '../core/ring/key-quorum.ts';
import type { Effects } from '../effect.ts';
import type { Message } from '../message.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import type { ConsensusRegister } from './consensus-register.ts';
import { targetIncarnations } from './target-incarnations.ts';

/** A `QuorumReply`, with the ballot that its sender has promised. */
export type ClusterReply = Extract<Message, { kind: QuorumReply['kind'] }>;

/** What the operations of a cluster need of their coordinator. */
export interface ClusterHost extends OperationHost {
  readonly settings: Settings;
  readonly view: RingView;
  readonly effects: Effects;
  readonly consensus: ConsensusRegister;
  /** Returns the replicas that a read asks only if the others are slow. */
  chooseSpares(keyQuorum: KeyQuorum): readonly NodeId[];
  /** Replaces the read that has checked a precondition by its write. */
  continueAsWrite(read: QuorumOperation, now: Tick): void;
}

/** The core's read, addressed to one incarnation of each replica. It asks spare replicas only if the others are not enough. */
export class ClusterRead extends QuorumRead {
  declare protected readonly host: ClusterHost;
  #spares = NO_NODES;
  /** Whether the timer is set for the spare replicas. It stays so if they are asked sooner, as in a new epoch. */
  #isTimerEarly = false;

  override start(): void {
    const mayWait =
      this.operation.kind === 'read' && this.host.settings.nextReplicaTicks < super.firstWaitTicks;
    if (mayWait) this.#spares = this.host.chooseSpares(this.keyQuorum);
    this.#isTimerEarly = this.#spares.length > 0;
    super.start();
  }

  override restart(keyQuorum: KeyQuorum): void {
    this.#spares = NO_NODES;
    super.restart(keyQuorum);
  }

  override ask(): void {
    const { replicas, host } = this;
    const spares = this.#spares;
    this.targets = targetIncarnations(replicas, host.view, host.settings);
    super.ask(spares.length === 0 ? replicas : replicas.filter((replica) => !spares.includes(replica)));
  }

  /**
   * If a promised ballot blocks the read repair, or a replica has a newer record under a ballot, only consensus can tell
   * the current value. A `fetched` then counts as the first reply to the query there.
   */
  override onReply(from: NodeId, reply: ClusterReply, now: Tick): void {
    if (reply.kind === 'replicated' || reply.promised === undefined) return super.onReply(from, reply, now);
    const { consensus, effects } = this.host;
    const isFetched = reply.kind === 'fetched';
    const isOutdated = !isFetched || (reply.record !== undefined && isNewer(reply.record, this.found));
    if (this.stage === 'repairing' && isOutdated) {
      this.close();
      consensus.start(this, now, effects);
      if (isFetched) consensus.onFetched(from, reply, now, effects);
    } else if (isFetched) super.onReply(from, reply, now);
  }

  override onTimer(now: Tick): void {
    if (!this.#isTimerEarly) return super.onTimer(now);
    this.#isTimerEarly = false;
    this.#askSpares();
    this.setTimer(super.firstWaitTicks - this.host.settings.nextReplicaTicks);
  }

  protected override get firstWaitTicks(): number {
    return this.#isTimerEarly ? this.host.settings.nextReplicaTicks : super.firstWaitTicks;
  }

  protected override onQuorum(newest: StoredRecord | undefined): void {
    // Eviction floors nearly always differ, and a plain miss must not write tombstones.
    const isMiss = hasCapacity(this.host.settings) && !this.replies.some(({ record }) => hasValue(record));
    super.onQuorum(isMiss ? undefined : newest);
  }

  protected override get isComplete(): boolean {
    return this.awaitedCount <= this.#spares.length;
  }

  override finish(): void {
    if (this.stage === 'asking') this.#askSpares();
    else super.finish();
  }

  #askSpares(): void {
    super.ask(this.#spares);
    this.#spares = NO_NODES;
  }
}

/** Whether the operation starts with a quorum read, to check that the key exists or is absent. */
export function readsBeforeWrite({ kind }: Operation, settings: Settings): boolean {
  return settings.judgeByQuorum && kind !== 'read' && kind !== 'put';
}

/** The first round of a create, update or delete. It becomes a write if the precondition holds. */
export class ReadBeforeWrite extends ClusterRead {
  override onReply(from: NodeId, reply: ClusterReply, now: Tick): void {
    super.onReply(from, reply, now);
    if (this.stage === 'asking' && this.hasQuorum) this.#decide(now);
  }

  /** Leaves the quorum to `#decide`, which knows the time. */
  protected override advance(): void {
    if (this.stage !== 'asking' || !this.hasQuorum) super.advance();
  }

  #decide(now: Tick): void {
    const newest = this.findNewest();
    const exists = hasValue(newest);
    if (this.operation.kind === 'create' ? !exists : exists) return this.host.continueAsWrite(this, now);
    // Store the tombstone before reporting the key missing, so that no later read returns the value.
    if (newest?.value === null && this.replies.some(({ record }) => isNewer(newest, record))) {
      this.repair(newest);
      return this.advance();
    }
    this.close();
    this.reply({ kind: 'failed', reason: exists ? 'exists' : 'not-found' });
  }

  protected override isCounted(): boolean {
    return true;
  }

  protected override noteDecision(success: boolean): void {
    const { request, operation, replicas } = this;
    const outcome = { success, value: writtenValue(operation), version: undefined };
    recordDecision({ request, operation, replicas, copies: 0 }, outcome, this.host.effects);
  }
}
