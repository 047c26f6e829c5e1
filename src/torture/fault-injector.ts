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
const REPLY_TIMEOUT_MS = 1_000;
/** Longest wait for a starting process before it gets a fault. */
const START_TIMEOUT_MS = 20_000;

/** Injects the faults of a scenario into real processes. Unsupported faults are reported and skipped. */
export class RealFaultInjector {
  readonly #cluster: RealCluster;
  readonly #connections: Connections;
  readonly #sendRequest: (act: Extract<Act, { kind: 'request' }>) => void;
  readonly #randomStream;
  /** Selected hosts by the number of the act that selected them, since later acts can refer to it. */
  readonly #selectedHosts = new Map<number, readonly Host[]>();
  readonly #hostsWithFaultyClock = new Set<Host>();
  /**
   * The injected faults as acts, with their real times and hosts: a scenario with these acts reproduces them.
   */
  readonly injected: Act[] = [];

  /** The effects of faults on a host. `inject` skips the faults that real hosts cannot have (`findObstacle`). */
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
      case 'isolate': {
        const selection = await this.#select(act.hosts, act.number);
        if ('skipReason' in selection) return this.#skip(act, selection.skipReason);
        this.#selectedHosts.set(act.number, selection.hosts);
        const others = this.#cluster.hosts.filter((host) => !selection.hosts.includes(host));
        const groups = [selection.hosts, others].map((group) => group.map(({ number }) => number));
        return this.#installLinkFault(act, { kind: 'partition', groups, oneWay: act.oneWay });
      }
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
      default: {
        const fault = getHostFault(act);
        const reason = fault.findObstacle?.(act);
        if (reason !== undefined) return this.#skip(act, reason);
        const selection = await this.#select(act.hosts, act.number);
        if ('skipReason' in selection) return this.#skip(act, selection.skipReason);
        this.#selectedHosts.set(act.number, selection.hosts);
        this.#recordInjected({
          ...act,
          hosts: { kind: 'numbers', numbers: selection.hosts.map(({ number }) => number) },
        });
        await Promise.all(
          selection.hosts.map(async (host) => {
            // A simulated host starts within a tick. A process that is still starting gets the fault once it is
            // up.
            await Promise.race([host.process?.listening, waitForStartTimeout()]);
            await fault.apply(this.#controls, host, act);
          }),
        );
      }
    }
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
      at: 0,
      number: actNumber,
      fault: faultNumber,
      linkFault: fault,
    });
    const event = { kind: 'fault-installed', tick: this.#now, fault: faultNumber, name: fault.kind } as const;
    this.#cluster.record(fault.kind === 'partition' ? { ...event, groups: fault.groups } : event);
    // Half of all partitions reset their connections, the others only drop packets. Both are common.
    if (fault.kind === 'partition' && scale(draw(this.#randomStream, faultNumber, 0, 0, 0), 2) === 1)
      this.#cluster.updateConnections();
  }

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

  async #select(selector: HostSelector, number: number): Promise<SelectedHosts<Host>> {
    return selectHosts(selector, {
      host: (hostNumber) => this.#cluster.host(hostNumber),
      idle: this.#cluster.hosts.filter(({ state }) => state === 'up'),
      replicas: 'key' in selector ? await this.#fetchReplicas(selector.key, number) : [],
      selected: this.#selectedHosts,
      includesCrashed: true,
    });
  }

  async #fetchReplicas(key: Key, number: number): Promise<readonly Host[]> {
    const runningHosts = this.#cluster.hosts.filter(({ state }) => state === 'up');
    const host = runningHosts[scale(draw(this.#randomStream, number, 1, 0, 0), runningHosts.length)];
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
    const exchange = await this.#connections.send({
      method,
      path,
      address: host.address,
      headers: {},
      body: undefined,
      deadline: performance.now() + REPLY_TIMEOUT_MS,
    });
    return exchange.kind === 'answered' ? exchange.answer.body : undefined;
  }
}

function waitForStartTimeout(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, START_TIMEOUT_MS).unref());
}
