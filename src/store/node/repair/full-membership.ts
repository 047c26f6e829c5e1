import type { NodeId } from '../../../base/model/ids.ts';
import type { ReplicaPlacement } from '../core/ring/ring.ts';
import type { WriteAheadLog } from '../durability/write-ahead-log.ts';
import type { Effects } from '../effect.ts';
import type { RingView } from '../ring/ring-view.ts';

/**
 * Tracks whether every node that might store an old value is present. Tombstones may only be purged then.
 *
 * With an agreed ring, that means all owners are up and no ring change is pending. Otherwise it means every
 * node that this node has ever seen, because a removed node may return with values whose tombstones are gone.
 *
 * It also remembers the ring of such a moment, which tells the true replicas of a key from stand-ins.
 */
export class FullMembership {
  readonly #isRingAgreed: boolean;
  readonly #view: RingView;
  readonly #log: WriteAheadLog;
  readonly #everSeenNodes = new Set<NodeId>();
  #fullRing: ReplicaPlacement | undefined;
  /** The member array for which `#isComplete` was computed. */
  #checkedMembers: Int32Array | undefined;
  #isComplete = false;

  constructor(view: RingView, log: WriteAheadLog, isRingAgreed: boolean) {
    this.#isRingAgreed = isRingAgreed;
    this.#view = view;
    this.#log = log;
    for (const member of log.state.everSeenNodes) this.#everSeenNodes.add(member);
  }

  /** Durably records a member, and returns true if it had never been seen. A no-op with an agreed ring. */
  add(member: NodeId, effects: Effects): boolean {
    if (this.#isRingAgreed || this.#everSeenNodes.has(member)) return false;
    this.#everSeenNodes.add(member);
    this.#fullRing = undefined;
    this.#checkedMembers = undefined;
    this.#log.append({ kind: 'met', node: member }, effects);
    return true;
  }

  /** Whether all nodes are present. */
  get isComplete(): boolean {
    if (this.#isRingAgreed) return this.#view.isStableAndAllUp;
    const { members } = this.#view;
    // The view returns the same array until its members change.
    if (this.#checkedMembers !== members) {
      this.#checkedMembers = members;
      this.#isComplete = [...this.#everSeenNodes].every((member) => this.#view.isMember(member));
    }
    return this.#isComplete;
  }

  /** Called when a new epoch takes effect. */
  forgetRing(): void {
    this.#fullRing = undefined;
  }

  /** Call this regularly, so that a moment in which all nodes are present is not missed. */
  rememberRingIfComplete(): void {
    if (this.#fullRing === undefined && this.isComplete) this.#fullRing = this.#view.ring;
  }

  /** Returns the ring with all nodes present, if this node has seen it since startup and `forgetRing`. */
  findFullRing(): ReplicaPlacement | undefined {
    this.rememberRingIfComplete();
    return this.#fullRing;
  }
}
