import type { NodeId } from '../../base/lib/numbers.ts';

/** After an address changes its node ID, its packets are dropped for this long: they may be stale. */
const STALE_PACKET_TICKS = 100;

/** A process on a host, as other processes see it. */
export interface StoreProcess {
  /** Where the simulated network reaches the process: the node ID that its host would normally run. */
  readonly address: NodeId;
  /** The node ID that the process claims. It differs from `address` on a copy of another node's disk. */
  readonly node: NodeId;
  /** Tells processes with the same node ID apart. See `NodeOptions.nonce`. */
  readonly nonce: number;
  /** Whether this process has recorded the process with this nonce as the rightful `node`. */
  readonly isRightfulNode: (node: NodeId, nonce: number) => boolean;
  readonly isUp: () => boolean;
}

/** The process that is accepted for a node ID, and the tick of its last message. */
interface Peer {
  readonly process: StoreProcess;
  heardAt: number;
}

/**
 * Models the connections between store processes, to decide which of two "duplicates" (processes that claim
 * the same node ID) a peer talks to. As in `src/cluster/server/grpc/mesh.ts`, the peer keeps the first one until that
 * process exits or goes silent, or until the other one is recorded as the rightful node.
 */
export class DuplicateArbiter {
  readonly #now: () => number;
  readonly #peerTimeoutTicks: number;
  /** The current process at each address, and the tick at which the address last changed its node ID. */
  readonly #processByAddress = new Map<NodeId, { process: StoreProcess; changedAt: number }>();
  /** For each process, the peer that it accepts for each node ID. */
  readonly #peers = new Map<StoreProcess, Map<NodeId, Peer>>();
  /** Processes that have backed off in favor of a duplicate, with the tick at which they may speak again. */
  readonly #backOffUntil = new Map<StoreProcess, number>();

  /** @param peerTimeoutTicks time after which a silent process is considered gone */
  constructor(now: () => number, peerTimeoutTicks: number) {
    this.#now = now;
    this.#peerTimeoutTicks = peerTimeoutTicks;
  }

  addProcess(process: StoreProcess): void {
    const previousProcess = this.#processByAddress.get(process.address)?.process;
    if (previousProcess !== undefined) this.#peers.delete(previousProcess);
    // The first process at an address is expected to have that address as its node ID.
    const keepsNodeId = (previousProcess?.node ?? process.address) === process.node;
    // A host that restarts as the same node is accepted immediately.
    const changedAt = keepsNodeId ? Number.NEGATIVE_INFINITY : this.#now();
    this.#processByAddress.set(process.address, { process, changedAt });
    this.#peers.set(process, new Map());
  }

  /** Returns the address at which `observer` reaches a node, or undefined if another node is there now. */
  findAddress(observer: StoreProcess, node: NodeId): NodeId | undefined {
    const peer = this.#peers.get(observer)?.get(node)?.process;
    if (peer !== undefined && this.#processByAddress.get(peer.address)?.process === peer) return peer.address;
    // Without an accepted peer, try the node's usual address, which equals its ID.
    const processAtAddress = this.#processByAddress.get(node)?.process;
    return processAtAddress === undefined || processAtAddress.node === node ? node : undefined;
  }

  /**
   * Decides who sent a packet that `observer` received from `address`, and accepts that process as a peer.
   * @returns the sender's node ID; `duplicate` if `observer` accepts another process for that ID; undefined
   * if the packet must be dropped
   */
  acceptPacket(observer: StoreProcess, address: NodeId): NodeId | 'duplicate' | undefined {
    const now = this.#now();
    const senderEntry = this.#processByAddress.get(address);
    const observerEntry = this.#processByAddress.get(observer.address);
    // Without an entry for both ends there is nothing to arbitrate, and an address is its node's ID.
    if (senderEntry === undefined || observerEntry?.process !== observer) return address;
    if (now - Math.max(senderEntry.changedAt, observerEntry.changedAt) < STALE_PACKET_TICKS) return undefined;
    const { process } = senderEntry;
    // Duplicates do not talk to each other, and a process that has backed off talks to nobody.
    if (process.node === observer.node || (this.#backOffUntil.get(process) ?? 0) > now) return undefined;
    const peers = this.#peers.get(observer);
    const knownPeer = peers?.get(process.node);
    const isRival = knownPeer !== undefined && knownPeer.process !== process;
    if (isRival && !this.#canReplace(observer, knownPeer, process)) return 'duplicate';
    peers?.set(process.node, { process, heardAt: now });
    return process.node;
  }

  /** Closes a process's connections and silences it for `ticks`, so that peers can accept its duplicate. */
  backOff(process: StoreProcess, ticks: number): void {
    this.#backOffUntil.set(process, this.#now() + ticks);
    for (const peers of this.#peers.values())
      if (peers.get(process.node)?.process === process) peers.delete(process.node);
  }

  /** Whether `observer` gives up the peer that it has accepted so far in favor of `candidate`. */
  #canReplace(observer: StoreProcess, { process, heardAt }: Peer, candidate: StoreProcess): boolean {
    const isGone = this.#processByAddress.get(process.address)?.process !== process || !process.isUp();
    return (
      isGone ||
      this.#now() - heardAt >= this.#peerTimeoutTicks ||
      observer.isRightfulNode(candidate.node, candidate.nonce)
    );
  }
}
