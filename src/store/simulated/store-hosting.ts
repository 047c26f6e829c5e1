import { must } from '../../base/lib/assert.ts';
import type { NodeId, Tick } from '../../base/lib/numbers.ts';
import { draw } from '../../base/lib/random.ts';
import { type Key, nodeId } from '../../base/model/ids.ts';
import { ticks } from '../../base/model/time.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { ClockFault } from '../../sim/acts/host-controls.ts';
import type { RequestQueue } from '../../sim/clients/request-queue.ts';
import type { AnyLogEntry } from '../../sim/trace/kinds.ts';
import type { Recovery } from '../../sim/world/disk/disk-content.ts';
import type { Host } from '../../sim/world/host.ts';
import type { Hosting } from '../../sim/world/hosting.ts';
import { earlierNodeIds, hostNumber } from '../../sim/world/node-ids.ts';
import type { World } from '../../sim/world/world.ts';
import { scaleLeaseMargin } from '../node/cache/cache-settings.ts';
import type { Seat } from '../node/core/membership/seat.ts';
import { RingCache } from '../node/core/ring/ring-cache.ts';
import { GatedNode } from '../node/identity/gated-node.ts';
import { type LogEntry, lostEntry, type RecoveredLog } from '../node/log-entry.ts';
import type { MemoryState } from '../node/memory-policy.ts';
import type { NodeOptions, OptionsWithEntries } from '../node/node-options.ts';
import type { Owner } from '../node/ownership/epoch.ts';
import type { RingAction } from '../node/ownership/ring-action.ts';
import { resolveSettings } from '../node/profiles.ts';
import type { Settings } from '../node/settings.ts';
import { assignSeats } from './assign-seats.ts';
import { AtomicRequests } from './atomic-requests.ts';
import { DuplicateArbiter, type StoreProcess } from './duplicate-arbiter.ts';
import { DuplicateAwareEffects, DuplicateAwareNode } from './duplicate-aware-node.ts';
import { RingOperator } from './ring-operator.ts';
import { type Machine, ServerProcess } from './server-process.ts';
import { SimulatedMemoryLimit } from './simulated-memory-limit.ts';
import { type NotedEpochs, StoreEffects } from './store-effects.ts';
import { StoreNode } from './store-node.ts';

type StoreHost = Host<StoreNode>;

/**
 * Runs the built-in store on simulated hosts. It boots the nodes, and passes changes of the ring to the
 * operator. A host has a fixed `number`, and a `nodeId` that starts equal to it and changes with a lost
 * disk.
 */
export class StoreHosting implements Hosting<StoreNode> {
  readonly requests: RequestQueue;
  readonly #world: World<StoreNode>;
  readonly #settings: Settings;
  readonly #ringCache: RingCache;
  /** Each host's zone and ring weight. */
  readonly #seats: readonly Seat[];
  /** The hosts that new nodes contact to join the cluster. */
  readonly #introducers: readonly StoreHost[];
  /** Hosts that join later, and so are not part of the initial ring. */
  readonly #joiningHosts: ReadonlySet<number>;
  /** Only set if the scenario copies a disk, so that two processes can claim the same node ID. */
  readonly #arbiter: DuplicateArbiter | undefined;
  readonly #notedEpochs: NotedEpochs = new Map();
  readonly #bootsLikeServer: boolean;
  readonly #shortestLeaseTicks: number | undefined;
  /** One for each host with `runLikeServer`, and otherwise none. */
  readonly #machines: readonly Machine[];
  readonly #operator: RingOperator;

  constructor(scenario: Scenario, world: World<StoreNode>, requests: RequestQueue) {
    this.#world = world;
    this.requests = requests;
    const { bootLikeServer = false, runLikeServer = false } = scenario.settings;
    this.#bootsLikeServer = bootLikeServer || runLikeServer;
    this.#shortestLeaseTicks = scenario.settings.shortestLeaseTicks;
    this.#machines = runLikeServer ? world.hosts.map(() => ({ clockError: 0, folders: new Map() })) : [];
    this.#operator = new RingOperator(world);
    // In a workload of transactions or locks, every key is a cell.
    this.#settings = {
      ...resolveSettings(scenario),
      ...(requests instanceof AtomicRequests && { cellPrefix: '' }),
    };
    if (scenario.acts.some((act) => act.kind === 'restart' && act.disk.kind === 'copied'))
      this.#arbiter = new DuplicateArbiter(() => world.now, this.#settings.suspectAfterTicks);
    this.#ringCache = new RingCache(this.#settings.tokensPerNode);
    this.#seats = assignSeats(scenario.hosts);
    this.#introducers = world.hosts.filter((_, index) => scenario.hosts[index]?.introducer);
    this.#joiningHosts = new Set(
      scenario.hosts.flatMap(({ number, joins }) => (joins === true ? [number] : [])),
    );
  }

  boot(host: StoreHost, recovered: Recovery, now: Tick): StoreNode {
    const node = this.#createNode(host, recovered, now);
    if (this.#settings.maxMemoryBytes !== undefined)
      node.memoryLimit = new SimulatedMemoryLimit(host.nodeId, (peer) => this.#getMemoryState(peer));
    return node;
  }

  /** A real node forgets the state of a peer that is gone. */
  #getMemoryState(peer: NodeId): MemoryState {
    const host = this.#world.hosts.find(({ nodeId, state }) => nodeId === peer && state !== 'crashed');
    return host?.node?.store?.memory.state ?? 'free';
  }

  #createNode(host: StoreHost, recovered: Recovery, now: Tick): StoreNode {
    const { nodeId, incarnation, cluster } = host;
    // A process that runs on a copy of another node's disk claims that node's ID.
    const claimedId = host.copyOf ?? nodeId;
    const hosts = this.#world.hosts;
    const settings = this.#drawSettings(host);
    const options: OptionsWithEntries = {
      id: claimedId,
      ...this.#getProcessIdentity(host),
      seat: must(this.#seats[hostNumber(claimedId, hosts.length) - 1], 'seat of node', claimedId),
      rings: this.#ringCache,
      // The cast is safe because only the store writes to these disks.
      recovered: recovered as RecoveredLog,
      introducers: listIntroducers(host, this.#introducers, hosts),
      // Founders are needed only if the nodes agree on the ring by consensus.
      founders: settings.agreedRing ? this.#listFounders(cluster) : [],
      replaces: earlierNodeIds(claimedId, hosts.length),
      settings: cluster === undefined ? settings : { ...settings, cluster },
      openStream: (name: string) => this.#world.random.openStream(`node/n${nodeId}/${incarnation}/${name}`),
    };
    const machine = this.#machines[host.number - 1];
    if (machine !== undefined) return this.#createServerProcess(host, options, machine);
    // The gate keeps the node from serving until its peers have confirmed its identity.
    const gatedNode = new GatedNode(options, now);
    const node =
      this.#arbiter === undefined
        ? new StoreNode(
            gatedNode,
            new StoreEffects(host, this.#world.effects, this.requests, this.#notedEpochs),
          )
        : this.#createDuplicateAwareNode(host, gatedNode, options, this.#arbiter);
    node.onRingTimer = (tick) => this.#operator.visit(host, node, tick);
    return node;
  }

  /** A real node may be started with other flags than its peers, and than the last time. */
  #drawSettings({ number, bootCount }: StoreHost): Settings {
    const settings = this.#settings;
    if (this.#shortestLeaseTicks === undefined) return settings;
    if (draw(this.#world.random.openStream('leases'), number, bootCount, 0, 0) % 2 === 0) return settings;
    const leaseTicks = ticks(Math.min(this.#shortestLeaseTicks, settings.leaseTicks));
    return { ...settings, leaseTicks, leaseMarginTicks: scaleLeaseMargin(settings, leaseTicks) };
  }

  #createServerProcess(host: StoreHost, options: OptionsWithEntries, machine: Machine): StoreNode {
    const effects = new StoreEffects(host, this.#world.effects, this.requests, this.#notedEpochs);
    const node = new ServerProcess(options, effects, host, this.#world, machine);
    node.onRingTimer = (now) => {
      this.#operator.visit(host, node, now);
      this.#operator.forceOutLostOwners(host, node, now);
    };
    return node;
  }

  setSystemClock(host: StoreHost, fault: ClockFault): ClockFault | undefined {
    const machine = this.#machines[host.number - 1];
    if (machine === undefined) return fault;
    if (fault.kind === 'sound' || fault.kind === 'offset') machine.clockError = 0;
    if ('ticks' in fault) machine.clockError += fault.ticks;
    // A monotonic clock never makes up for the time that it has lost.
    if (fault.kind === 'sound') return { kind: 'drift', numerator: 1, denominator: 1 };
    return 'ticks' in fault ? undefined : fault;
  }

  /** Returns the owners of a cluster's initial ring: all of its hosts except those that join later. */
  #listFounders(cluster: string | undefined): readonly Pick<Owner, 'id' | 'seat'>[] {
    return this.#world.hosts
      .filter((host) => host.cluster === cluster && !this.#joiningHosts.has(host.number))
      .map(({ number }) => ({
        id: nodeId(number),
        seat: must(this.#seats[number - 1], 'seat of host', number),
      }));
  }

  /** Creates a node that copes with two processes that claim one ID, and registers it with the arbiter. */
  #createDuplicateAwareNode(
    host: StoreHost,
    gatedNode: GatedNode,
    { id, nonce = 0 }: NodeOptions,
    arbiter: DuplicateArbiter,
  ): StoreNode {
    const { bootCount, number, nodeId: address } = host;
    const world = this.#world;
    const self: StoreProcess = {
      node: id,
      nonce,
      address,
      isRightfulNode: (node, peerNonce) => gatedNode.knowsProcess(node, peerNonce),
      isUp: () => host.bootCount === bootCount && host.state !== 'crashed',
    };
    arbiter.addProcess(self);
    const effects = new DuplicateAwareEffects({
      host,
      world,
      requests: this.requests,
      notedEpochs: this.#notedEpochs,
      arbiter,
      self,
      // Decides when the process backs off, or yields, to a duplicate.
      random: world.random.openStream(`yield/n${number}/${bootCount}`),
      isTaken: () => gatedNode.isIdTaken(host.clock.read(world.now)),
    });
    return new DuplicateAwareNode(gatedNode, effects);
  }

  /**
   * Normally the host counts a node's incarnations (`bootCount`). If the scenario can restore old copies of the
   * disk, or sets `bootLikeServer`, the process instead works as on a real machine: it gets a random nonce, and takes its
   * incarnation from the disk.
   */
  #getProcessIdentity(host: StoreHost): Pick<NodeOptions, 'incarnation' | 'nonce'> {
    const claimsId = this.#bootsLikeServer || host.disk.keepsBackups;
    if (!claimsId || !this.#settings.agreedRing) return { incarnation: host.incarnation };
    const random = this.#world.random.openStream(`process/n${host.number}`);
    // One draw per boot; the other coordinates are unused. Adding 1 avoids 0, which stands for no nonce.
    return { incarnation: 1, nonce: 1 + draw(random, host.bootCount, 0, 0, 0) };
  }

  /** Returns what is left of a damaged entry: a placeholder, which on a real disk never names its key. */
  readonly salvageEntry = (entry: AnyLogEntry): AnyLogEntry =>
    this.#bootsLikeServer ? { kind: 'lost', key: undefined } : lostEntry(entry as LogEntry);

  getReplicas(key: Key, { store }: StoreNode): readonly NodeId[] {
    return store?.getReplicas(key) ?? [];
  }

  controlRingChange(host: StoreHost, action: RingAction): boolean {
    return this.#operator.addAction(host, action);
  }

  removeNode(node: NodeId, host: StoreHost, isLost: boolean): void {
    this.#operator.removeNode(node, host, isLost);
  }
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
  const hasLostDisk = host.nodeId !== host.number;
  const introducers = hasLostDisk ? hosts.filter((candidate) => candidate !== host) : introducerHosts;
  return introducers.map(({ nodeId }) => nodeId);
}
