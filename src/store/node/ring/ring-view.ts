import { finishHash, mixHash } from '../../../base/lib/hash.ts';
import type { Key, NodeId } from '../../../base/model/ids.ts';
import type { MembershipView } from '../core/membership/detector.ts';
import type { KeyQuorum } from '../core/ring/key-quorum.ts';
import { RingQuorum } from '../core/ring/key-quorum.ts';
import type { QuorumSize } from '../core/ring/member-ring.ts';
import { MemberRing } from '../core/ring/member-ring.ts';
import type { ReplicaPlacement, Ring } from '../core/ring/ring.ts';
import type { RingCache } from '../core/ring/ring-cache.ts';
import type { RingMembers } from '../core/ring/ring-members.ts';
import { type Epoch, type Owner, presentAndFutureOwners } from '../ownership/epoch.ts';
import { majorityOfReplicas } from '../ownership/owner-count.ts';
import type { Settings } from '../settings.ts';
import { JointQuorum, JointRing } from './joint-ring.ts';

/**
 * The core's ring, with epochs.
 *
 * With `agreedRing`, the members come from the current epoch (the agreed set of owners), including the target
 * owners of a pending change. Otherwise they come from the failure detector. Everything derived from the
 * members is computed lazily and cached until `invalidate`.
 */
export class RingView extends MemberRing {
  readonly #asksBothRings: boolean;
  /** Undefined if the ring follows the failure detector. */
  readonly #getEpoch: (() => Epoch | undefined) | undefined;
  readonly #relearnedIncarnations: ReadonlyMap<NodeId, number>;
  #jointRing: JointRing | undefined;
  #members: RingMembers | undefined;
  #others: readonly NodeId[] | undefined;
  #fingerprint: number | undefined;

  constructor(options: {
    readonly detector: MembershipView;
    readonly settings: Settings;
    readonly rings: RingCache;
    readonly getEpoch: (() => Epoch | undefined) | undefined;
    /** The peers that this node has helped recover from disk damage, with their incarnation at the time. */
    readonly relearnedIncarnations: ReadonlyMap<NodeId, number>;
  }) {
    super(options.detector, options.settings, options.rings);
    this.#asksBothRings = options.settings.jointQuorums;
    this.#getEpoch = options.getEpoch;
    this.#relearnedIncarnations = options.relearnedIncarnations;
  }

  /** Clears the caches. Must be called after every change of the epoch or the members. */
  override invalidate(): void {
    super.invalidate();
    this.#jointRing = undefined;
    this.#members = undefined;
    this.#others = undefined;
    this.#fingerprint = undefined;
  }

  /** Where keys go: `currentRing`, joined with the next ring during a change. A new object per change. */
  override get ring(): ReplicaPlacement {
    const nextOwners = this.epoch?.target;
    if (nextOwners === undefined) return this.currentRing;
    this.#jointRing ??= new JointRing(this.currentRing, this.getRingOf(nextOwners));
    return this.#jointRing;
  }

  getRingOf(owners: readonly Owner[]): Ring {
    return this.ringCache.getRing(toRingMembers(owners), this.currentRing);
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

  override isMember(node: NodeId): boolean {
    return this.#followsDetector ? super.isMember(node) : this.members.includes(node);
  }

  /** Whether all owners are up and no change is pending. */
  get isStableAndAllUp(): boolean {
    const { epoch } = this;
    return epoch !== undefined && epoch.target === undefined && this.others.every((node) => this.isUp(node));
  }

  /** Returns the first `count` distinct nodes clockwise from the key: its replicas, then their successors. */
  clockwise(key: Key, count: number): readonly NodeId[] {
    return this.ring.clockwise(key, count);
  }

  /** Whether the failure detector suspects the node. */
  isSuspected(node: NodeId): boolean {
    return this.detector.isSuspected(node);
  }

  /** This node's ID. */
  get self(): NodeId {
    return this.detector.self;
  }

  /** All members except this node, ascending. */
  get others(): readonly NodeId[] {
    this.#others ??= Array.from(this.members, (id) => id as NodeId).filter((id) => id !== this.self);
    return this.#others;
  }

  /** Returns the incarnation (boot count) in which `node` was last a member since startup, or 0. */
  getIncarnation(node: NodeId): number {
    return this.detector.getIncarnation(node);
  }

  /**
   * Returns the incarnation to address requests to, even if the node is down. Unlike `getIncarnation`, it
   * counts what peers report of non-members, and the incarnations that this node has helped recover.
   */
  getLatestIncarnation(node: NodeId): number {
    const detectedIncarnation = this.detector.getLatestIncarnation(node);
    return this.#relearnedIncarnations.size === 0
      ? detectedIncarnation
      : Math.max(detectedIncarnation, this.#relearnedIncarnations.get(node) ?? 0);
  }

  override getQuorum(key: Key, size: QuorumSize): KeyQuorum {
    const current = super.getQuorum(key, size);
    const next = this.getNextQuorum(key, size);
    if (next === undefined) return current;
    // `jointQuorums` is off only to reproduce the bug that they prevent.
    return this.#asksBothRings ? new JointQuorum(current, next) : next;
  }

  /** With an agreed ring, every quorum is a majority of the replicas that its owners can hold. */
  override countNeeded(size: QuorumSize, owners = this.epoch?.owners): number {
    if (owners === undefined || size === 'one') return super.countNeeded(size);
    return majorityOfReplicas(this.settings.replicas, owners.length);
  }

  /** Returns the key's replicas, without those that a pending change adds. */
  getCurrentReplicas(key: Key): readonly NodeId[] {
    return this.currentRing.preferenceList(key, this.settings.replicas);
  }

  /** Returns the key's quorum in the next ring, or undefined if no change is pending. */
  getNextQuorum(key: Key, size: QuorumSize = 'majority'): RingQuorum | undefined {
    const { ring } = this;
    if (!(ring instanceof JointRing)) return undefined;
    const replicas = ring.next.preferenceList(key, this.settings.replicas);
    return new RingQuorum(replicas, this.countNeeded(size, this.epoch?.target));
  }

  protected override listCurrentMembers(): RingMembers {
    return this.#followsDetector ? this.#findMembers() : toRingMembers(this.epoch?.owners ?? []);
  }

  get #followsDetector(): boolean {
    return this.#getEpoch === undefined;
  }

  #findMembers(): RingMembers {
    const { epoch } = this;
    this.#members ??= this.#followsDetector
      ? super.listCurrentMembers()
      : toRingMembers(epoch === undefined ? [] : presentAndFutureOwners(epoch));
    return this.#members;
  }
}

function toRingMembers(owners: readonly Owner[]): RingMembers {
  return { ids: Int32Array.from(owners, ({ id }) => id), seats: Int32Array.from(owners, ({ seat }) => seat) };
}
