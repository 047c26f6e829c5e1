import { randomBytes } from 'node:crypto';
import { ClusterEntry, type EntryDriver } from '../../store/node/cluster/cluster-entry.ts';
import type { ClusterFacts } from '../../store/node/cluster/cluster-facts.ts';
import type { Handshake, Refusal } from '../../store/node/cluster/handshake.ts';
import { type Configuration, countExpectedNodes } from './configuration.ts';
import type { DialFailure } from './grpc/dialer.ts';
import type { Hello } from './grpc/frame.ts';
import type { Mesh } from './grpc/mesh.ts';
import type { HttpClient } from './http-client.ts';
import type { Log } from './log.ts';
import { formatRejoinInstructions } from './other-cluster.ts';
import type { Runtime } from './runtime/runtime.ts';
import { scanForNodes, type WantedNodes } from './scan.ts';
import type { DataFolder } from './storage/folder.ts';
import { StorageError } from './storage/storage-error.ts';

const UPDATE_INTERVAL_MS = 250;
const CLUSTER_ID_BYTES = 12;
/** A node of another cluster is reported for this long after a handshake. Refused nodes retry within 3 s. */
const STRANGER_MEMORY_MS = 10_000;

export interface ClusterJoinerOptions {
  readonly configuration: Configuration;
  readonly folder: Pick<DataFolder, 'nodeId' | 'facts' | 'saveFacts'>;
  /** The node's advertised `host:port`. */
  readonly address: string;
  readonly log: Log;
  readonly httpClient: HttpClient;
}

/** The part of `LiveNode` that the joiner controls. */
interface JoiningNode extends Pick<EntryDriver, 'boot' | 'reset' | 'getState'> {
  readonly mesh: Pick<Mesh, 'dial' | 'reconnect' | 'listHellos' | 'announce'>;
  /** Undefined until the node has booted. */
  readonly runtime: Pick<Runtime, 'gatedNode' | 'receive'> | undefined;
  readonly isClosing: boolean;
  readonly unreachableOwners: WantedNodes;
  stopServing(): void;
}

/** Connects `ClusterEntry` to the network and the data folder, and puts its decisions into words. */
export class ClusterJoiner {
  readonly entry: ClusterEntry;
  /** Why the latest connection to each peer address failed. */
  readonly lastFailureByAddress = new Map<string, string>();
  /** Instructions for the operator, if this node stored keys in its own cluster and then found another. */
  conflict: string | undefined;
  readonly #options: ClusterJoinerOptions;
  readonly #node: JoiningNode;
  /** When a node of another cluster was last met at each address, as `#age`. */
  readonly #strangers = new Map<string, number>();
  /** Counts intervals, so that a pause of the process does not count as waiting for seeds. */
  #age = 0;
  #saveError = '';
  #timer: NodeJS.Timeout | undefined;
  #stopScan: () => void = () => {};

  constructor(options: ClusterJoinerOptions, node: JoiningNode) {
    const { configuration, folder, address } = options;
    this.#options = options;
    this.#node = node;
    const expectNodes = countExpectedNodes(configuration);
    const start = {
      ...configuration,
      expectNodes,
      isExpectNodesDefault: configuration.expectNodes === undefined,
      scan: configuration.scan ?? [],
      id: folder.nodeId,
      address,
    };
    this.entry = new ClusterEntry(start, folder.facts, {
      getProcess: () => node.runtime?.gatedNode,
      getState: () => node.getState(),
      listPeers: () => node.mesh.listHellos(),
      drawId: () => randomBytes(CLUSTER_ID_BYTES).toString('hex'),
      save: (facts) => this.#save(facts),
      boot: (plan) => node.boot(plan),
      reset: () => node.reset(),
      report: (event, peer) => this.#report(event, peer),
    });
  }

  start(): void {
    const { configuration, log, address, httpClient } = this.#options;
    const { join, scan = [] } = configuration;
    const node = this.#node;
    this.update();
    this.#timer = setInterval(() => {
      this.#age += UPDATE_INTERVAL_MS;
      this.update();
      for (const { self, epoch: number = 0 } of this.entry.listPeersAhead())
        node.runtime?.receive(self.node, { kind: 'epoch', number });
    }, UPDATE_INTERVAL_MS);
    for (const seed of join) node.mesh.dial(seed);
    const scanAddresses = scan.filter((seed) => seed !== address);
    if (scanAddresses.length > 0)
      this.#stopScan = scanForNodes(
        scanAddresses,
        httpClient,
        () => this.#wantedNodes,
        (seed) => node.mesh.dial(seed),
      );
    if (node.runtime === undefined) log.info({ join, scan: scan.length }, 'waiting to join a cluster');
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#stopScan();
  }

  /** Must not be called during a step of the core. */
  update(): void {
    if (this.#node.isClosing) return;
    this.entry.update(this.#age);
    this.#node.mesh.announce();
  }

  get foundingAdvice(): string | undefined {
    const { join, scan: [first] = [], joinOnly, expectNodes = 1 } = this.#options.configuration;
    const { ring, isFounder } = this.#options.folder.facts;
    if (ring !== undefined && !isFounder && this.#node.getState().epoch === undefined)
      return 'it has been in a cluster, but its log is lost: start a node that has its log, which sends it the records. If all logs are lost, run `orrery restore BACKUP --data FOLDER` with an empty folder for the first node, and start the others with empty folders';
    if (joinOnly)
      return 'start a node that has its data folder; only for a new cluster or a restored backup, start the first node without --join-only';
    if (join.length > 0 || first === undefined) return undefined;
    return expectNodes > 1
      ? `a new cluster is founded once ${expectNodes} nodes have found each other`
      : `to found a new cluster, start a node at ${first}, or give all nodes their number with --expect-nodes`;
  }

  get warning(): string | undefined {
    const addresses = [...this.#strangers].flatMap(([address, metAt]) =>
      this.#age - metAt < STRANGER_MEMORY_MS ? [address] : [],
    );
    if (addresses.length === 0) return undefined;
    return `another cluster runs at ${addresses.join(' and ')}, and its keys are not served here: check --join, and that each node has its data folder`;
  }

  /** A node whose cluster serves looks only for owners that may have moved, and so leaves other clusters alone. */
  get #wantedNodes(): WantedNodes {
    const { runtime, unreachableOwners } = this.#node;
    return runtime === undefined || runtime.gatedNode.node?.isForming ? 'any' : unreachableOwners;
  }

  /** Returns the reason to refuse the peer, or undefined to accept it. */
  handleHello(hello: Hello): string | undefined {
    const { address } = hello.self;
    if (this.#node.isClosing) return undefined;
    // What one node evicts counts as deleted, also at the replicas that are meant to keep it.
    const hasCapacity = this.#options.configuration.capacity !== undefined;
    if ((hello.hasCapacity ?? hasCapacity) !== hasCapacity)
      return 'only one of the two nodes has --capacity: give it to all nodes of a cluster, or to none';
    const refusal = this.entry.judge(hello);
    // Deferred, because the stream to the peer is only usable after this method has accepted it.
    setImmediate(() => this.update());
    if (refusal === undefined) return void this.#strangers.delete(address);
    const reason = this.#formatRefusal(refusal, hello);
    if (refusal === 'other-name' || refusal === 'other-cluster') {
      this.#strangers.set(address, this.#age);
      this.recordFailure(address, { reason });
    }
    return reason;
  }

  /** Records a failed connection to a peer, and logs it unless the reason is the same as last time. */
  recordFailure(address: string, { reason, mayDialBack }: DialFailure): void {
    if (mayDialBack !== true) this.entry.founding.failedAddresses.add(address);
    if (this.lastFailureByAddress.get(address) === reason) return;
    this.lastFailureByAddress.set(address, reason);
    const problem =
      this.#node.runtime === undefined ? 'cannot join through a seed' : 'cannot connect to a peer';
    this.#options.log.warn({ address, why: reason }, `${problem}; retrying`);
  }

  #formatRefusal(refusal: Refusal, { cluster, replicas, self }: Handshake): string {
    const { configuration, folder } = this.#options;
    switch (refusal) {
      case 'other-name':
        return `it belongs to the cluster '${cluster}', and this node to '${configuration.cluster}': give the same --cluster`;
      case 'other-cluster':
        return `it belongs to another cluster named '${cluster}': the two were founded separately, or split by a forced removal`;
      case 'other-replicas':
        return `its cluster has replication factor ${replicas}, and this one ${folder.facts.replicas}: leave --replicas out`;
      case 'address-taken':
        return `node ${self.node} advertises ${self.address}, the address of a running owner: give it its own with --advertise`;
      case 'unsaved':
        return this.#saveError;
    }
  }

  #report(...[event, peer]: Parameters<EntryDriver['report']>): void {
    const { configuration, folder, log } = this.#options;
    const { node: through, address = '' } = peer?.self ?? {};
    const { replicas } = folder.facts;
    switch (event) {
      case 'founding':
        return log.info({ replicas }, 'founding a cluster');
      case 'joining':
        this.lastFailureByAddress.clear();
        return log.info({ through, address, replicas }, 'joining');
      case 'leaving':
        this.#node.mesh.dial(address);
        return log.warn(
          { address },
          'leaving the empty cluster that this node founded or waited for, to join an existing one',
        );
      case 'conflict':
        this.#node.stopServing();
        this.conflict = formatRejoinInstructions(
          address,
          this.#node.getState().records.size,
          configuration.data,
        );
        return log.error({ why: this.conflict }, 'the node refuses all requests');
    }
  }

  /** Returns false after a temporary failure, such as a full disk. Throws `StorageError` after any other. */
  #save(facts: ClusterFacts): boolean {
    try {
      this.#options.folder.saveFacts(facts);
      return true;
    } catch (error) {
      if (!(error instanceof StorageError && error.isTemporary)) throw error;
      if (error.message !== this.#saveError)
        this.#options.log.warn({ why: error.message }, 'cannot save the cluster of this node; retrying');
      this.#saveError = error.message;
      return false;
    }
  }
}
