import type { WriteAheadLog } from '../durability/write-ahead-log.ts';
import type { Effects } from '../effect.ts';
import type { NodeId } from '../ids.ts';
import type { ReplicaPlacement } from '../ring/joint-ring.ts';
import type { RingView } from '../ring/ring-view.ts';

/**
 * Tracks whether every node that might store an old value is present. Tombstones may only be purged then.
 *
 * With `agreedRing`, that means all owners are up and no ring change is pending. Otherwise it means every
 * node that this node has ever seen, because a removed node may return with values whose tombstones are gone.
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
    for (const member of log.state.metNodes) this.#everSeenNodes.add(member);
  }

  /** Durably records a member, and returns true if it had never been seen. A no-op with `agreedRing`. */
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
    if (this.#isRingAgreed) return this.#view.isComplete;
    const { members } = this.#view;
    // The view returns the same array until its members change.
    if (this.#checkedMembers !== members) {
      this.#checkedMembers = members;
      this.#isComplete = [...this.#everSeenNodes].every((member) => this.#view.isMember(member));
    }
    return this.#isComplete;
  }

  /** Forgets the remembered ring. Called when a new epoch takes effect. */
  reset(): void {
    this.#fullRing = undefined;
  }

  /**
   * Remembers the ring if all nodes are present. Call this regularly, so that such a moment is not missed.
   */
  update(): void {
    if (this.#fullRing === undefined && this.isComplete) this.#fullRing = this.#view.ring;
  }

  /**
   * The ring with all nodes present, or undefined if this node has not seen it since startup or the last
   * reset.
   */
  get ring(): ReplicaPlacement | undefined {
    this.update();
    return this.#fullRing;
  }
}
