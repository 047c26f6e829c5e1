import { type Key, NO_NODES, type NodeId } from '../../../base/model/ids.ts';
import type { Effects } from '../effect.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import type { PendingOperation } from './pending-operation.ts';

/**
 * The coordinator side of hinted handoff: sends a write that a replica missed to a stand-in node (a
 * "keeper"), which delivers it later. Each missing replica gets a different keeper, chosen from the live
 * nodes that follow the key's replicas on the ring.
 *
 * Normally hints are sent only after some replica has applied the write, so that a failed write cannot take
 * effect later. For a sloppy write they are sent immediately and count toward the quorum.
 */
export class HintSender {
  readonly #settings: Settings;
  readonly #view: RingView;

  constructor(settings: Settings, view: RingView) {
    this.#settings = settings;
    this.#view = view;
  }

  /** Returns whether hints count toward the quorum of this operation. */
  isSloppy({ operation }: PendingOperation): boolean {
    return this.#settings.countHints || operation.sloppy === true;
  }

  /** Sends a hint for each of `missedReplicas` that has none yet, as long as keepers are available. */
  sendHints(pending: PendingOperation, missedReplicas: readonly NodeId[], effects: Effects): void {
    const { record, replicas, request } = pending;
    // A `hintLifeTicks` of 0 turns hints off.
    if (missedReplicas.length === 0 || record === undefined || this.#settings.hintLifeTicks === 0) return;
    const unhintedReplicas = missedReplicas.filter((replica) => !pending.hintedReplicas.includes(replica));
    if (unhintedReplicas.length === 0) return;
    const keepers = this.#findKeepers(record.key, replicas);
    for (const replica of unhintedReplicas) {
      // Each earlier hint has used up one keeper.
      const keeper = keepers[pending.hintedReplicas.length];
      if (keeper === undefined) return;
      pending.hintedReplicas = [...pending.hintedReplicas, replica];
      // A hint with a request ID asks the keeper to confirm it, which only a sloppy write waits for.
      const requestToConfirm = this.isSloppy(pending) ? request : undefined;
      effects.send(keeper, { kind: 'hint', request: requestToConfirm, owner: replica, record });
    }
  }

  /** Returns the replicas that have not replied, and that the failure detector does not consider up. */
  findAbsentReplicas(pending: PendingOperation): readonly NodeId[] {
    let absentReplicas = NO_NODES;
    for (const replica of pending.replicas)
      if (pending.isAwaited(replica) && !this.#view.isLiveMember(replica))
        absentReplicas = [...absentReplicas, replica];
    return absentReplicas;
  }

  #findKeepers(key: Key, replicas: readonly NodeId[]): readonly NodeId[] {
    // Enough for the replicas themselves, one keeper for each, and two extra in case some are down.
    const candidateCount = 2 * replicas.length + 2;
    return this.#view
      .clockwise(key, candidateCount)
      .filter((node) => !replicas.includes(node) && this.#view.isLiveMember(node));
  }
}
