import { draw, type RandomStream, scale } from '../../../base/lib/random.ts';
import { type NodeId, nodeId } from '../../../base/model/ids.ts';
import type { Tick } from '../../../base/model/time.ts';
import type { Effects } from '../effect.ts';
import { type Epoch, findOwner, presentAndFutureOwners } from './epoch.ts';

/** Keeps the choice of a gossip peer independent of the random timeouts of `EpochConsensus`. */
const GOSSIP_PEER_DRAW = 1;

export interface EpochGossipOptions {
  readonly id: NodeId;
  readonly random: RandomStream;
  /** The seed nodes to ask for the ring while this node knows no others. */
  readonly introducers: readonly NodeId[];
  /** Returns the other nodes that the failure detector knows, sorted: the same array until they change. */
  readonly knownNodes: () => Int32Array;
  /** Asks a node for its member list. */
  readonly requestMembers: (node: NodeId, now: Tick, effects: Effects) => void;
}

/** Spreads the number of the newest epoch. `handleEpochGossip` is the receiving side. */
export class EpochGossip {
  readonly #options: EpochGossipOptions;
  /** The cached result of `#findPeers`, with the inputs that it was computed from. */
  #peerCache: {
    readonly epoch: Epoch | undefined;
    readonly detectedNodes: Int32Array | undefined;
    readonly peers: readonly NodeId[];
  } = { epoch: undefined, detectedNodes: undefined, peers: [] };
  /** The number of gossip rounds so far. Indexes the random stream that picks a peer. */
  #gossipRoundCount = 0;

  constructor(options: EpochGossipOptions) {
    this.#options = options;
  }

  /**
   * Sends this node's epoch number to a random peer, so that whichever is behind catches up. If the peer is
   * an owner unknown to the failure detector, also asks for its member list. Otherwise two late nodes that
   * joined through each other might never learn of the rest.
   */
  send(epoch: Epoch | undefined, now: Tick, effects: Effects): void {
    const { random, knownNodes, requestMembers } = this.#options;
    this.#gossipRoundCount += 1;
    const detectedNodes = knownNodes();
    const peers = this.#findPeers(epoch, detectedNodes);
    // The arguments of `draw` only select a number from the stream. The zeros are unused coordinates.
    const randomValue = draw(random, 0, this.#gossipRoundCount, GOSSIP_PEER_DRAW, 0);
    const peer = peers[scale(randomValue, peers.length)];
    if (peer === undefined) return;
    effects.send(peer, { kind: 'epoch', number: epoch?.number ?? 0 });
    if (!detectedNodes.includes(peer) && findOwner(epoch, peer) !== undefined)
      requestMembers(peer, now, effects);
  }

  /** Returns the other nodes known from the epoch, the failure detector or the configuration, sorted. */
  #findPeers(epoch: Epoch | undefined, detectedNodes: Int32Array): readonly NodeId[] {
    const cache = this.#peerCache;
    if (cache.epoch === epoch && cache.detectedNodes === detectedNodes) return cache.peers;
    const { id, introducers } = this.#options;
    const owners = epoch === undefined ? [] : presentAndFutureOwners(epoch).map((owner) => owner.id);
    const peerIds = new Set<number>([...owners, ...detectedNodes, ...introducers]);
    peerIds.delete(id);
    const peers = Array.from(peerIds, nodeId).sort((a, b) => a - b);
    this.#peerCache = { epoch, detectedNodes, peers };
    return peers;
  }
}
