import { GatedNode } from '../../core/identity/gated-node.ts';
import type { Key } from '../../core/ids.ts';
import { nodeId } from '../../core/ids.ts';
import type { LogEntry, RecoveredLog } from '../../core/log-entry.ts';
import { lostEntry } from '../../core/log-entry.ts';
import type { Seat } from '../../core/membership/seat.ts';
import type { NodeOptions } from '../../core/node-options.ts';
import type { Epoch, Owner } from '../../core/ownership/epoch.ts';
import type { RingChangeRequest } from '../../core/ownership/ring-change-request.ts';
import { resolveSettings } from '../../core/profiles.ts';
import { RingCache } from '../../core/ring/ring-cache.ts';
import type { Settings } from '../../core/settings.ts';
import { must } from '../../lib/assert.ts';
import type { NodeId, Tick } from '../../lib/numbers.ts';
import { draw } from '../../lib/random.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Recovery } from '../../sim/disk/disk-content.ts';
import type { Host } from '../../sim/host.ts';
import type { Hosting } from '../../sim/hosting.ts';
import { earlierNodeIds, hostNumber } from '../../sim/node-ids.ts';
import type { World } from '../../sim/world.ts';
import type { AnyLogEntry } from '../../trace/custom-protocol.ts';
import type { RequestQueue } from '../clients/request-queue.ts';
import { assignSeats } from './assign-seats.ts';
import { ConnectedEffects, ConnectedNode } from './connected-node.ts';
import type { StoreProcess } from './connections.ts';
import { Connections } from './connections.ts';
import { StoreEffects } from './store-effects.ts';
import { StoreNode } from './store-node.ts';

type StoreHost = Host<StoreNode>;

/**
 * Runs the built-in store on simulated hosts. It boots the nodes, and plays the operator who requests changes
 * to the ring.
 */
export class StoreHosting implements Hosting<StoreNode> {
  readonly requests: RequestQueue;
  readonly #world: World<StoreNode>;
  readonly #settings: Settings;
  readonly #ringCache: RingCache;
  /** Each host's zone and ring weight. */
  readonly #seats: ReturnType<typeof assignSeats>;
  /** The hosts that new nodes contact to join the cluster. */
  readonly #introducers: readonly StoreHost[];
  /** Hosts that join later, and so are not part of the initial ring. */
  readonly #joiningHosts: ReadonlySet<number>;

  /** Only set if the scenario copies a disk, so that two processes can claim the same node ID. */
  readonly #connections: Connections | undefined;

  constructor(scenario: Scenario, world: World<StoreNode>, requests: RequestQueue) {
    this.#world = world;
    this.requests = requests;
    this.#settings = resolveSettings(scenario);
    if (scenario.acts.some((act) => act.kind === 'restart' && act.disk.kind === 'copied'))
      this.#connections = new Connections(() => world.now, this.#settings.suspectAfterTicks);
    this.#ringCache = new RingCache(this.#settings.tokensPerNode);
    this.#seats = assignSeats(scenario.hosts);
    this.#introducers = world.hosts.filter((_, index) => scenario.hosts[index]?.introducer);
    this.#joiningHosts = new Set(
      scenario.hosts.flatMap(({ number, joins }) => (joins === true ? [number] : [])),
    );
  }

  boot(host: StoreHost, recovered: Recovery, now: Tick): StoreNode {
    // A process that runs on a copy of another node's disk claims that node's ID.
    const { nodeId, incarnation, cluster, copyOf: id = nodeId } = host;
    const hosts = this.#world.hosts;
    const settings = this.#settings;
    const options: NodeOptions = {
      id,
      ...this.#getProcessIdentity(host),
      seat: must(this.#seats[hostNumber(id, hosts.length) - 1], 'seat of node', id),
      rings: this.#ringCache,
      // The cast is safe because only the store writes to these disks.
      recovered: recovered as RecoveredLog,
      introducers: listIntroducers(host, this.#introducers, hosts),
      founders: settings.agreedRing ? listFounders(hosts, this.#seats, this.#joiningHosts, cluster) : [],
      replaces: earlierNodeIds(id, hosts.length),
      settings: cluster === undefined ? settings : { ...settings, cluster },
      openStream: (name: string) => this.#world.random.openStream(`node/n${nodeId}/${incarnation}/${name}`),
    };
    const gatedNode = new GatedNode(options, now);
    if (this.#connections !== undefined)
      return this.#createConnectedNode(
        host,
        gatedNode,
        { node: id, nonce: options.nonce ?? 0 },
        this.#connections,
      );
    return new StoreNode(gatedNode, new StoreEffects(host, this.#world.effects, this.requests));
  }

  #createConnectedNode(
    host: StoreHost,
    gatedNode: GatedNode,
    identity: Pick<StoreProcess, 'node' | 'nonce'>,
    connections: Connections,
  ): StoreNode {
    const { bootCount, number, nodeId: address } = host;
    const world = this.#world;
    const self: StoreProcess = {
      ...identity,
      address,
      isKnown: (node, nonce) => gatedNode.knowsProcess(node, nonce),
      isUp: () => host.bootCount === bootCount && host.state !== 'crashed',
    };
    connections.addProcess(self);
    const effects = new ConnectedEffects({
      host,
      world,
      requests: this.requests,
      connections,
      self,
      random: world.random.openStream(`yield/n${number}/${bootCount}`),
      isTaken: () => gatedNode.isTaken(host.clock.read(world.now)),
    });
    return new ConnectedNode(gatedNode, effects);
  }

  /**
   * Normally the host counts a node's incarnations (`bootCount`). If the scenario can restore old copies of the
   * disk, the process instead works as on a real machine: it gets a random nonce, and takes its
   * incarnation from the disk.
   */
  #getProcessIdentity({
    number,
    incarnation,
    bootCount,
    disk,
  }: StoreHost): Pick<NodeOptions, 'incarnation' | 'nonce'> {
    if (!disk.keepsCopies || !this.#settings.agreedRing) return { incarnation };
    const random = this.#world.random.openStream(`process/n${number}`);
    // One draw per boot. Adding 1 avoids 0, which `boot` uses for a process without a nonce.
    return { incarnation: 1, nonce: 1 + draw(random, bootCount, 0, 0, 0) };
  }

  /** Returns the placeholder for an entry that disk damage has destroyed. */
  salvageEntry(entry: AnyLogEntry): AnyLogEntry {
    return lostEntry(entry as LogEntry);
  }

  getReplicas(key: Key, { store }: StoreNode): readonly NodeId[] {
    return store?.getReplicas(key) ?? [];
  }

  /** Cancels, pauses or resumes the ring change in progress. Returns false if there is none. */
  controlRingChange(host: StoreHost, action: 'cancel' | 'halt' | 'go-on'): boolean {
    const epoch = this.#findNewestEpoch();
    if (epoch?.target === undefined) return false;
    const change = { epoch: epoch.number };
    this.#requestRingChange(
      host,
      action === 'cancel'
        ? { kind: action, ...change }
        : { kind: 'halt', ...change, halt: action === 'halt' },
    );
    return true;
  }

  /**
   * Asks `host` to remove a node from the ring.
   * @param isLost whether the node is gone for good, and so cannot hand over its records
   */
  remove(node: NodeId, host: StoreHost, isLost: boolean): void {
    const leave = { kind: 'leave', node, epoch: this.#findNewestEpoch()?.number ?? 0 } as const;
    this.#requestRingChange(host, isLost ? { ...leave, lost: true } : leave);
  }

  #requestRingChange(host: StoreHost, ringChangeRequest: RingChangeRequest): void {
    this.#world.call(host, (node, now) => node.requestRingChange(ringChangeRequest, now));
  }

  /**
   * Returns the newest ring version on any live node. The node that gets the change request may be behind it.
   */
  #findNewestEpoch(): Epoch | undefined {
    const epochs = this.#world.liveHosts().flatMap(({ node }) => node?.epoch ?? []);
    return epochs.reduce<Epoch | undefined>(
      (newest, epoch) => (epoch.number > (newest?.number ?? 0) ? epoch : newest),
      undefined,
    );
  }
}

/**
 * Returns the owners of a cluster's initial ring: all of its hosts except those that join later.
 * @param seats the zone and weight of every host, in host order
 */
function listFounders(
  hosts: readonly Host[],
  seats: readonly Seat[],
  joiningHosts: ReadonlySet<number>,
  cluster: string | undefined,
): readonly Pick<Owner, 'id' | 'seat'>[] {
  const founders = hosts.filter((host) => host.cluster === cluster && !joiningHosts.has(host.number));
  return founders.map(({ number }) => ({
    id: nodeId(number),
    seat: must(seats[number - 1], 'seat of host', number),
  }));
}

/**
 * Returns the nodes that a starting node contacts to join. A host that lost its disk contacts all other
 * hosts, since the usual introducers may have been replaced too.
 */
function listIntroducers(
  host: Host,
  introducerHosts: readonly Host[],
  hosts: readonly Host[],
): readonly NodeId[] {
  const introducers =
    host.nodeId === host.number ? introducerHosts : hosts.filter((candidate) => candidate !== host);
  return introducers.map(({ nodeId }) => nodeId);
}
