import { setTimeout as sleep } from 'node:timers/promises';
import type { Connections } from '../client/connections.ts';
import type { Key } from '../core/ids.ts';
import { tick } from '../core/time.ts';
import { missing } from '../lib/assert.ts';
import { draw, openStream, scale } from '../lib/random.ts';
import type { Act } from '../scenario/act.ts';
import { getHostFault } from '../scenario/faults/host-faults.ts';
import type { HostControls } from '../scenario/faults/hosts/host-controls.ts';
import type { LinkFault } from '../scenario/faults/link-faults.ts';
import type { HostSelector } from '../scenario/host-selector.ts';
import type { SelectedHosts } from '../sim/select-hosts.ts';
import { selectHosts } from '../sim/select-hosts.ts';
import type { Host, RealCluster } from './real-cluster.ts';

type InstallAct = Extract<Act, { readonly kind: 'install-fault' | 'isolate' }>;
type HostAct = Exclude<Extract<Act, { readonly hosts: HostSelector }>, { readonly kind: 'isolate' }>;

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
  readonly #connections: Connections;
  readonly #sendRequest: (act: Extract<Act, { kind: 'request' }>) => void;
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
      this.#cluster.record({
        kind: 'clock-changed',
        tick: this.#now,
        node: host.node,
        fault: clock.kind,
      });
      this.#hostsWithFaultyClock.add(host);
      host.process?.sendCommand({ kind: 'hurt-clock', clock });
    },
    setDisk: (host, disk) => {
      this.#cluster.record({ kind: 'disk-changed', tick: this.#now, node: host.node, fault: disk.kind });
      host.process?.sendCommand({ kind: 'hurt-disk', disk });
    },
    leave: async (host) => {
      host.process?.expectExit();
      await this.#callNode(host, 'POST', '/cluster/leave');
    },
    signal: () => missing('a signal'),
    dismiss: () => missing('an operator of real clusters'),
  };

  constructor(
    cluster: RealCluster,
    connections: Connections,
    options: { readonly seed: number; readonly request: (act: Extract<Act, { kind: 'request' }>) => void },
  ) {
    this.#cluster = cluster;
    this.#connections = connections;
    this.#sendRequest = options.request;
    this.#randomStream = openStream(options.seed, 'torture/acts');
  }

  async inject(act: Act): Promise<void> {
    switch (act.kind) {
      case 'install-fault':
        return this.#installLinkFault(act, act.linkFault);
      case 'remove-fault':
        this.#recordInjected(act);
        this.#cluster.links.remove(act.fault);
        this.#cluster.updateConnections();
        return this.#cluster.record({ kind: 'fault-removed', tick: this.#now, fault: act.fault });
      case 'isolate':
        return this.#isolate(act);
      case 'request':
        this.#recordInjected(act);
        return this.#sendRequest(act);
      case 'heal':
        this.#recordInjected(act);
        return this.#heal();
      case 'call':
        return this.#skip(act, 'programs run in the simulator only');
      case 'steer':
        return this.#skip(act, 'operators of real clusters are not played yet');
      case 'set-loss':
        return this.#skip(act, 'the lossy window of the classic testcases has no counterpart');
      default:
        return this.#injectHostFault(act);
    }
  }

  /** Partitions the selected hosts from all others. */
  async #isolate(act: Extract<Act, { readonly kind: 'isolate' }>): Promise<void> {
    const selection = await this.#selectHosts(act.hosts, act.number);
    if ('skipReason' in selection) return this.#skip(act, selection.skipReason);
    this.#selectedHosts.set(act.number, selection.hosts);
    const otherHosts = this.#cluster.hosts.filter((host) => !selection.hosts.includes(host));
    const groups = [selection.hosts, otherHosts].map((group) => group.map(({ number }) => number));
    this.#installLinkFault(act, { kind: 'partition', groups, oneWay: act.oneWay });
  }

  async #injectHostFault(act: HostAct): Promise<void> {
    const fault = getHostFault(act);
    const reason = fault.getUnsupportedReason?.(act);
    if (reason !== undefined) return this.#skip(act, reason);
    const selection = await this.#selectHosts(act.hosts, act.number);
    if ('skipReason' in selection) return this.#skip(act, selection.skipReason);
    this.#selectedHosts.set(act.number, selection.hosts);
    this.#recordInjected({
      ...act,
      hosts: { kind: 'numbers', numbers: selection.hosts.map(({ number }) => number) },
    });
    await Promise.all(
      selection.hosts.map(async (host) => {
        // A simulated host starts instantly, but a real process must be up before it gets the fault.
        await Promise.race([host.process?.listening, sleep(START_TIMEOUT_MS, undefined, { ref: false })]);
        await fault.apply(this.#controls, host, act);
      }),
    );
  }

  /** Returns a random integer below `bound`, determined by the seed, `subjectNumber` and `purpose`. */
  #drawBelow(bound: number, subjectNumber: number, purpose: number): number {
    // The last two coordinates of the draw are unused.
    return scale(draw(this.#randomStream, subjectNumber, purpose, 0, 0), bound);
  }

  get #now() {
    return tick(this.#cluster.now);
  }

  #recordInjected(act: Act): void {
    this.injected.push({ ...act, at: this.#now });
  }

  #installLinkFault({ number: actNumber, fault: faultNumber }: InstallAct, fault: LinkFault): void {
    const reason = this.#cluster.links.install(faultNumber, fault);
    if (reason !== undefined)
      return this.#cluster.record({
        kind: 'act-skipped',
        tick: this.#now,
        act: `fault ${fault.kind}`,
        reason,
      });
    this.#recordInjected({
      kind: 'install-fault',
      at: this.#now,
      number: actNumber,
      fault: faultNumber,
      linkFault: fault,
    });
    const event = { kind: 'fault-installed', tick: this.#now, fault: faultNumber, name: fault.kind } as const;
    this.#cluster.record(fault.kind === 'partition' ? { ...event, groups: fault.groups } : event);
    // Real partitions either reset connections or silently drop packets, so pick one of the two at random.
    const resetsConnections = this.#drawBelow(2, faultNumber, RESET_DRAW) === 1;
    if (fault.kind === 'partition' && resetsConnections) this.#cluster.updateConnections();
  }

  /** Ends all faults and restarts all crashed hosts, so that the cluster can converge. */
  async #heal(): Promise<void> {
    const cluster = this.#cluster;
    cluster.record({ kind: 'healed', tick: this.#now });
    cluster.links.clear();
    cluster.updateConnections();
    for (const host of cluster.hosts) {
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

  #skip(act: Act, reason: string): void {
    this.#cluster.record({ kind: 'act-skipped', tick: this.#now, act: act.kind, reason });
  }

  async #selectHosts(selector: HostSelector, actNumber: number): Promise<SelectedHosts<Host>> {
    return selectHosts(selector, {
      getHost: (hostNumber) => this.#cluster.host(hostNumber),
      idleHosts: this.#cluster.hosts.filter(({ state }) => state === 'up'),
      replicas: 'key' in selector ? await this.#fetchReplicas(selector.key, actNumber) : [],
      hostsByAct: this.#selectedHosts,
      includesCrashed: true,
    });
  }

  /** Asks a random running node for the replicas of a key. Returns none if it does not answer. */
  async #fetchReplicas(key: Key, actNumber: number): Promise<readonly Host[]> {
    const runningHosts = this.#cluster.hosts.filter(({ state }) => state === 'up');
    const host = runningHosts[this.#drawBelow(runningHosts.length, actNumber, HOST_DRAW)];
    const body =
      host === undefined
        ? undefined
        : await this.#callNode(host, 'GET', `/partition/${encodeURIComponent(key)}`);
    const replicaIds =
      typeof body === 'object' && body !== null && 'replica_node_ids' in body ? body.replica_node_ids : [];
    return Array.isArray(replicaIds)
      ? replicaIds.map((id: unknown) => this.#cluster.hostOfNode(Number(id)))
      : [];
  }

  async #callNode(host: Host, method: string, path: string): Promise<unknown> {
    const result = await this.#connections.send({
      method,
      path,
      address: host.address,
      headers: {},
      body: undefined,
      deadline: performance.now() + REPLY_TIMEOUT_MS,
    });
    return result.kind === 'answered' ? result.answer.body : undefined;
  }
}
