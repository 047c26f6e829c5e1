import { setTimeout as sleep } from 'node:timers/promises';
import { missing } from '../../base/lib/assert.ts';
import { draw, openStream, scale } from '../../base/lib/random.ts';
import type { Key } from '../../base/model/ids.ts';
import { getHostFault } from '../../scenario/faults/host-faults.ts';
import type { Act } from '../../sim/acts/act.ts';
import { applyHostAction } from '../../sim/acts/host-action.ts';
import type { HostControls } from '../../sim/acts/host-controls.ts';
import type { HostSelector } from '../../sim/acts/host-selector.ts';
import type { LinkFault } from '../../sim/acts/link-fault.ts';
import { selectHosts } from '../../sim/world/select-hosts.ts';
import type { Host, RealCluster } from './real-cluster.ts';

type InstallAct = Extract<Act, { readonly kind: 'install-fault' | 'isolate' }>;
type RequestAct = Extract<Act, { readonly kind: 'request' }>;
type HostAct = Exclude<
  Extract<Act, { readonly hosts: HostSelector }>,
  { readonly kind: 'isolate' | 'crash-at' }
>;

// The purposes of random draws, which keep them independent of each other.
const RESET_DRAW = 0;
const HOST_DRAW = 1;

const REPLY_TIMEOUT_MS = 1_000;
/** How long to wait for a process to start before injecting a fault into it anyway. */
const START_TIMEOUT_MS = 20_000;

/**
 * Executes a scenario's acts (scripted steps, mostly faults) on real node processes, using signals, IPC
 * commands and the link proxies. An act that real processes cannot support is skipped, and recorded as such.
 */
export class RealFaultInjector {
  readonly #cluster: RealCluster;
  readonly #sendRequest: (act: RequestAct) => void;
  readonly #randomStream;
  /** The hosts that each act selected, by act number. Later acts can refer to them. */
  readonly #selectedHosts = new Map<number, readonly Host[]>();
  readonly #hostsWithFaultyClock = new Set<Host>();
  /** The acts as they really happened, with actual times and hosts. The simulator can replay them. */
  readonly injected: Act[] = [];

  /** Implements each host fault. Those that call `missing` are skipped before they get here. */
  readonly #controls: HostControls<Host, Promise<void> | void> = {
    crash: (host) => this.#cluster.crash(host),
    restart: async (host, disk) => {
      await this.#cluster.crash(host);
      this.#cluster.changeDisk(host, disk);
      this.#cluster.start(host);
    },
    pause: (host) => this.#cluster.pause(host),
    resume: (host) => this.#cluster.resume(host),
    slow: () => missing('a way to slow a process down'),
    setClock: (host, clock) => {
      this.#cluster.record({ kind: 'clock-changed', tick: this.#now, node: host.node, fault: clock.kind });
      this.#hostsWithFaultyClock.add(host);
      host.process?.sendCommand({ kind: 'hurt-clock', clock });
    },
    setDisk: (host, disk) => {
      this.#cluster.record({ kind: 'disk-changed', tick: this.#now, node: host.node, fault: disk.kind });
      host.process?.sendCommand({ kind: 'hurt-disk', disk });
    },
    leave: async (host) => {
      host.process?.expectExit();
      await this.#cluster.call(host, 'POST', '/cluster/leave', REPLY_TIMEOUT_MS);
    },
    kill: () => missing('a way to kill a node but not its host'),
    delay: () => missing('delays of a busy machine'),
    operate: () => missing('actions of a node'),
    signal: () => missing("a way to send a program's signal to a node"),
    dismiss: () => missing('a way to remove a dead node'),
  };

  constructor(cluster: RealCluster, seed: number, sendRequest: (act: RequestAct) => void) {
    this.#cluster = cluster;
    this.#sendRequest = sendRequest;
    this.#randomStream = openStream(seed, 'torture/acts');
  }

  async inject(act: Act): Promise<void> {
    switch (act.kind) {
      case 'install-fault':
        return this.#installLinkFault(act, act.linkFault);
      case 'remove-fault':
        this.#addInjected(act);
        this.#cluster.networkFaults.remove(act.fault);
        this.#cluster.resetCutConnections();
        return this.#cluster.record({ kind: 'fault-removed', tick: this.#now, fault: act.fault });
      case 'isolate':
        return this.#isolate(act);
      case 'request':
        this.#addInjected(act);
        return this.#sendRequest(act);
      case 'heal':
        this.#addInjected(act);
        return this.#heal();
      case 'aim':
      case 'crash-at':
      case 'burst':
      case 'call':
        return this.#skip(act.kind, 'programs run in the simulator only');
      case 'steer':
        return this.#skip(act.kind, 'operators of real clusters are not played yet');
      case 'set-loss':
        return this.#skip(act.kind, 'the lossy window of the classic testcases has no counterpart');
      default:
        return this.#injectHostFault(act);
    }
  }

  /** Partitions the selected hosts from all others. */
  async #isolate(act: Extract<Act, { readonly kind: 'isolate' }>): Promise<void> {
    const hosts = await this.#selectHostsOrSkip(act);
    if (hosts === undefined) return;
    const otherHosts = this.#cluster.hosts.filter((host) => !hosts.includes(host));
    const groups = [hosts, otherHosts].map((group) => group.map(({ number }) => number));
    this.#installLinkFault(act, { kind: 'partition', groups, oneWay: act.oneWay });
  }

  async #injectHostFault(act: HostAct): Promise<void> {
    const reason = getHostFault(act).whyUnsupportedOnRealHosts?.(act);
    if (reason !== undefined) return this.#skip(act.kind, reason);
    const hosts = await this.#selectHostsOrSkip(act);
    if (hosts === undefined) return;
    this.#addInjected({ ...act, hosts: { kind: 'numbers', numbers: hosts.map(({ number }) => number) } });
    await Promise.all(
      hosts.map(async (host) => {
        // A simulated host starts instantly, but a real process must be up before it gets the fault.
        await Promise.race([host.process?.listening, sleep(START_TIMEOUT_MS, undefined, { ref: false })]);
        await applyHostAction(this.#controls, host, act);
      }),
    );
  }

  /** Returns a random integer below `bound`, determined by the seed, `actOrFaultNumber` and `purpose`. */
  #drawBelow(bound: number, actOrFaultNumber: number, purpose: number): number {
    // The last two coordinates of the draw are unused.
    return scale(draw(this.#randomStream, actOrFaultNumber, purpose, 0, 0), bound);
  }

  get #now() {
    return this.#cluster.now;
  }

  #addInjected(act: Act): void {
    this.injected.push({ ...act, at: this.#now });
  }

  #installLinkFault({ number, at, fault: faultNumber }: InstallAct, fault: LinkFault): void {
    const skipReason = this.#cluster.networkFaults.tryInstall(faultNumber, fault);
    if (skipReason !== undefined) return this.#skip(`fault ${fault.kind}`, skipReason);
    this.#addInjected({ kind: 'install-fault', at, number, fault: faultNumber, linkFault: fault });
    const event = { kind: 'fault-installed', tick: this.#now, fault: faultNumber, name: fault.kind } as const;
    this.#cluster.record(fault.kind === 'partition' ? { ...event, groups: fault.groups } : event);
    // Real partitions either reset connections or silently drop packets, so pick one of the two at random.
    const resetsConnections = this.#drawBelow(2, faultNumber, RESET_DRAW) === 1;
    if (fault.kind === 'partition' && resetsConnections) this.#cluster.resetCutConnections();
  }

  /** Ends all faults and restarts all crashed hosts, so that the cluster can converge. */
  async #heal(): Promise<void> {
    const cluster = this.#cluster;
    cluster.record({ kind: 'healed', tick: this.#now });
    cluster.networkFaults.clear();
    cluster.resetCutConnections();
    for (const host of cluster.hosts) {
      // The fault `sound` means healthy.
      host.process?.sendCommand({ kind: 'hurt-clock', clock: { kind: 'sound' } });
      host.process?.sendCommand({ kind: 'hurt-disk', disk: { kind: 'sound' } });
      if (this.#hostsWithFaultyClock.delete(host))
        cluster.record({ kind: 'clock-changed', tick: this.#now, node: host.node, fault: 'sound' });
      cluster.resume(host);
      // A host that runs on a copy of another host's disk goes back to its own.
      if (host.copyOf !== undefined) {
        await cluster.crash(host);
        cluster.changeDisk(host, { kind: 'kept' });
      }
      if (host.state === 'crashed') cluster.start(host);
    }
  }

  #skip(actName: string, reason: string): void {
    this.#cluster.record({ kind: 'act-skipped', tick: this.#now, act: actName, reason });
  }

  /** Picks an act's hosts, and remembers them for later acts. Skips the act if there are no such hosts. */
  async #selectHostsOrSkip(
    act: Extract<Act, { readonly hosts: HostSelector }>,
  ): Promise<readonly Host[] | undefined> {
    const selection = selectHosts(act.hosts, {
      getHost: (hostNumber) => this.#cluster.host(hostNumber),
      // The hosts without a fault, among which a random selector chooses.
      idleHosts: this.#cluster.upHosts,
      replicas: 'key' in act.hosts ? await this.#fetchReplicas(act.hosts.key, act.number) : [],
      hostsByAct: this.#selectedHosts,
      includesCrashed: true,
    });
    if ('skipReason' in selection) return void this.#skip(act.kind, selection.skipReason);
    this.#selectedHosts.set(act.number, selection.hosts);
    return selection.hosts;
  }

  /** Asks a random running node for the replicas of a key. Returns none if it does not answer. */
  async #fetchReplicas(key: Key, actNumber: number): Promise<readonly Host[]> {
    const { upHosts } = this.#cluster;
    const host = upHosts[this.#drawBelow(upHosts.length, actNumber, HOST_DRAW)];
    if (host === undefined) return [];
    const path = `/partition/${encodeURIComponent(key)}`;
    const body = (await this.#cluster.call(host, 'GET', path, REPLY_TIMEOUT_MS))?.body;
    const ids =
      typeof body === 'object' && body !== null && 'replica_node_ids' in body && body.replica_node_ids;
    return Array.isArray(ids) ? ids.map((id: unknown) => this.#cluster.hostOfNode(Number(id))) : [];
  }
}
