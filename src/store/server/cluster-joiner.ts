import type { NodeId } from '../../base/model/ids.ts';
import type { Configuration } from './configuration.ts';
import { type Hello, NOT_ADMITTING } from './grpc/frame.ts';
import type { Mesh } from './grpc/mesh.ts';
import type { HttpClient } from './http-client.ts';
import type { Log } from './log.ts';
import { formatRejoinInstructions, getRingIdentity, isOtherCluster } from './other-cluster.ts';
import type { Runtime } from './runtime/runtime.ts';
import { scanForNodes, type WantedNodes } from './scan.ts';
import type { DataFolder } from './storage/folder.ts';
import { StorageError } from './storage/storage-error.ts';

/** Delay between attempts to found a cluster while the data folder is not writable. */
const FOUNDING_RETRY_MS = 1_000;
/** Replication factor of a new cluster if none is given. */
export const DEFAULT_REPLICAS = 3;
/** A node that is first in its own `--join` waits this long for other seeds before it founds the cluster. */
const FIRST_SEED_WAIT_MS = 1_500;
/** It waits up to this many times as long while a seed has neither answered nor failed, and so may be a busy owner. */
const MAX_SEED_WAITS = 8;
/** A node that scans must find itself the founder twice, this far apart. That is longer than a round of the scan. */
const ELECTION_INTERVAL_MS = 4_000;
const EPOCH_POLL_MS = 20;

export interface ClusterJoinerOptions {
  readonly configuration: Configuration;
  readonly folder: Pick<DataFolder, 'isFounder' | 'nodeId' | 'updateIdentity' | 'replicationFactor'>;
  /** The node's advertised `host:port`. */
  readonly address: string;
  readonly log: Log;
  readonly httpClient: HttpClient;
}

/** The part of `LiveNode` that the joiner controls. */
interface JoiningNode {
  readonly mesh: Pick<Mesh, 'dial' | 'reconnect' | 'connected' | 'getLatestHello'>;
  /** Undefined until the node has booted. */
  readonly runtime: Pick<Runtime, 'epoch' | 'core'> | undefined;
  readonly isClosing: boolean;
  readonly unreachableOwners: readonly NodeId[];
  /** Starts the node unless it is already running. `introducers` are the peers to ask for the member list. */
  boot(introducers: readonly NodeId[]): void;
  stopServing(): void;
  /** Discards the runtime and its data, as if the node had never been in a cluster. */
  reset(): void;
}

/**
 * Decides how a starting node gets into a cluster, and then boots it. The node either rejoins the members in
 * its log, joins through the first seed (an address from `--join` or `--scan`) that answers, or founds a new
 * cluster.
 *
 * If the node founds a cluster and then discovers an existing one, it abandons its own, unless that would
 * lose keys.
 */
export class ClusterJoiner {
  readonly #options: ClusterJoinerOptions;
  readonly #node: JoiningNode;
  #foundingTimer: NodeJS.Timeout | undefined;
  readonly #failedAddresses = new Set<string>();
  #stopScan: () => void = () => {};
  /** Why the latest connection to each peer address failed. */
  readonly lastFailureByAddress = new Map<string, string>();
  /** Instructions for the operator, if this node stored keys in its own cluster and then found another. */
  conflict: string | undefined;

  constructor(options: ClusterJoinerOptions, node: JoiningNode) {
    this.#options = options;
    this.#node = node;
  }

  /** Starts looking for a cluster. `remembersMembers`: whether the log lists members of an earlier run. */
  start(remembersMembers: boolean): void {
    const { configuration, folder, log, address, httpClient } = this.#options;
    const { join, scan = [] } = configuration;
    for (const seed of join) this.#node.mesh.dial(seed);
    const scanAddresses = scan.filter((seed) => seed !== address);
    if (scanAddresses.length > 0)
      this.#stopScan = scanForNodes(
        scanAddresses,
        httpClient,
        () => this.#wantedNodes,
        (seed) => this.#node.mesh.dial(seed),
      );
    // A founder without a replication factor was restored from a backup, and has not founded its cluster yet.
    if (folder.isFounder && folder.replicationFactor === undefined) return this.#foundCluster();
    // A restarted founder introduces itself; any other restarted node finds the members in its log.
    if (folder.isFounder) return this.#node.boot([folder.nodeId]);
    if (remembersMembers) return this.#node.boot([]);
    const [firstSeed] = this.#seeds;
    if (firstSeed === undefined) return this.#foundCluster();
    log.info({ join, scan: scan.length }, 'waiting to join a cluster');
    if (firstSeed === address) this.#foundAfterSeeds(1);
    else if (join.length === 0 && configuration.expectNodes > 1) this.#foundIfElected(0);
  }

  get foundingAdvice(): string | undefined {
    const { join, scan: [first] = [], expectNodes } = this.#options.configuration;
    if (join.length > 0 || first === undefined) return undefined;
    return expectNodes > 1
      ? `a new cluster is founded once ${expectNodes} nodes have found each other`
      : `to found a new cluster, start a node at ${first}, or give all nodes their number with --expect-nodes`;
  }

  #foundAfterSeeds(waitCount: number): void {
    const { configuration, address } = this.#options;
    this.#foundingTimer = setTimeout(() => {
      const seeds = configuration.join.filter((seed) => seed !== address && !this.#failedAddresses.has(seed));
      // Peers are only counted, since one may advertise another address than the one that was dialed.
      const isAnySilent = seeds.length > this.#node.mesh.connected().length;
      if (isAnySilent && waitCount < MAX_SEED_WAITS) this.#foundAfterSeeds(waitCount + 1);
      else this.#foundCluster();
    }, FIRST_SEED_WAIT_MS);
  }

  /** @param winCount how many checks in a row have found this node to be the founder */
  #foundIfElected(winCount: number): void {
    if (winCount === 2) return this.#foundCluster();
    const check = () => this.#foundIfElected(this.#isElected() ? winCount + 1 : 0);
    this.#foundingTimer = setTimeout(check, ELECTION_INTERVAL_MS);
  }

  /**
   * Without a node at the first address, the founder is the one with the lowest ID. It must see all expected
   * nodes waiting, since it cannot tell a node that is missing from one that it cannot reach.
   */
  #isElected(): boolean {
    const { configuration, folder } = this.#options;
    const { mesh } = this.#node;
    const peers = mesh.connected().flatMap((id) => mesh.getLatestHello(id) ?? []);
    const givesWay = ({ self, ring }: Hello) =>
      self.node > folder.nodeId && self.address !== this.#seeds[0] && !ring;
    return peers.length + 1 >= configuration.expectNodes && peers.every(givesWay);
  }

  /** A node that knows its ring looks only for owners that may have moved, and so leaves other clusters alone. */
  get #wantedNodes(): WantedNodes {
    const { runtime, unreachableOwners } = this.#node;
    const hasRing = runtime !== undefined && (runtime.epoch !== undefined || this.#options.folder.isFounder);
    return hasRing ? unreachableOwners : 'any';
  }

  cancelFounding(): void {
    clearTimeout(this.#foundingTimer);
  }

  /** Stops looking for a cluster and for its owners. */
  stop(): void {
    this.cancelFounding();
    this.#stopScan();
  }

  /**
   * Validates a peer's handshake. If this node has no cluster yet, it adopts the peer's and boots.
   * @returns the reason to refuse the peer, or undefined to accept it
   */
  handleHello(hello: Hello): string | undefined {
    const { replicas } = hello;
    const { node: peerId, address } = hello.self;
    const { folder, log } = this.#options;
    const { runtime, isClosing } = this.#node;
    if (isOtherCluster(getRingIdentity(runtime?.epoch), hello)) return this.#resolveClusterConflict(hello);
    if (folder.isFounder && runtime !== undefined && runtime.epoch === undefined && hello.ring)
      this.#compareClustersLater(hello);
    const ownReplicas = folder.replicationFactor;
    if (replicas !== NOT_ADMITTING && ownReplicas !== undefined && ownReplicas !== replicas)
      return `its cluster has replication factor ${replicas}, and this one ${ownReplicas}: leave --replicas out`;
    // The first accepted peer ends the search for a cluster, so failures at the other seeds no longer matter.
    if (runtime === undefined) this.lastFailureByAddress.clear();
    else this.lastFailureByAddress.delete(address);
    if (replicas === NOT_ADMITTING || isClosing || runtime !== undefined) return undefined;
    this.cancelFounding();
    // If saving fails, refuse the peer. The connection is retried later.
    const saveError = this.#saveIdentity({ replicas, founder: false });
    if (saveError !== undefined) return saveError;
    log.info({ through: peerId, address, replicas }, 'joining');
    // Deferred, because the stream to the peer is only usable after this method has accepted it.
    setImmediate(() => this.#node.boot([peerId]));
    return undefined;
  }

  /** Records a failed connection to a peer, and logs it unless the reason is the same as last time. */
  recordFailure(address: string, reason: string): void {
    this.#failedAddresses.add(address);
    if (this.lastFailureByAddress.get(address) === reason) return;
    this.lastFailureByAddress.set(address, reason);
    const problem =
      this.#node.runtime === undefined ? 'cannot join through a seed' : 'cannot connect to a peer';
    this.#options.log.warn({ address, why: reason }, `${problem}; retrying`);
  }

  /** A new cluster has no ID until its first epoch is durable. If a peer's differs then, the handshake is repeated. */
  #compareClustersLater(hello: Hello): void {
    const { runtime, isClosing, mesh } = this.#node;
    if (runtime === undefined || isClosing) return;
    if (runtime.epoch === undefined)
      setTimeout(() => this.#compareClustersLater(hello), EPOCH_POLL_MS).unref();
    else if (isOtherCluster(getRingIdentity(runtime.epoch), hello)) mesh.reconnect();
  }

  get #seeds(): readonly string[] {
    const { join, scan = [] } = this.#options.configuration;
    return [...join, ...scan];
  }

  /**
   * Handles a peer from a separately founded cluster, and returns the reason to refuse it. Clusters are never
   * merged. If this node's cluster is still in its first epoch, the node switches to the other cluster, or
   * stops serving if switching would lose keys.
   */
  #resolveClusterConflict({ self: { address }, epoch: peerEpoch = 0 }: Hello): string {
    const { configuration, log, address: ownAddress } = this.#options;
    const { runtime } = this.#node;
    const reason = `it belongs to another cluster named '${configuration.cluster}': the two were founded separately`;
    this.recordFailure(address, reason);
    const isInFirstEpoch = runtime?.epoch?.number === 1;
    const [firstSeed = ownAddress] = this.#seeds;
    const wasToldToJoin = firstSeed !== ownAddress;
    // If both clusters are new, the node that is its own first seed (or has no seeds) keeps its cluster.
    const keepsOwnCluster = !isInFirstEpoch || (peerEpoch === 1 && !wasToldToJoin);
    if (this.conflict !== undefined || keepsOwnCluster) return reason;
    this.#node.stopServing();
    // Undefined while the core node has not started. It may then have keys, so they are not discarded.
    const keyCount = runtime.core?.storageSize.keyCount;
    if (keyCount === 0) this.#leaveOwnCluster(address);
    else {
      this.conflict = formatRejoinInstructions(address, keyCount ?? 0, configuration.data);
      log.error({ why: this.conflict }, 'the node refuses all requests');
    }
    return reason;
  }

  #leaveOwnCluster(address: string): void {
    const { configuration, log } = this.#options;
    log.warn({ address }, 'leaving the empty cluster that this node founded, to join an existing one');
    this.#node.reset();
    // A failed save is harmless: after a restart, the node simply leaves its cluster again.
    this.#saveIdentity({ founder: false, replicas: configuration.replicas });
    this.#node.mesh.dial(address);
  }

  #foundCluster(): void {
    const { folder, log } = this.#options;
    const replicas = folder.replicationFactor ?? DEFAULT_REPLICAS;
    const saveError = this.#saveIdentity({ replicas, founder: true });
    if (saveError !== undefined) {
      this.#foundingTimer = setTimeout(() => this.#foundCluster(), FOUNDING_RETRY_MS);
      return;
    }
    log.info({ replicas }, 'founding a cluster');
    this.#node.boot([folder.nodeId]);
    // Peers that are already connected need a new handshake to learn that they can now join.
    this.#node.mesh.reconnect();
  }

  /**
   * Saves the node's cluster identity to the data folder.
   * @returns an error message on a temporary failure, such as a full disk; undefined on success
   * @throws StorageError on a permanent failure
   */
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
