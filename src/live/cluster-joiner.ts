import type { NodeId } from '../core/ids.ts';
import type { Configuration } from './configuration.ts';
import type { Hello } from './grpc/frame.ts';
import type { Mesh } from './grpc/mesh.ts';
import type { HttpClient } from './http-client.ts';
import type { Log } from './log.ts';
import { formatOtherCluster, getRingIdentity, isOtherCluster } from './other-cluster.ts';
import type { Runtime } from './runtime/runtime.ts';
import { scanForNodes } from './scan.ts';
import type { DataFolder } from './storage/folder.ts';
import { StorageError } from './storage/storage-error.ts';

/** Interval of attempts to found a cluster while its folder cannot be written. */
const FOUNDING_RETRY_MS = 1_000;
/** Replication factor of a new cluster if none is given. */
export const DEFAULT_REPLICAS = 3;
/** Time for which a node that is first in its own `join` waits for replies of the others before it founds the cluster. */
const FIRST_SEED_WAIT_MS = 1_500;

export interface ClusterJoinerOptions {
  readonly configuration: Configuration;
  readonly folder: Pick<DataFolder, 'isFounder' | 'node' | 'updateIdentity' | 'replicas'>;
  /** Where other nodes and clients reach the node. */
  readonly address: string;
  readonly log: Log;
  readonly httpClient: HttpClient;
}

/** The node that enters a cluster. */
interface EnteringNode {
  readonly mesh: Pick<Mesh, 'dial' | 'reconnect'>;
  /** Undefined until the node has entered a cluster. */
  readonly runtime: Runtime | undefined;
  readonly isClosing: boolean;
  /** Starts the node, unless it is running already. @param introducers nodes from which it learns all members */
  boot(introducers: readonly NodeId[]): void;
  stopServing(): void;
  /** Discards the runtime and its data, as if the node had never been in a cluster. */
  reset(): void;
}

/**
 * Brings a node into a cluster. The node continues with the members that it remembers, joins through the first seed that
 * replies, or founds a cluster. If it founded one beside an existing cluster, it gives up its own, unless that would lose keys.
 */
export class ClusterJoiner {
  readonly #options: ClusterJoinerOptions;
  readonly #node: EnteringNode;
  #foundingTimer: NodeJS.Timeout | undefined;
  #stopScan: () => void = () => {};
  /** Why peers refuse this node, by their address. */
  readonly refusals = new Map<string, string>();
  /** Message about a cluster that this node founded beside another one, and that holds keys. */
  conflict: string | undefined;

  constructor(options: ClusterJoinerOptions, node: EnteringNode) {
    this.#options = options;
    this.#node = node;
  }

  /** @param remembersMembers whether the log of the node names other members */
  start(remembersMembers: boolean): void {
    const { configuration, folder, log, address, httpClient } = this.#options;
    const { join, scan = [] } = configuration;
    for (const seed of join) this.#node.mesh.dial(seed);
    const others = scan.filter((seed) => seed !== address);
    if (others.length > 0)
      this.#stopScan = scanForNodes(others, httpClient, (seed) => this.#node.mesh.dial(seed));
    // The folder was restored from a backup, and the new cluster that begins with it is not founded yet.
    if (folder.isFounder && folder.replicas === undefined) return this.#foundCluster();
    if (folder.isFounder || remembersMembers) return this.#node.boot(folder.isFounder ? [folder.node] : []);
    const [firstSeed] = this.#seeds;
    if (firstSeed === undefined) return this.#foundCluster();
    log.info({ join, scan: scan.length }, 'waiting to join a cluster');
    if (firstSeed === address)
      this.#foundingTimer = setTimeout(() => this.#foundCluster(), FIRST_SEED_WAIT_MS);
  }

  /** Ends the search for a cluster. */
  stop(): void {
    clearTimeout(this.#foundingTimer);
    this.#stopScan();
  }

  /** Checks a connected peer, and joins its cluster if this node is in none. @returns why the peer is refused */
  checkPeer(peer: Hello): string | undefined {
    const { self, replicas } = peer;
    const { folder, log } = this.#options;
    const { runtime, isClosing } = this.#node;
    if (isOtherCluster(getRingIdentity(runtime?.process.epoch), peer)) return this.#refuseOtherCluster(peer);
    const ownReplicas = folder.replicas;
    if (replicas > 0 && ownReplicas !== undefined && ownReplicas !== replicas)
      return `its cluster has replication factor ${replicas}, and this one ${ownReplicas}: leave --replicas out`;
    if (runtime === undefined) this.refusals.clear();
    else this.refusals.delete(self.address);
    if (replicas === 0 || isClosing || runtime !== undefined) return undefined;
    clearTimeout(this.#foundingTimer);
    // If the identity cannot be saved, the peer is refused, and connects again later.
    const why = this.#saveIdentity({ replicas, founder: false });
    if (why !== undefined) return why;
    log.info({ through: self.node, address: self.address, replicas }, 'joining');
    // Deferred, since the stream to the peer can be used only when it has been accepted.
    setImmediate(() => this.#node.boot([self.node]));
    return undefined;
  }

  /** Logs why a peer refuses this node, once for each reason. */
  addRefusal(address: string, why: string): void {
    if (this.refusals.get(address) === why) return;
    this.refusals.set(address, why);
    const problem = this.#node.runtime === undefined ? 'cannot join there' : 'cannot connect to a peer';
    this.#options.log.warn({ address, why }, `${problem}; retrying`);
  }

  get #seeds(): readonly string[] {
    const { join, scan = [] } = this.#options.configuration;
    return [...join, ...scan];
  }

  /** Two clusters are never merged. A node that has just founded one leaves it for the other one, if no key is lost. */
  #refuseOtherCluster({ self: { address }, epoch = 0 }: Hello): string {
    const { configuration, log, address: ownAddress } = this.#options;
    const { runtime } = this.#node;
    const why = `it belongs to another cluster named '${configuration.cluster}': the two were founded separately`;
    this.addRefusal(address, why);
    const isNew = runtime?.process.epoch?.number === 1;
    const [firstSeed = ownAddress] = this.#seeds;
    const shouldJoin = firstSeed !== ownAddress;
    if (this.conflict !== undefined || !isNew || (epoch === 1 && !shouldJoin)) return why;
    this.#node.stopServing();
    const keyCount = runtime.node?.storageSize.keyCount;
    if (keyCount === 0) this.#leaveOwnCluster(address);
    else {
      this.conflict = formatOtherCluster(address, keyCount ?? 0, configuration.data);
      log.error({ why: this.conflict }, 'the node refuses all requests');
    }
    return why;
  }

  #leaveOwnCluster(address: string): void {
    const { configuration, log } = this.#options;
    log.warn({ address }, 'leaving the empty cluster that this node founded, to join an existing one');
    this.#node.reset();
    // If this is not saved, a restarted node leaves its cluster once more.
    this.#saveIdentity({ founder: false, replicas: configuration.replicas });
    this.#node.mesh.dial(address);
  }

  #foundCluster(): void {
    const { folder, log } = this.#options;
    const replicas = folder.replicas ?? DEFAULT_REPLICAS;
    if (this.#saveIdentity({ replicas, founder: true }) !== undefined) {
      this.#foundingTimer = setTimeout(() => this.#foundCluster(), FOUNDING_RETRY_MS);
      return;
    }
    log.info({ replicas }, 'founding a cluster');
    this.#node.boot([folder.node]);
    // Peers that are connected already learn only from a new Hello that they can join here.
    this.#node.mesh.reconnect();
  }

  /** @returns why it cannot be saved now, such as a full disk @throws StorageError if it never can be */
  #saveIdentity(identity: Parameters<DataFolder['updateIdentity']>[0]): string | undefined {
    const { folder, log } = this.#options;
    try {
      folder.updateIdentity(identity);
      return undefined;
    } catch (error) {
      if (!(error instanceof StorageError && error.isTemporary)) throw error;
      log.warn({ why: error.message }, 'cannot save the cluster of this node; retrying');
      return error.message;
    }
  }
}
