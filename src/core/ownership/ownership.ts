import type { RandomStream } from '../../lib/random.ts';
import { draw, scale } from '../../lib/random.ts';
import type { WriteAheadLog } from '../durability/write-ahead-log.ts';
import type { Effects } from '../effect.ts';
import type { Identity } from '../identity/identity.ts';
import type { NodeId } from '../ids.ts';
import { nodeId } from '../ids.ts';
import type { Seat } from '../membership/seat.ts';
import type { Message } from '../message.ts';
import type { Ring } from '../ring/ring.ts';
import type { Settings } from '../settings.ts';
import type { Tick } from '../time.ts';
import { timer } from '../timer.ts';
import type { Epoch, Owner } from './epoch.ts';
import { createFirstEpoch, findOwner, isSameCluster, presentAndFutureOwners } from './epoch.ts';
import type { EpochConsensusMessage } from './epoch-consensus.ts';
import { EpochConsensus } from './epoch-consensus.ts';
import { EarlyMessages, replyWithEpoch } from './epoch-fence.ts';
import { OperatorRequests } from './operator-requests.ts';
import { isIncomplete, isTooSmall } from './owner-count.ts';
import type { OwnershipMessage } from './ownership-message.ts';
import type { RingChangeRequest } from './ring-change-request.ts';
import { isInPendingChange } from './ring-change-request.ts';
import { RingLeader } from './ring-leader.ts';

const RING_TIMER = timer('ring');

/** Options of `Ownership`, with the functions of other parts of the node that it calls. */
interface OwnershipOptions {
  readonly id: NodeId;
  readonly incarnation: number;
  readonly seat: Seat;
  readonly settings: Settings;
  /** Undefined where processes are not asked to prove which node they are. */
  readonly identity: Identity | undefined;
  readonly founders: readonly Pick<Owner, 'id' | 'seat'>[];
  /** Nodes that this one replaces: they are gone for good with their disks. Ascending. */
  readonly replaces: readonly NodeId[];
  /** Nodes to ask for the ring while this node knows no others. */
  readonly introducers: readonly NodeId[];
  readonly log: WriteAheadLog;
  readonly random: RandomStream;
  /** Whether this node's failure detector takes that node to be up. */
  readonly isUp: (node: NodeId) => boolean;
  /** All other nodes that the failure detector knows, ascending. A change makes a new array. */
  readonly knownNodes: () => Int32Array;
  /** Asks that node for its member list. */
  readonly requestMembers: (node: NodeId, now: Tick, effects: Effects) => void;
  /** The ring of the owners in effect, without a pending change. */
  readonly ringInEffect: () => Ring;
  /**
   * Whether every record that this node held when the epoch took effect has reached the replicas that the epoch
   * wants.
   */
  readonly hasHandedOver: () => boolean;
  /**
   * Called when another epoch takes effect. `mustDiscardData`: this node was not an owner all the time since its last
   * epoch, so its records may be outdated.
   */
  readonly onEpochAdopted: (mustDiscardData: boolean) => void;
}

/**
 * The agreed ring, as one node knows it. An epoch takes effect on a node as soon as it is durable there. From
 * then on the node refuses messages for earlier epochs, and keeps messages for later ones until it has adopted
 * them.
 */
export class Ownership {
  readonly #options: OwnershipOptions;
  readonly #consensus: EpochConsensus;
  readonly #leader: RingLeader;
  readonly #earlyMessages = new EarlyMessages();
  readonly #operatorRequests: OperatorRequests;
  /** The next epoch, while it is appended to the log but not durable yet. */
  #adopting: Epoch | undefined;
  #hasLeft = false;
  /** After its joining was undone, this node does not ask again before this tick. */
  #joinNotBefore = 0;
  /** The result of `#findPeers`, with the values that it was computed from. */
  #peers: {
    readonly epoch: Epoch | undefined;
    readonly detectedNodes: Int32Array | undefined;
    readonly all: readonly NodeId[];
  } = { epoch: undefined, detectedNodes: undefined, all: [] };
  /** Number of gossip rounds, a coordinate of the random choice of a peer. */
  #rounds = 0;

  constructor(options: OwnershipOptions) {
    const { id, incarnation, settings, log, random, isUp } = options;
    this.#options = options;
    this.#leader = new RingLeader(settings, (node) => node === id || isUp(node));
    this.#consensus = new EpochConsensus({
      id,
      incarnation,
      log,
      random,
      intervalTicks: settings.ringIntervalTicks,
    });
    this.#operatorRequests = new OperatorRequests(log);
    this.#updateHasLeft();
  }

  /** The epoch in effect on this node; undefined until the node learns of one. */
  get epoch(): Epoch | undefined {
    return this.#options.log.state.epoch;
  }

  /** The number of the epoch in effect; 0 if there is none. */
  get number(): number {
    return this.epoch?.number ?? 0;
  }

  /** An operator has asked this node to leave the ring. It does not ask to join again in this incarnation. */
  get hasLeft(): boolean {
    return this.#hasLeft;
  }

  /**
   * For observers: the ring leader and, if it is this node and a change is pending, the owners that still have
   * records to send.
   */
  leaderStatus(): { readonly holder: NodeId; readonly missing: readonly NodeId[] | undefined } | undefined {
    const { epoch } = this;
    const holder = epoch === undefined ? undefined : this.#leader.findLeader(epoch);
    if (epoch === undefined || holder === undefined) return undefined;
    const isLeadingChange = holder === this.#options.id && epoch.target !== undefined;
    return { holder, missing: isLeadingChange ? this.#leader.ownersHandingOver(epoch) : undefined };
  }

  start(now: Tick, effects: Effects): void {
    const { founders, id, log, settings } = this.#options;
    const isFounder = founders.some((founder) => founder.id === id);
    if (this.epoch === undefined && isFounder && log.state.lostKeys.size === 0)
      this.#adopt(createFirstEpoch(founders, settings.cluster), now, effects);
    effects.setTimer(RING_TIMER, settings.ringIntervalTicks);
  }

  /**
   * Whether writes have to wait for the next epoch: the ring is too small for a quorum of replicas, and a node is
   * about to join. Otherwise a ring of one node is intended, and serves writes.
   */
  awaitsOwners(now: Tick): boolean {
    const { epoch } = this;
    const { replicas, expectedOwners } = this.#options.settings;
    if (epoch === undefined) return false;
    if (isIncomplete(epoch, expectedOwners)) return true;
    if (!isTooSmall(epoch, replicas)) return false;
    if (findOwner(epoch, this.#options.id) === undefined) return this.#ownJoinRequest(epoch, now).length > 0;
    return this.#consensus.mayVote(epoch.number + 1) && this.#leader.isAskedToAdmit(epoch);
  }

  /**
   * A node has joined the cluster. In the first epoch no node can have been removed, so an unknown node wants to join
   * the ring; the leader need not wait for its request.
   */
  memberJoined(node: NodeId, seat: Seat, now: Tick): void {
    const { epoch } = this;
    if (epoch?.number !== 1 || !isTooSmall(epoch, this.#options.settings.replicas)) return;
    if (findOwner(epoch, node) === undefined) this.#leader.addRequest({ kind: 'join', node, seat }, now);
  }

  /** Takes a ring change request from an operator. */
  requestChange(request: RingChangeRequest, now: Tick, effects: Effects): void {
    if (request.kind === 'leave' && request.node === this.#options.id) this.#hasLeft = true;
    this.#operatorRequests.add(request, effects);
    this.#sendChangeRequests(now, effects);
  }

  elapsed(now: Tick, effects: Effects): void {
    const { settings, identity } = this.#options;
    this.#rounds += 1;
    const { epoch } = this;
    if (epoch !== undefined) this.#leader.updatePresence(epoch, now);
    identity?.elapsed(epoch, effects);
    this.#gossip(now, effects);
    this.#sendChangeRequests(now, effects);
    if (epoch !== undefined && this.#leader.findLeader(epoch) === this.#options.id)
      this.#advanceChange(epoch, now, effects);
    effects.setTimer(RING_TIMER, settings.ringIntervalTicks);
  }

  /**
   * @returns whether to process the message now. If not, the sender is sent the newer ring, or the message
   * waits and this node asks for the ring that it lacks.
   */
  isForThisEpoch(from: NodeId, message: Message, effects: Effects): boolean {
    const { epoch, number } = this;
    const { inEpoch = number } = message;
    if (inEpoch === number && this.#adopting === undefined) return true;
    if (epoch !== undefined && inEpoch < number) {
      effects.send(from, { kind: 'ring', epoch });
      return false;
    }
    this.#earlyMessages.add(from, message);
    if (inEpoch > (this.#adopting?.number ?? number)) effects.send(from, { kind: 'ring-wanted' });
    return false;
  }

  /** The messages that waited for the epoch that has just taken effect. */
  takeEarlyMessages(): readonly { readonly from: NodeId; readonly message: Message }[] {
    return this.#adopting === undefined ? this.#earlyMessages.takeAll() : [];
  }

  receive(from: NodeId, message: OwnershipMessage, now: Tick, effects: Effects): void {
    const { epoch, number } = this;
    const { identity, isUp } = this.#options;
    switch (message.kind) {
      case 'epoch':
      case 'ring-wanted':
        return replyWithEpoch(from, message, epoch, effects);
      case 'ring':
        return this.#adopt(message.epoch, now, effects);
      case 'wish':
        return this.#leader.addRequest(message.wish, now);
      case 'report':
        if (message.epoch === number && this.#adopting === undefined && this.#options.hasHandedOver())
          effects.send(from, { kind: 'reported', epoch: number });
        return;
      case 'reported':
        if (message.epoch === number) this.#leader.recordHandOver(from, number);
        return;
      case 'claim':
      case 'claimed':
        return identity?.receive(from, message, isUp(from), now, effects);
      default:
        return this.#receiveConsensus(from, message, now, effects);
    }
  }

  #receiveConsensus(from: NodeId, message: EpochConsensusMessage, now: Tick, effects: Effects): void {
    const { epoch, number } = this;
    const slot = message.kind === 'accept-epoch' ? message.epoch.number : message.slot;
    if (epoch !== undefined && slot <= number) return effects.send(from, { kind: 'ring', epoch });
    // Only a node that knows the epoch before the proposed one may vote.
    if (slot > number + 1) return effects.send(from, { kind: 'ring-wanted' });
    const decided = this.#consensus.receive(from, message, effects);
    if (decided === undefined || epoch === undefined) return;
    const recipients = new Set(
      [...presentAndFutureOwners(epoch), ...presentAndFutureOwners(decided)].map(({ id }) => id),
    );
    for (const id of recipients) effects.send(id, { kind: 'ring', epoch: decided });
    this.#adopt(decided, now, effects);
  }

  /** The epoch takes effect as soon as it is durable. */
  #adopt(epoch: Epoch, now: Tick, effects: Effects): void {
    const { id, log, onEpochAdopted, settings } = this.#options;
    const previousEpoch = this.epoch;
    if (!isSameCluster(epoch, settings.cluster, previousEpoch)) return;
    if (epoch.number <= (this.#adopting?.number ?? this.number)) return;
    const mustDiscardData =
      previousEpoch !== undefined && settings.discardWhenOut && !hasBeenOwnerSince(previousEpoch, epoch, id);
    this.#adopting = epoch;
    log.append({ kind: 'epoch', epoch, anew: mustDiscardData }, effects, () => {
      this.#consensus.abandonProposal();
      if (
        previousEpoch?.target?.some((owner) => owner.id === id) === true &&
        findOwner(epoch, id) === undefined
      )
        this.#joinNotBefore = now + settings.joinPatienceTicks;
      if (this.#adopting === epoch) this.#adopting = undefined;
      effects.note({
        kind: 'epoch-adopted',
        epoch: epoch.number,
        owners: epoch.owners.map((owner) => owner.id),
        ...(epoch.target === undefined ? {} : { target: epoch.target.map((owner) => owner.id) }),
      });
      onEpochAdopted(mustDiscardData);
    });
  }

  /**
   * Sends the number of this node's epoch to one random peer. Whichever of the two has the older epoch then gets the newer ring. An owner
   * that the failure detector does not know is asked for its members: otherwise two nodes that joined late
   * through each other would know only each other.
   */
  #gossip(now: Tick, effects: Effects): void {
    const { random, knownNodes, requestMembers } = this.#options;
    const { epoch } = this;
    const detectedNodes = knownNodes();
    const peers = this.#findPeers(epoch, detectedNodes);
    const peer = peers[scale(draw(random, 0, this.#rounds, 1, 0), peers.length)];
    if (peer === undefined) return;
    effects.send(peer, { kind: 'epoch', number: this.number });
    if (!detectedNodes.includes(peer) && findOwner(epoch, peer) !== undefined)
      requestMembers(peer, now, effects);
  }

  /** All nodes known from the epoch, the failure detector or the configuration, ascending, without this one. */
  #findPeers(epoch: Epoch | undefined, detectedNodes: Int32Array): readonly NodeId[] {
    if (this.#peers.epoch === epoch && this.#peers.detectedNodes === detectedNodes) return this.#peers.all;
    const { id, introducers } = this.#options;
    const owners = epoch === undefined ? [] : presentAndFutureOwners(epoch).map((owner) => owner.id);
    const all = new Set<number>([...owners, ...detectedNodes, ...introducers]);
    all.delete(id);
    const peers = Array.from(all, nodeId).sort((a, b) => a - b);
    this.#peers = { epoch, detectedNodes, all: peers };
    return peers;
  }

  /** Sends open requests to the ring leader, except those that the pending change fulfils. */
  #sendChangeRequests(now: Tick, effects: Effects): void {
    const { epoch } = this;
    if (epoch === undefined) return;
    const requests = this.#operatorRequests.removeFulfilled(epoch, effects);
    this.#updateHasLeft();
    const leader = this.#leader.findLeader(epoch);
    for (const request of [...requests, ...this.#ownJoinRequest(epoch, now)]) {
      if (isInPendingChange(request, epoch) || leader === undefined) continue;
      if (leader === this.#options.id) this.#leader.addRequest(request, now);
      else effects.send(leader, { kind: 'wish', wish: request });
    }
  }

  /**
   * While this node is an owner, the request to leave counts as long as it is on disk: it survives a restart,
   * and an operator can cancel it.
   */
  #updateHasLeft(): void {
    const { id } = this.#options;
    if (findOwner(this.epoch, id) !== undefined) this.#hasLeft = this.#operatorRequests.hasLeaveRequest(id);
  }

  /**
   * A node that owns nothing asks to join, unless an operator asked it to leave or its last attempt was undone
   * recently.
   */
  #ownJoinRequest(epoch: Epoch, now: Tick): readonly RingChangeRequest[] {
    const { id, seat, replaces } = this.#options;
    if (findOwner(epoch, id) !== undefined || this.#hasLeft || now < this.#joinNotBefore) return [];
    return [{ kind: 'join', node: id, seat, ...(replaces.length === 0 ? {} : { replaces }) }];
  }

  #advanceChange(epoch: Epoch, now: Tick, effects: Effects): void {
    if (this.#adopting !== undefined || this.#consensus.isProposing(now)) return;
    const ring = this.#options.ringInEffect();
    const next = this.#leader.planNextEpoch(epoch, ring, now);
    if (next !== undefined) {
      const lost = this.#leader.lostOwners(epoch);
      const arcs = this.#leader.countEndangeredArcs(epoch, ring);
      if (lost.length > 0) effects.note({ kind: 'owners-given-up', owners: lost, arcs, of: ring.arcCount });
      const voters = epoch.owners.map((owner) => owner.id);
      return this.#consensus.propose(next, voters, lost, now, effects);
    }
    if (epoch.target === undefined || epoch.paused === true) return;
    for (const node of this.#leader.ownersHandingOver(epoch))
      effects.send(node, { kind: 'report', epoch: epoch.number });
  }
}

/** Whether a node was an owner, or about to become one, all the time between two epochs. */
function hasBeenOwnerSince(previousEpoch: Epoch, epoch: Epoch, id: NodeId): boolean {
  const owner = findOwner(epoch, id);
  const previousOwner = findOwner(previousEpoch, id);
  return owner !== undefined && previousOwner !== undefined && owner.since === previousOwner.since;
}
