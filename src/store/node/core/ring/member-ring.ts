import { majorityOf } from '../../../../base/lib/numbers.ts';
import type { Key, NodeId } from '../../../../base/model/ids.ts';
import { getLargerQuorum, getQuorumSize } from '../../../../base/model/quorums.ts';
import type { MembershipView } from '../membership/detector.ts';
import type { CoreSettings } from '../settings.ts';
import type { KeyQuorum } from './key-quorum.ts';
import { RingQuorum } from './key-quorum.ts';
import type { ReplicaPlacement, Ring } from './ring.ts';
import type { RingCache } from './ring-cache.ts';
import type { RingMembers } from './ring-members.ts';

/** How many of a key's replicas must succeed: one, R, W, the larger of those two, or that and at least a majority. */
export type QuorumSize = 'one' | 'read' | 'write' | 'larger' | 'majority';

/** The ring as one node sees it now: that of the members which its failure detector knows. It is built at its first use. */
export class MemberRing {
  protected readonly detector: MembershipView;
  protected readonly settings: CoreSettings;
  protected readonly ringCache: RingCache;
  #currentRing: Ring | undefined;
  /** The ring before the last change. The next ring reuses its tokens. */
  #previousRing: Ring | undefined;

  constructor(detector: MembershipView, settings: CoreSettings, ringCache: RingCache) {
    this.detector = detector;
    this.settings = settings;
    this.ringCache = ringCache;
  }

  /** Must be called after every change of the members. */
  invalidate(): void {
    this.#previousRing = this.#currentRing ?? this.#previousRing;
    this.#currentRing = undefined;
  }

  get currentRing(): Ring {
    this.#currentRing ??= this.ringCache.getRing(this.listCurrentMembers(), this.#previousRing);
    return this.#currentRing;
  }

  /** Where keys go. A new object after each change. */
  get ring(): ReplicaPlacement {
    return this.currentRing;
  }

  /** Returns the key's replicas, primary first. */
  getReplicas(key: Key): readonly NodeId[] {
    return this.ring.preferenceList(key, this.settings.replicas);
  }

  getQuorum(key: Key, size: QuorumSize): KeyQuorum {
    const replicas = this.currentRing.preferenceList(key, this.settings.replicas);
    return new RingQuorum(
      replicas,
      this.countNeeded(size),
      this.countNeeded(size === 'read' || size === 'larger' ? 'write' : size),
    );
  }

  /** A quorum does not shrink with the number of members. */
  countNeeded(size: QuorumSize): number {
    const { settings } = this;
    if (size === 'majority') return Math.max(getLargerQuorum(settings), majorityOf(settings.replicas));
    if (size === 'larger') return getLargerQuorum(settings);
    return size === 'one' ? 1 : getQuorumSize(settings, size);
  }

  /** Whether the node is a member of the ring and up. */
  isLiveMember(node: NodeId): boolean {
    return this.isMember(node) && this.isUp(node);
  }

  isMember(node: NodeId): boolean {
    return this.detector.isMember(node);
  }

  /** Returns whether this node has heard from `node` since startup and does not suspect it. */
  isUp(node: NodeId): boolean {
    const { detector } = this;
    // Incarnation 0 marks a member that is only remembered from before a restart.
    return detector.isMember(node) && detector.getIncarnation(node) > 0 && !detector.isSuspected(node);
  }

  protected listCurrentMembers(): RingMembers {
    return this.detector.membersWithSeats();
  }
}
