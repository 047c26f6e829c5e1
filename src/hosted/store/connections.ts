import type { NodeId } from '../../lib/numbers.ts';

/** Longest time for which packets of the previous process can still arrive. Unit: ticks. */
const STALE_PACKET_TICKS = 100;

/** A process on a host, as other processes see it. */
export interface StoreProcess {
  /** The address of its host. */
  readonly address: NodeId;
  /**
   * The identity that it claims. It is that of another host's node if the process works with a copy of that
   * node's disk.
   */
  readonly node: NodeId;
  /** The nonce of the process: see `NodeOptions.name`. */
  readonly name: number;
  /** Whether this process remembers the process with that nonce as the one that runs as `node`. */
  readonly isKnown: (node: NodeId, name: number) => boolean;
  /** Whether the process still runs. */
  readonly isUp: () => boolean;
}

/** A process that was accepted under the identity that it claims, and the time of its last message. */
interface Peer {
  readonly process: StoreProcess;
  heardAt: number;
}

/**
 * Simulates the connections between real processes, to decide which one is accepted if two claim the same identity. As
 * in `src/live/grpc/mesh.ts`, each process accepts one of them: the first, until that one has ended or was silent for
 * longer than a connection lasts, or until the other is remembered as the node.
 */
export class Connections {
  readonly #now: () => number;
  readonly #silenceTicks: number;
  /** For each address its process, and the time when that started. */
  readonly #processes = new Map<NodeId, { readonly process: StoreProcess; readonly since: number }>();
  readonly #peers = new Map<StoreProcess, Map<NodeId, Peer>>();
  /**
   * Processes that have closed their connections, so that another one with the same identity is accepted, and
   * the time until which they are silent.
   */
  readonly #silent = new Map<StoreProcess, number>();

  /** @param silenceTicks time after which a silent process is considered gone */
  constructor(now: () => number, silenceTicks: number) {
    this.#now = now;
    this.#silenceTicks = silenceTicks;
  }

  addProcess(process: StoreProcess): void {
    const previousProcess = this.#processes.get(process.address)?.process;
    if (previousProcess !== undefined) this.#peers.delete(previousProcess);
    const isSame = (previousProcess?.node ?? process.address) === process.node;
    // A host that restarts as the same node is accepted immediately.
    const since = isSame ? Number.NEGATIVE_INFINITY : this.#now();
    this.#processes.set(process.address, { process, since });
    this.#peers.set(process, new Map());
  }

  /** The address at which a process reaches a node; `undefined` if no process there has this identity. */
  findAddress(by: StoreProcess, node: NodeId): NodeId | undefined {
    const peer = this.#peers.get(by)?.get(node)?.process;
    if (peer !== undefined && this.#processes.get(peer.address)?.process === peer) return peer.address;
    const processAtAddress = this.#processes.get(node)?.process;
    return processAtAddress === undefined || processAtAddress.node === node ? node : undefined;
  }

  /**
   * @returns the node that sent a packet; `rival` if another process is accepted under the same identity;
   * `undefined` if the packet is lost
   */
  identifySender(by: StoreProcess, address: NodeId): NodeId | 'rival' | undefined {
    const now = this.#now();
    const from = this.#processes.get(address);
    const ownEntry = this.#processes.get(by.address);
    if (from === undefined || ownEntry?.process !== by) return address;
    if (now - Math.max(from.since, ownEntry.since) < STALE_PACKET_TICKS) return undefined;
    const { process } = from;
    if (process.node === by.node || (this.#silent.get(process) ?? 0) > now) return undefined;
    const peers = this.#peers.get(by);
    const knownPeer = peers?.get(process.node);
    if (knownPeer !== undefined && knownPeer.process !== process && !this.#canReplace(by, knownPeer, process))
      return 'rival';
    peers?.set(process.node, { process, heardAt: now });
    return process.node;
  }

  /** Closes all connections, so that other nodes can accept another process with this identity. */
  closeAll(process: StoreProcess, ticks: number): void {
    this.#silent.set(process, this.#now() + ticks);
    for (const peers of this.#peers.values())
      if (peers.get(process.node)?.process === process) peers.delete(process.node);
  }

  #canReplace(by: StoreProcess, { process, heardAt }: Peer, next: StoreProcess): boolean {
    const isGone = this.#processes.get(process.address)?.process !== process || !process.isUp();
    return isGone || this.#now() - heardAt >= this.#silenceTicks || by.isKnown(next.node, next.name);
  }
}
