import type { NodeId } from '../ids.ts';
import type { Ring } from '../ring/ring.ts';
import type { Settings } from '../settings.ts';
import type { Tick } from '../time.ts';
import type { Epoch } from './epoch.ts';
import { presentAndFutureOwners } from './epoch.ts';
import { beginChange, cancelChange, completeChange, pauseOrResumeChange, undoChange } from './next-epoch.ts';
import { majorityOfReplicas } from './owner-count.ts';
import type { RingChangeRequest } from './ring-change-request.ts';
import {
  combineRequests,
  isInPendingChange,
  isLossReport,
  isResolved,
  requestKey,
} from './ring-change-request.ts';

type RingLeaderSettings = Pick<
  Settings,
  'replicas' | 'ringIntervalTicks' | 'evictAfterTicks' | 'joinPatienceTicks' | 'countOldOwners'
>;

/** Requests are repeated once an interval. One that was not repeated for this many intervals is dropped. */
const REQUEST_LIFETIME_INTERVALS = 8;

/**
 * Plans the next epoch. The ring leader is the owner with the lowest identity that is up. It makes one change
 * at a time: it begins one when a node or operator requests it or an owner was absent for too long, completes
 * it when the old owners have sent their records, and undoes it when a joining node fails.
 *
 * Two nodes may both take themselves for the leader. That costs time but is safe, since the owners vote on
 * every epoch.
 */
export class RingLeader {
  readonly #settings: RingLeaderSettings;
  readonly #isUp: (node: NodeId) => boolean;
  readonly #requests = new Map<string, { readonly request: RingChangeRequest; readonly receivedAt: Tick }>();
  /**
   * When each absent node was noticed to be down. The time starts again when an operator cancels the removal of the
   * node.
   */
  readonly #absences = new Map<NodeId, { readonly noticedAt: Tick; readonly stays: number | undefined }>();
  /** Owners that have sent all records that the pending change moves, in the epoch `#handedOverIn`. */
  readonly #handedOver = new Set<NodeId>();
  #handedOverIn = 0;

  constructor(settings: RingLeaderSettings, isUp: (node: NodeId) => boolean) {
    this.#settings = settings;
    this.#isUp = isUp;
  }

  addRequest(request: RingChangeRequest, now: Tick): void {
    this.#requests.set(requestKey(request), { request, receivedAt: now });
  }

  /** Whether a node that owns nothing in this epoch has asked to join. */
  isAskedToAdmit(epoch: Epoch): boolean {
    return [...this.#requests.values()].some(
      ({ request }) => request.kind === 'join' && !isResolved(request, epoch),
    );
  }

  /** Records which nodes are up, and drops requests that are fulfilled or outdated. */
  updatePresence(epoch: Epoch, now: Tick): void {
    const owners = presentAndFutureOwners(epoch);
    for (const { id, stays } of owners) {
      const absence = this.#absences.get(id);
      if (this.#isUp(id)) this.#absences.delete(id);
      else if (absence === undefined || absence.stays !== stays)
        this.#absences.set(id, { noticedAt: now, stays });
    }
    for (const id of this.#absences.keys())
      if (!owners.some((owner) => owner.id === id)) this.#absences.delete(id);
    const droppedBefore = now - REQUEST_LIFETIME_INTERVALS * this.#settings.ringIntervalTicks;
    for (const [name, { request, receivedAt }] of this.#requests)
      if (receivedAt < droppedBefore || isResolved(request, epoch) || isInPendingChange(request, epoch))
        this.#requests.delete(name);
  }

  /** The owner with the lowest identity among those that are up. */
  findLeader({ owners }: Epoch): NodeId | undefined {
    return owners.find(({ id }) => this.#isUp(id))?.id;
  }

  /** An owner reports that every record it held has reached the replicas that the pending change wants. */
  recordHandOver(from: NodeId, epoch: number): void {
    if (this.#handedOverIn !== epoch) this.#handedOver.clear();
    this.#handedOverIn = epoch;
    this.#handedOver.add(from);
  }

  /** Owners that have not sent all their records yet. */
  ownersHandingOver({ number, owners }: Epoch): readonly NodeId[] {
    return owners
      .map(({ id }) => id)
      .filter((id) => this.#handedOverIn !== number || !this.#handedOver.has(id));
  }

  /** Owners that are down and that an operator has declared lost for good. */
  lostOwners({ owners }: Epoch): readonly NodeId[] {
    const requests = [...this.#requests.values()].map(({ request }) => request).filter(isLossReport);
    return owners
      .map(({ id }) => id)
      .filter((id) => !this.#isUp(id) && requests.some(({ node }) => node === id));
  }

  /**
   * The number of key ranges that may have lost a decision, because an operator has declared too many of their
   * replicas lost.
   * @param ring of the owners in effect
   */
  countEndangeredArcs(epoch: Epoch, ring: Ring): number {
    const lost = this.lostOwners(epoch);
    const { replicas } = this.#settings;
    let arcs = 0;
    for (let arc = 0; lost.length > 0 && arc < ring.arcCount; arc += 1) {
      const remainingReplicas = ring
        .preferenceListOfArc(arc, replicas)
        .filter((node) => !lost.includes(node));
      if (remainingReplicas.length < this.#requiredReplicas(epoch)) arcs += 1;
    }
    return arcs;
  }

  /**
   * @param ring of the owners in effect
   * @returns the epoch to propose now, if any
   */
  planNextEpoch(epoch: Epoch, ring: Ring, now: Tick): Epoch | undefined {
    const requests = [...this.#requests.values()].map(({ request }) => request);
    if (epoch.target === undefined) {
      const { join, leave } = combineRequests(requests);
      return beginChange(epoch, { join, leave: [...leave, ...this.#ownersToRemove(epoch, now)] });
    }
    const { leave: leaving } = combineRequests(requests);
    if (requests.some(({ kind }) => kind === 'cancel')) return cancelChange(epoch);
    if (this.#hasLostNewcomer(epoch, leaving, now)) return undoChange(epoch);
    const pauseRequest = requests.find((request) => request.kind === 'halt' && request.epoch <= epoch.number);
    if (pauseRequest?.kind === 'halt') return pauseOrResumeChange(epoch, pauseRequest.halt);
    return epoch.paused !== true && this.#isHandedOver(epoch, ring) ? completeChange(epoch) : undefined;
  }

  #ownersToRemove({ owners }: Epoch, now: Tick): readonly NodeId[] {
    const { evictAfterTicks } = this.#settings;
    if (evictAfterTicks === 0) return [];
    return owners.map(({ id }) => id).filter((id) => this.#absentTicks(id, now) >= evictAfterTicks);
  }

  /** Whether a node that was to become an owner leaves or was absent for too long. */
  #hasLostNewcomer({ owners, target = [] }: Epoch, leaving: readonly NodeId[], now: Tick): boolean {
    return target.some(
      ({ id }) =>
        !owners.some((owner) => owner.id === id) &&
        (leaving.includes(id) || this.#absentTicks(id, now) >= this.#settings.joinPatienceTicks),
    );
  }

  /** How long a node has been absent; −1 if it is up. */
  #absentTicks(node: NodeId, now: Tick): number {
    const absence = this.#absences.get(node);
    return absence === undefined ? -1 : now - absence.noticedAt;
  }

  /**
   * Whether enough old replicas of every range have sent their records and refuse requests of the old epoch.
   * N − W + 1 replicas are enough: no write quorum can form without one of them, so together they know every
   * earlier decision, and the old replicas alone can decide nothing more. Where fewer replicas are left, all of
   * them are needed.
   */
  #isHandedOver(epoch: Epoch, ring: Ring): boolean {
    const { replicas, countOldOwners } = this.#settings;
    if (!countOldOwners) return true;
    if (this.#handedOverIn !== epoch.number) return false;
    const lost = this.lostOwners(epoch);
    for (let arc = 0; arc < ring.arcCount; arc += 1) {
      const remainingReplicas = ring
        .preferenceListOfArc(arc, replicas)
        .filter((node) => !lost.includes(node));
      const finishedReplicas = remainingReplicas.filter((node) => this.#handedOver.has(node));
      if (finishedReplicas.length < Math.min(this.#requiredReplicas(epoch), remainingReplicas.length))
        return false;
    }
    return true;
  }

  /** N − W + 1, by the number of owners. */
  #requiredReplicas({ owners }: Epoch): number {
    const { replicas } = this.#settings;
    return Math.min(replicas, owners.length) - majorityOfReplicas(replicas, owners.length) + 1;
  }
}
