import type { Key, NodeId } from '../../../base/model/ids.ts';
import type { Tick } from '../../../base/model/time.ts';
import type { CapacityLimit } from '../cache/capacity-limit.ts';
import type { EarlierLeases } from '../cache/earlier-leases.ts';
import type { TargetIncarnations } from '../core/incarnation.ts';
import { UNKNOWN_INCARNATION } from '../core/incarnation.ts';
import type { CoreMessage, CoreMessageOf } from '../core/message.ts';
import type { ReplicaRole } from '../core/node.ts';
import type { Relearning } from '../durability/relearning.ts';
import type { RelearningSource } from '../durability/relearning-source.ts';
import type { Effects } from '../effect.ts';
import type { Ownership } from '../ownership/ownership.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { ClusterReplica } from './cluster-replica.ts';
import type { ConsensusRegister } from './consensus-register.ts';
import type { RecentReplies } from './recent-replies.ts';
import { findTargetIncarnation } from './target-incarnations.ts';

interface Guards {
  readonly id: NodeId;
  readonly incarnation: number;
  readonly now: () => Tick;
  readonly view: RingView;
  readonly replies: RecentReplies;
  readonly relearning: Relearning;
  readonly relearningSource: RelearningSource;
  readonly ownership: Ownership | undefined;
  readonly earlierLeases: EarlierLeases;
  readonly capacity: CapacityLimit | undefined;
  readonly consensus: ConsensusRegister;
}

/**
 * Wraps a replica. A request is dropped without a reply if it is addressed to another incarnation (boot) of this node, or
 * if a damaged disk may have lost its key. A repeated one gets the first reply again.
 */
export class GuardedReplica implements ReplicaRole {
  readonly #replica: ClusterReplica;
  readonly #guards: Guards;

  constructor(replica: ClusterReplica, guards: Guards) {
    this.#replica = replica;
    this.#guards = guards;
  }

  onFetch(from: NodeId, message: CoreMessageOf<'fetch'>, effects: Effects): void {
    const { capacity, replies, now } = this.#guards;
    if (!this.mayReply(message, message.key)) return;
    capacity?.recordUse(message.key);
    const reply = this.#replica.onFetch(from, message, effects, replies.find(from, message));
    replies.add(from, message, reply, now(), effects);
  }

  onReplicate(from: NodeId, message: CoreMessageOf<'replicate'>, effects: Effects): CoreMessage | undefined {
    const { id, incarnation, replies, now } = this.#guards;
    const target = findTargetIncarnation(message, id) ?? incarnation;
    // A write for an earlier incarnation gets no reply, because that incarnation may already have answered it.
    if (target === UNKNOWN_INCARNATION)
      effects.send(from, { kind: 'unheard', request: message.request, incarnation });
    if (target !== incarnation || !this.mayReply(message, message.record.key)) return undefined;
    if (replies.replyAgain(from, message, effects)) return undefined;
    const reply = this.#replica.onReplicate(from, message, effects);
    replies.add(from, message, reply, now(), effects);
    return reply;
  }

  onStore(from: NodeId, message: CoreMessageOf<'store'>, effects: Effects): void {
    const { relearning, consensus, now } = this.#guards;
    const mayReply = message.records.every(({ key }) => this.mayReply(message, key));
    // Always store the records. Without the request ID, the acknowledgement does not count toward a read quorum.
    const blocked = this.#replica.onStore(
      from,
      mayReply ? message : { ...message, request: undefined },
      effects,
    );
    // After a read repair, the coordinator of the read runs the consensus round itself.
    if (message.request !== undefined) return;
    for (const record of blocked) {
      // A node that has lost entries cannot tell a purged value.
      const offered = relearning.canAnswerForAll ? record : undefined;
      if (this.#awaitsKeyWithoutQuorum(record.key)) this.#replica.storeBlocked(record, effects);
      else consensus.repropose(record.key, now(), effects, undefined, offered);
    }
  }

  /**
   * Whether this node is only a future replica of a key for which no ballot can succeed until the change has ended. It may
   * store a record below its promise, as if the record had been handed over first.
   */
  #awaitsKeyWithoutQuorum(key: Key): boolean {
    const { id, view } = this.#guards;
    const replicas = view.getCurrentReplicas(key);
    if (view.epoch?.target === undefined || replicas.includes(id)) return false;
    return replicas.filter((replica) => view.isUp(replica)).length < view.countNeeded('majority');
  }

  onOffer(from: NodeId, message: CoreMessageOf<'offer'>, now: Tick, effects: Effects): void {
    this.#replica.onOffer(from, message, now, effects);
  }

  /**
   * Returns false if cache leases granted by an earlier incarnation may still be active, if the request
   * targets some other replica as it was before it lost data, or if this node's disk may have lost the key.
   */
  mayReply(request: TargetIncarnations, key: Key): boolean {
    const { relearningSource, relearning, ownership, earlierLeases, now } = this.#guards;
    if (ownership?.isForming || earlierLeases.mayBeActive(now())) return false;
    return relearningSource.acceptsTargets(request) && relearning.canAnswerFor(key);
  }
}
