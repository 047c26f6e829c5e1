import { finishHash, mixHash } from '../../../base/lib/hash.ts';
import { majorityOf } from '../../../base/lib/numbers.ts';
import type { Key, NodeId } from '../../../base/model/ids.ts';
import type { MembershipView } from '../core/membership/detector.ts';
import type { Ring } from '../core/ring/ring.ts';
import type { RingCache } from '../core/ring/ring-cache.ts';
import type { RingMembers } from '../core/ring/ring-members.ts';
import { type Epoch, type Owner, presentAndFutureOwners } from '../ownership/epoch.ts';
import { majorityOfReplicas } from '../ownership/owner-count.ts';
import type { Settings } from '../settings.ts';
import { JointRing, type ReplicaPlacement } from './joint-ring.ts';

/** The replicas of a key in one ring, and how many of them make a quorum. */
interface ReplicaSet {
  readonly replicas: readonly NodeId[];
  /** The number of replicas that must reply to a write (W) or a read (R). */
  readonly quorum: number;
  /** More than half of the replicas that the key should have, so that any two majorities overlap. */
  readonly majority: number;
}

/**
 * One node's current view of the consistent-hash ring. The node's protocols use it to look up the replicas of
 * a key and to ask whether they are up.
 *
 * With `agreedRing`, the members come from the current epoch (the agreed set of owners), including the target
 * owners of a pending change. Otherwise they come from the failure detector. Everything derived from the
 * members is computed lazily and cached until `invalidate`.
 */
export class RingView {
  readonly #detector: MembershipView;
  readonly #settings: Settings;
  readonly #ringCache: RingCache;
  /** Undefined if the ring follows the failure detector. */
  readonly #getEpoch: (() => Epoch | undefined) | undefined;
  readonly #relearnedIncarnations: ReadonlyMap<NodeId, number>;
  #currentRing: Ring | undefined;
  /** The ring before the last change. The next ring reuses its tokens. */
  #previousRing: Ring | undefined;
  #jointRing: JointRing | undefined;
  #members: RingMembers | undefined;
  #others: readonly NodeId[] | undefined;
  #fingerprint: number | undefined;
  /** Caches `getReplicaSets` by arc (key range). Not used while a change is pending. */
  #replicaSetsByArc: (readonly ReplicaSet[])[] = [];

  constructor(options: {
    readonly detector: MembershipView;
    readonly settings: Settings;
    readonly rings: RingCache;
    readonly getEpoch: (() => Epoch | undefined) | undefined;
    /** The peers that this node has helped recover from disk damage, with their incarnation at the time. */
    readonly relearnedIncarnations: ReadonlyMap<NodeId, number>;
  }) {
    this.#detector = options.detector;
    this.#settings = options.settings;
    this.#ringCache = options.rings;
    this.#getEpoch = options.getEpoch;
    this.#relearnedIncarnations = options.relearnedIncarnations;
  }

  /** Clears the caches. Must be called after every change of the epoch or the members. */
  invalidate(): void {
    this.#previousRing = this.#currentRing ?? this.#previousRing;
    this.#currentRing = undefined;
    this.#jointRing = undefined;
    this.#members = undefined;
    this.#others = undefined;
    this.#fingerprint = undefined;
    this.#replicaSetsByArc = [];
  }

  /** The ring of the current owners, ignoring any pending change. */
  get currentRing(): Ring {
    this.#currentRing ??= this.#ringCache.getRing(
      this.#followsDetector ? this.#findMembers() : toRingMembers(this.epoch?.owners ?? []),
      this.#previousRing,
    );
    return this.#currentRing;
  }

  /** Where keys go: `currentRing`, joined with the next ring during a change. A new object per change. */
  get ring(): ReplicaPlacement {
    const nextOwners = this.epoch?.target;
    if (nextOwners === undefined) return this.currentRing;
    this.#jointRing ??= new JointRing(
      this.currentRing,
      this.#ringCache.getRing(toRingMembers(nextOwners), this.currentRing),
    );
    return this.#jointRing;
  }

  /** The current epoch. Undefined if `agreedRing` is off or this node has not learned one yet. */
  get epoch(): Epoch | undefined {
    return this.#getEpoch?.();
  }

  /** The IDs of all current and target owners, in ascending order. */
  get members(): Int32Array {
    return this.#findMembers().ids;
  }

  /** A hash of the members, their zones and weights, and the epoch number. Nodes compare rings by it. */
  get fingerprint(): number {
    if (this.#fingerprint === undefined) {
      const { ids, seats } = this.#findMembers();
      const seed = ids.length + (this.epoch?.number ?? 0);
      this.#fingerprint = finishHash(seats.reduce(mixHash, ids.reduce(mixHash, seed)));
    }
    return this.#fingerprint;
  }

  isMember(node: NodeId): boolean {
    return this.#followsDetector ? this.#detector.isMember(node) : this.members.includes(node);
  }

  /** Whether all owners are up and no change is pending. */
  get isStableAndAllUp(): boolean {
    const { epoch } = this;
    return epoch !== undefined && epoch.target === undefined && this.others.every((node) => this.isUp(node));
  }

  /** Whether the node is a member of the ring and up. */
  isLiveMember(node: NodeId): boolean {
    return this.isMember(node) && this.isUp(node);
  }

  /** Returns whether this node has heard from `node` since startup and does not suspect it. */
  isUp(node: NodeId): boolean {
    const detector = this.#detector;
    // Incarnation 0 marks a member that is only remembered from before a restart.
    return detector.isMember(node) && detector.getIncarnation(node) > 0 && !detector.isSuspected(node);
  }

  /** Returns the first `count` distinct nodes clockwise from the key: its replicas, then their successors. */
  clockwise(key: Key, count: number): readonly NodeId[] {
    return this.ring.clockwise(key, count);
  }

  /** Whether the failure detector suspects the node. */
  isSuspected(node: NodeId): boolean {
    return this.#detector.isSuspected(node);
  }

  /** This node's ID. */
  get self(): NodeId {
    return this.#detector.self;
  }

  /** All members except this node, ascending. */
  get others(): readonly NodeId[] {
    this.#others ??= Array.from(this.members, (id) => id as NodeId).filter((id) => id !== this.self);
    return this.#others;
  }

  /** Returns the incarnation (boot count) in which `node` was last a member since startup, or 0. */
  getIncarnation(node: NodeId): number {
    return this.#detector.getIncarnation(node);
  }

  /**
   * Returns the incarnation to address requests to, even if the node is down. Unlike `getIncarnation`, it
   * counts what peers report of non-members, and the incarnations that this node has helped recover.
   */
  getLatestIncarnation(node: NodeId): number {
    const detectedIncarnation = this.#detector.getLatestIncarnation(node);
    return this.#relearnedIncarnations.size === 0
      ? detectedIncarnation
      : Math.max(detectedIncarnation, this.#relearnedIncarnations.get(node) ?? 0);
  }

  /** Whether a pending change needs quorums of both rings. False only to reproduce the resulting bug. */
  get asksBothRings(): boolean {
    return this.#settings.jointQuorums;
  }

  /** Returns the key's replica set in the current ring, and then in the next one if a change is pending. */
  getReplicaSets(key: Key): readonly ReplicaSet[] {
    const arc = this.currentRing.findArc(key);
    const nextReplicas = this.getNextReplicas(key);
    if (nextReplicas !== undefined)
      return [
        this.#createCurrentReplicaSet(arc),
        this.#createReplicaSet(nextReplicas, this.epoch?.target ?? []),
      ];
    // The bounds check is for speed: V8 is slow at reading beyond the end of an array.
    let replicaSets = arc < this.#replicaSetsByArc.length ? this.#replicaSetsByArc[arc] : undefined;
    if (replicaSets === undefined) {
      replicaSets = [this.#createCurrentReplicaSet(arc)];
      this.#replicaSetsByArc[arc] = replicaSets;
    }
    return replicaSets;
  }

  /** Returns the key's replicas in the next ring, or undefined if no change is pending. */
  getNextReplicas(key: Key): readonly NodeId[] | undefined {
    const { ring } = this;
    return ring instanceof JointRing ? ring.next.preferenceList(key, this.#settings.replicas) : undefined;
  }

  /** Returns the key's replicas, primary first. During a ring change, those of both rings. */
  getReplicas(key: Key): readonly NodeId[] {
    return this.ring.preferenceList(key, this.#settings.replicas);
  }

  /** The quorum size in the current ring. */
  get quorum(): number {
    const { epoch } = this;
    return epoch === undefined
      ? this.#settings.quorum
      : majorityOfReplicas(this.#settings.replicas, epoch.owners.length);
  }

  get #followsDetector(): boolean {
    return this.#getEpoch === undefined;
  }

  #createCurrentReplicaSet(arc: number): ReplicaSet {
    const { replicas: replicationFactor, quorum } = this.#settings;
    const replicas = this.currentRing.preferenceListOfArc(arc, replicationFactor);
    if (!this.#followsDetector) return this.#createReplicaSet(replicas, this.epoch?.owners ?? []);
    // Without an agreed ring, the quorum is configured, and does not shrink with the number of members.
    return { replicas, quorum, majority: Math.max(quorum, majorityOf(replicationFactor)) };
  }

  #createReplicaSet(replicas: readonly NodeId[], owners: readonly Owner[]): ReplicaSet {
    const majority = majorityOfReplicas(this.#settings.replicas, owners.length);
    return { replicas, quorum: majority, majority };
  }

  #findMembers(): RingMembers {
    const { epoch } = this;
    this.#members ??= this.#followsDetector
      ? this.#detector.membersWithSeats()
      : toRingMembers(epoch === undefined ? [] : presentAndFutureOwners(epoch));
    return this.#members;
  }
}

function toRingMembers(owners: readonly Owner[]): RingMembers {
  return { ids: Int32Array.from(owners, ({ id }) => id), seats: Int32Array.from(owners, ({ seat }) => seat) };
}
