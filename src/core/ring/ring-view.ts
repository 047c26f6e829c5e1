import { absorb, finish } from '../../lib/hash.ts';
import type { Key, NodeId } from '../ids.ts';
import type { MembershipView } from '../membership/detector.ts';
import type { Epoch, Owner } from '../ownership/epoch.ts';
import { presentAndFutureOwners } from '../ownership/epoch.ts';
import { majorityOfReplicas } from '../ownership/owner-count.ts';
import type { Settings } from '../settings.ts';
import type { ReplicaPlacement } from './joint-ring.ts';
import { JointRing } from './joint-ring.ts';
import type { Ring } from './ring.ts';
import type { RingCache } from './ring-cache.ts';
import type { RingMembers } from './ring-members.ts';

/** The replicas of a key in one ring, and how many of them make a quorum. */
interface ReplicaSet {
  readonly replicas: readonly NodeId[];
  /** How many of them must reply to a write (W) or a read (R). */
  readonly quorum: number;
  /** More than half of the replicas that a key should have, even if fewer exist: any two majorities overlap. */
  readonly majority: number;
}

/**
 * The ring as one node sees it now: the owners of the agreed epoch and of a pending change, or, if nothing is
 * agreed on, the members that the failure detector knows. Rings are built when they are needed.
 */
export class RingView {
  readonly #detector: MembershipView;
  readonly #settings: Settings;
  readonly #rings: RingCache;
  /** The agreed epoch; undefined if the ring follows the failure detector. */
  readonly #getEpoch: (() => Epoch | undefined) | undefined;
  readonly #relearnedIncarnations: ReadonlyMap<NodeId, number>;
  #ring: Ring | undefined;
  /** The ring before the last change, from which the next one takes most tokens. */
  #previousRing: Ring | undefined;
  #jointRing: JointRing | undefined;
  #members: RingMembers | undefined;
  #others: readonly NodeId[] | undefined;
  #fingerprint: number | undefined;
  /** Replicas of the keys in each arc of the ring in effect. Not used while a change is pending. */
  #replicaSets: (readonly ReplicaSet[])[] = [];

  constructor(options: {
    readonly detector: MembershipView;
    readonly settings: Settings;
    readonly rings: RingCache;
    readonly getEpoch: (() => Epoch | undefined) | undefined;
    /** The incarnations of nodes that have lost entries and were told what to hold. */
    readonly relearnedIncarnations: ReadonlyMap<NodeId, number>;
  }) {
    this.#detector = options.detector;
    this.#settings = options.settings;
    this.#rings = options.rings;
    this.#getEpoch = options.getEpoch;
    this.#relearnedIncarnations = options.relearnedIncarnations;
  }

  /** Must be called after each change of epoch or members: the rings are rebuilt when they are needed. */
  invalidate(): void {
    this.#previousRing = this.#ring ?? this.#previousRing;
    this.#ring = undefined;
    this.#jointRing = undefined;
    this.#members = undefined;
    this.#others = undefined;
    this.#fingerprint = undefined;
    this.#replicaSets = [];
  }

  /** The ring in effect. */
  get inEffect(): Ring {
    this.#ring ??= this.#rings.getRing(
      this.#getEpoch === undefined ? this.#findMembers() : toRingMembers(this.epoch?.owners ?? []),
      this.#previousRing,
    );
    return this.#ring;
  }

  /** The ring in effect, together with the next one while a change is pending. Each change makes a new object. */
  get ring(): ReplicaPlacement {
    const nextOwners = this.epoch?.target;
    if (nextOwners === undefined) return this.inEffect;
    this.#jointRing ??= new JointRing(
      this.inEffect,
      this.#rings.getRing(toRingMembers(nextOwners), this.inEffect),
    );
    return this.#jointRing;
  }

  /** The epoch in effect; undefined if nothing is agreed on. */
  get epoch(): Epoch | undefined {
    return this.#getEpoch?.();
  }

  /** All present and future owners, ascending. */
  get members(): Int32Array {
    return this.#findMembers().ids;
  }

  /** Equal for two nodes that see the same members with the same seats in the same epoch. */
  get fingerprint(): number {
    this.#fingerprint ??= finish(
      this.#findMembers().seats.reduce(
        absorb,
        this.members.reduce(absorb, this.members.length + (this.epoch?.number ?? 0)),
      ),
    );
    return this.#fingerprint;
  }

  isMember(node: NodeId): boolean {
    return this.#getEpoch === undefined ? this.#detector.isMember(node) : this.members.includes(node);
  }

  /** Whether all owners are up and no change is pending. */
  get isComplete(): boolean {
    const { epoch } = this;
    return epoch !== undefined && epoch.target === undefined && this.others.every((node) => this.isUp(node));
  }

  /** Whether the node is a member of the ring and up. */
  isPresentMember(node: NodeId): boolean {
    return this.isMember(node) && this.isUp(node);
  }

  /** Whether this node has heard of that one since it started, and does not suspect it. */
  isUp(node: NodeId): boolean {
    const detector = this.#detector;
    return detector.isMember(node) && detector.getIncarnation(node) > 0 && !detector.isSuspected(node);
  }

  /** The first `count` distinct nodes clockwise from the key: its replicas, and the nodes after them. */
  clockwise(key: Key, count: number): readonly NodeId[] {
    return this.ring.clockwise(key, count);
  }

  /** Whether the failure detector suspects the node. */
  isSuspected(node: NodeId): boolean {
    return this.#detector.isSuspected(node);
  }

  /** The node that has this view. */
  get self(): NodeId {
    return this.#detector.self;
  }

  /** All members except this node, ascending. */
  get others(): readonly NodeId[] {
    this.#others ??= Array.from(this.members, (id) => id as NodeId).filter(
      (id) => id !== this.#detector.self,
    );
    return this.#others;
  }

  /** The newest incarnation that this node has heard of since it started; 0 if none. */
  getIncarnation(node: NodeId): number {
    return this.#detector.getIncarnation(node);
  }

  /**
   * The newest incarnation that is known of a node, even if it is down now: requests are addressed to it. It is at
   * least the incarnation to which this node has reported lost entries.
   */
  getLatestIncarnation(node: NodeId): number {
    const detectedIncarnation = this.#detector.getLatestIncarnation(node);
    return this.#relearnedIncarnations.size === 0
      ? detectedIncarnation
      : Math.max(detectedIncarnation, this.#relearnedIncarnations.get(node) ?? 0);
  }

  /** Whether a pending change needs quorums of both rings. False only to reproduce the bug that this prevents. */
  get asksBothRings(): boolean {
    return this.#settings.jointQuorums;
  }

  /** The replicas of a key in the ring in effect, and in the pending one if there is one. */
  getReplicaSets(key: Key): readonly ReplicaSet[] {
    const arc = this.inEffect.findArc(key);
    const nextReplicas = this.getNextReplicas(key);
    if (nextReplicas !== undefined)
      return [this.#replicaSetInEffect(arc), this.#createReplicaSet(nextReplicas, this.epoch?.target ?? [])];
    let replicaSets = arc < this.#replicaSets.length ? this.#replicaSets[arc] : undefined;
    if (replicaSets === undefined) {
      replicaSets = [this.#replicaSetInEffect(arc)];
      this.#replicaSets[arc] = replicaSets;
    }
    return replicaSets;
  }

  /** @param arc number of an arc of the ring in effect */
  #replicaSetInEffect(arc: number): ReplicaSet {
    const { replicas, quorum } = this.#settings;
    const replicaList = this.inEffect.preferenceListOfArc(arc, replicas);
    if (this.#getEpoch !== undefined) return this.#createReplicaSet(replicaList, this.epoch?.owners ?? []);
    return { replicas: replicaList, quorum, majority: Math.max(quorum, Math.floor(replicas / 2) + 1) };
  }

  /** The replicas of a key in the pending ring, if there is one. */
  getNextReplicas(key: Key): readonly NodeId[] | undefined {
    const { ring } = this;
    return ring instanceof JointRing ? ring.next.preferenceList(key, this.#settings.replicas) : undefined;
  }

  getReplicas(key: Key): readonly NodeId[] {
    return this.ring.preferenceList(key, this.#settings.replicas);
  }

  /** Size of a quorum in the ring in effect. */
  get quorum(): number {
    const { epoch } = this;
    return epoch === undefined
      ? this.#settings.quorum
      : majorityOfReplicas(this.#settings.replicas, epoch.owners.length);
  }

  #createReplicaSet(replicas: readonly NodeId[], owners: readonly Owner[]): ReplicaSet {
    const majority = majorityOfReplicas(this.#settings.replicas, owners.length);
    return { replicas, quorum: majority, majority };
  }

  #findMembers(): RingMembers {
    const { epoch } = this;
    this.#members ??=
      this.#getEpoch === undefined
        ? this.#detector.membersWithSeats()
        : toRingMembers(epoch === undefined ? [] : presentAndFutureOwners(epoch));
    return this.#members;
  }
}

function toRingMembers(owners: readonly Owner[]): RingMembers {
  return { ids: Int32Array.from(owners, ({ id }) => id), seats: Int32Array.from(owners, ({ seat }) => seat) };
}
