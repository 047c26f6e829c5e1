import { assert } from '../../../base/lib/assert.ts';
import type { BatchedRequest } from '../../../base/model/client-input.ts';
import type { NodeId, RequestId } from '../../../base/model/ids.ts';
import type { Tick } from '../../../base/model/time.ts';
import { createClientRequest } from './coordinator/client-request.ts';
import type { Coordinator } from './coordinator/coordinator.ts';
import type { LogicalClock } from './coordinator/logical-clock.ts';
import type { CoreEffects } from './effect.ts';
import type { Membership } from './membership/membership.ts';
import type { CoreMessage, CoreMessageOf } from './message.ts';
import type { MemberChange } from './note.ts';
import { MEMBER_NOTE_KINDS } from './note.ts';
import type { Records } from './replica/records.ts';
import type { Replica } from './replica/replica.ts';
import type { MemberRing } from './ring/member-ring.ts';
import type { CoreSettings } from './settings.ts';
import type { Stabilizer } from './stabilizer/stabilizer.ts';
import type { Timer } from './timer.ts';
import { timerInstance, timerPurpose } from './timer.ts';

/** A `Replica`, or a wrapper of one. */
export interface ReplicaRole extends Pick<Replica, 'onStore' | 'onOffer'> {
  onFetch(from: NodeId, message: CoreMessageOf<'fetch'>, effects: CoreEffects): void;
  /** Returns undefined if the write has not reached the replica. */
  onReplicate(
    from: NodeId,
    message: CoreMessageOf<'replicate'>,
    effects: CoreEffects,
  ): CoreMessage | undefined;
}

/** A `Coordinator`, or a wrapper of one. */
export type CoordinatorRole = Pick<Coordinator, 'start' | 'onReply' | 'onTimer' | 'onMemberRemoved'>;

/** The first five are those of the reference node. */
export interface CoreParts {
  readonly membership: Membership;
  readonly ring: MemberRing;
  readonly replica: ReplicaRole;
  readonly coordinator: CoordinatorRole;
  readonly stabilizer: Stabilizer;
  readonly records: Records;
  readonly clock: LogicalClock;
  readonly settings: CoreSettings;
  readonly effects: CoreEffects;
  /** Is called instead of `rebuildRing`, in a node that does more when a member has joined or was removed. */
  readonly followMembers?: (change: 'joined' | 'removed', member: NodeId) => void;
}

/**
 * The classic design: gossip tells who is up, the ring follows it, a quorum of a key's replicas decides each operation,
 * and stabilization restores the replicas. This class passes each input to the part that handles it.
 */
export class CoreNode {
  readonly #parts: CoreParts;

  constructor(parts: CoreParts) {
    this.#parts = parts;
  }

  start(now: Tick, beforeJoining?: () => void): void {
    const { stabilizer, membership, effects } = this.#parts;
    stabilizer.start(now, effects);
    beforeJoining?.();
    membership.start(now, effects);
  }

  onRequest(request: BatchedRequest, now: Tick): void {
    const { coordinator, settings, records } = this.#parts;
    coordinator.start(createClientRequest(request, settings, records, now), now);
  }

  onMessage(from: NodeId, message: CoreMessage, now: Tick): void {
    const { membership, ring, replica, coordinator, stabilizer, clock, effects } = this.#parts;
    switch (message.kind) {
      case 'fetch':
        return replica.onFetch(from, message, effects);
      case 'replicate':
        clock.observe(message.record.version);
        if (replica.onReplicate(from, message, effects) === undefined) return;
        return stabilizer.onRecordArrived(message.record.key, message.replicas, now, effects);
      case 'store':
        for (const { version } of message.records) clock.observe(version);
        replica.onStore(from, message, effects);
        for (const { key } of message.records)
          stabilizer.onRecordArrived(key, ring.getReplicas(key), now, effects);
        return;
      case 'fetched':
      case 'replicated':
      case 'stored':
        return coordinator.onReply(from, message, now);
      case 'offer':
        return replica.onOffer(from, message, now, effects);
      case 'offered':
        return stabilizer.onOffered(from, message, effects);
      default:
        // The failure detector comes last, and asserts that it knows the kind.
        return membership.receive(from, message, now, effects);
    }
  }

  onTimer(timer: Timer, now: Tick): void {
    const { membership, stabilizer, coordinator, effects } = this.#parts;
    const purpose = timerPurpose(timer);
    if (purpose === 'gossip') return membership.onTimer(timerInstance(timer), now, effects);
    if (purpose === 'join') return membership.retryJoin(now, effects);
    if (purpose === 'stabilize') return stabilizer.onTimer(now, effects);
    assert(purpose === 'operation', 'no part has set the timer', timer);
    coordinator.onTimer(timerInstance(timer) as RequestId, now);
  }

  /** The failure detector calls this. */
  onMemberChanged(change: MemberChange, member: NodeId): void {
    const { coordinator, followMembers, effects } = this.#parts;
    effects.note({ kind: MEMBER_NOTE_KINDS[change], member });
    if (change !== 'joined' && change !== 'removed') return;
    if (followMembers === undefined) this.rebuildRing();
    else followMembers(change, member);
    if (change === 'removed') coordinator.onMemberRemoved(member);
  }

  rebuildRing(): void {
    const { ring, stabilizer, effects } = this.#parts;
    ring.invalidate();
    stabilizer.onRingChanged(effects);
  }
}
