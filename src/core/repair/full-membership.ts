import type { WriteAheadLog } from '../durability/write-ahead-log.ts';
import type { Effects } from '../effect.ts';
import type { NodeId } from '../ids.ts';
import type { ReplicaPlacement } from '../ring/joint-ring.ts';
import type { RingView } from '../ring/ring-view.ts';

/**
 * Whether every node is present that may hold a record to be purged. On an agreed ring these are all owners,
 * while no change is pending. Otherwise they are all nodes that this one ever met, durably: a node that a
 * failure detector removed may come back with records that the others have purged.
 */
export class FullMembership {
  readonly #isAgreed: boolean;
  readonly #view: RingView;
  readonly #log: WriteAheadLog;
  readonly #everMet = new Set<NodeId>();
  #ring: ReplicaPlacement | undefined;
  /** The members for which `#isComplete` was computed. */
  #members: Int32Array | undefined;
  #isComplete = false;

  constructor(view: RingView, log: WriteAheadLog, isAgreed: boolean) {
    this.#isAgreed = isAgreed;
    this.#view = view;
    this.#log = log;
    for (const member of log.state.metNodes) this.#everMet.add(member);
  }

  /**
   * Remembers a member durably, unless the ring is agreed on.
   * @returns whether it is new
   */
  add(member: NodeId, effects: Effects): boolean {
    if (this.#isAgreed || this.#everMet.has(member)) return false;
    this.#everMet.add(member);
    this.#ring = undefined;
    this.#members = undefined;
    this.#log.append({ kind: 'met', node: member }, effects);
    return true;
  }

  /** Whether all of these nodes are present. */
  get isComplete(): boolean {
    if (this.#isAgreed) return this.#view.isComplete;
    const { members } = this.#view;
    if (this.#members !== members) {
      this.#members = members;
      this.#isComplete = [...this.#everMet].every((member) => this.#view.isMember(member));
    }
    return this.#isComplete;
  }

  /** Forgets the ring, because another epoch is in effect, whose owners may not be present. */
  reset(): void {
    this.#ring = undefined;
  }

  /** To be called regularly, since the ring of all nodes is only visible while all of them are present. */
  update(): void {
    if (this.#ring === undefined && this.isComplete) this.#ring = this.#view.ring;
  }

  /** The ring when all nodes were present last; undefined if that has not happened since this node started. */
  get ring(): ReplicaPlacement | undefined {
    this.update();
    return this.#ring;
  }
}
