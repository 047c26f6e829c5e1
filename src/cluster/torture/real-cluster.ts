import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { must } from '../../base/lib/assert.ts';
import { openStream } from '../../base/lib/random.ts';
import { type NodeId, nodeId } from '../../base/model/ids.ts';
import { type Tick, tick } from '../../base/model/time.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { DiskAtRestart } from '../../sim/acts/host-controls.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { Connections } from '../client/connections.ts';
import { DiskBackups } from './disk-backups.ts';
import { findFreePorts } from './free-ports.ts';
import { LinkProxy } from './link-proxy.ts';
import { NetworkFaults } from './network-faults.ts';
import { NodeProcess } from './node-process.ts';

/**
 * The Unix time, in microseconds, at which the machine's monotonic clock read 0. It is passed to every node,
 * because values that each process computed itself would differ by tens of milliseconds on a busy machine.
 */
const CLOCK_ZERO = Math.floor((performance.timeOrigin + performance.now()) * 1_000 - readMonotonicMicros());

/** One run of a node's process. */
export interface StartedIncarnation {
  readonly host: number;
  readonly node: NodeId;
  /** The path of its flight record, the file of all its inputs. */
  readonly flightRecordPath: string;
  /** Whether the process was still running when the test ended. */
  isRunningAtEnd: boolean;
}

/** A stand-in for one machine: a port and a data folder, on which node processes come and go. */
export interface Host {
  readonly number: number;
  readonly port: number;
  /** The `host:port` for clients. Peers connect through proxies instead. */
  readonly address: string;
  /** `waiting` until its first start; `left` once its node has left the ring on request. */
  state: 'waiting' | 'up' | 'paused' | 'crashed' | 'left';
  /** The ID of the node that currently runs here. It changes when the host loses its disk. */
  node: NodeId;
  /** How many processes have been started on this host. */
  startCount: number;
  /** How many node IDs this host has had. */
  nodeIdCount: number;
  /** Set while this host impersonates another host's node, by running on a copy of that host's disk. */
  copyOf: Host | undefined;
  crashedAtTick: number;
  process: NodeProcess | undefined;
}

export interface RealClusterOptions {
  readonly scenario: Scenario;
  /** The folder for data, logs and flight records. */
  readonly folder: string;
  /** The path of the Orrery script to run with `serve`. */
  readonly program: string;
  /** The nodes' `--storage` engine. */
  readonly storage: string;
  /** Called with each recorded event and its time in Unix microseconds. */
  readonly onEvent: (event: RareEvent, atMicros: number) => void;
}

/** Each process gets its own range of this many request IDs, chosen by its host number and start count. */
const MAX_REQUESTS_PER_PROCESS = 2 ** 24;
const MAX_STARTS_PER_HOST = 1_024;
const MAX_CONNECTIONS = 64;
const DEFAULT_REPLICAS = 3;
/** In effect no limit: the checkers need every input of a run. */
const FLIGHT_MEGABYTES = 1_000_000;
const READY_TIMEOUT_MS = 60_000;
const READY_POLL_MS = 50;
const REPLY_TIMEOUT_MS = 2_000;

/**
 * The cluster of a torture run: one real node process per host, with a `LinkProxy` from each host to each
 * other host. It starts, kills and pauses the processes, swaps their disks, and records all of this as trace
 * events.
 */
export class RealCluster {
  readonly hosts: readonly Host[];
  readonly incarnations: StartedIncarnation[] = [];
  readonly networkFaults: NetworkFaults;
  /** The clients' connections to the nodes. */
  readonly connections = new Connections({ token: undefined, ca: undefined, connections: MAX_CONNECTIONS });
  /** Descriptions of the nodes that exited unexpectedly. */
  readonly unexpectedExits: string[] = [];
  readonly #options: RealClusterOptions;
  readonly #backups: DiskBackups;
  /** One for each ordered pair of hosts. */
  readonly #proxies: readonly { readonly from: Host; readonly to: Host; readonly proxy: LinkProxy }[];
  #startedAt = 0;
  #lastEventAt = 0;
  #isClosing = false;

  private constructor(options: RealClusterOptions, ports: readonly number[]) {
    const { scenario } = options;
    this.#options = options;
    this.#backups = new DiskBackups(options.folder);
    this.networkFaults = new NetworkFaults(
      scenario.network.latency,
      openStream(scenario.seed, 'torture/links'),
    );
    this.hosts = scenario.hosts.map(({ number }, index) => {
      const port = must(ports[index], 'a port');
      return {
        number,
        port,
        address: `127.0.0.1:${port}`,
        state: 'waiting',
        node: nodeId(number),
        startCount: 0,
        nodeIdCount: 1,
        copyOf: undefined,
        crashedAtTick: 0,
        process: undefined,
      };
    });
    this.#proxies = this.hosts.flatMap((from) =>
      this.hosts
        .filter((to) => to !== from)
        .map((to) => ({ from, to, proxy: new LinkProxy(from.number, to, this.networkFaults) })),
    );
  }

  /** Empties the run's folder and starts the proxies, but no nodes. Throws if too few ports are free. */
  static async open(options: RealClusterOptions): Promise<RealCluster> {
    const { length: hostCount } = options.scenario.hosts;
    // n hosts and n × (n − 1) proxies need n² ports. The first ones belong to the hosts.
    const ports = await findFreePorts(hostCount * hostCount);
    const cluster = new RealCluster(options, ports);
    rmSync(options.folder, { recursive: true, force: true });
    mkdirSync(options.folder, { recursive: true });
    await Promise.all(
      cluster.#proxies.map(({ proxy }, index) => proxy.listen(must(ports[hostCount + index], 'a port'))),
    );
    return cluster;
  }

  /** The time of tick 0, in Unix microseconds. */
  get startedAt(): number {
    return this.#startedAt;
  }

  /** Makes the present moment tick 0. */
  startClock(): void {
    this.#startedAt = nowMicros();
  }

  /** The current tick, in milliseconds since `startClock`; 0 before that. */
  get now(): Tick {
    return tick(this.#startedAt === 0 ? 0 : Math.floor((nowMicros() - this.#startedAt) / 1_000));
  }

  get upHosts(): readonly Host[] {
    return this.hosts.filter(({ state }) => state === 'up');
  }

  host(number: number): Host {
    return must(this.hosts[number - 1], `host ${number}`);
  }

  /** Returns the host that runs a node, or that ran it before losing its disk. */
  hostOfNode(node: number): Host {
    // Each disk loss raises a host's node ID by the number of hosts.
    return this.host(((node - 1) % this.hosts.length) + 1);
  }

  record(event: RareEvent): void {
    // Keep timestamps strictly increasing, because `mergeTraces` sorts by them.
    this.#lastEventAt = Math.max(this.#lastEventAt + 1, nowMicros());
    this.#options.onEvent(event, this.#lastEventAt);
  }

  /** Spawns a node process on the host. It founds the cluster or joins the hosts that have started before. */
  start(host: Host): void {
    const { folder, program } = this.#options;
    host.startCount += 1;
    host.state = 'up';
    const name = formatFolderName(host);
    const recordPath = join(folder, `${name}.${host.startCount}.rec`);
    host.process = new NodeProcess({
      program,
      flags: this.#createFlags(host, recordPath),
      environment: { ORRERY_DRILL: JSON.stringify(this.#createFaultOptions(host)) },
      logPath: join(folder, `${name}.log`),
    });
    this.incarnations.push({
      host: host.number,
      node: host.node,
      flightRecordPath: recordPath,
      isRunningAtEnd: false,
    });
    this.record({ kind: 'host-started', tick: this.now, node: host.node });
    if (host.copyOf !== undefined)
      this.record({ kind: 'node-copied', tick: this.now, node: host.node, of: host.copyOf.node });
    void this.#recordExit(host, host.process);
  }

  #createFlags(host: Host, flightPath: string): readonly string[] {
    const { folder, scenario, storage } = this.#options;
    const { replicas = Math.min(DEFAULT_REPLICAS, this.hosts.length) } = scenario.settings;
    // After losing its disk, the first host runs a new node, which must join like any other.
    const isFounder = host.number === 1 && host.nodeIdCount === 1;
    const seedHosts = isFounder ? [] : this.hosts.filter((other) => other !== host && other.startCount > 0);
    return [
      `--listen=${host.address}`,
      `--data=${join(folder, formatFolderName(host))}`,
      `--storage=${storage}`,
      `--node=${(host.copyOf ?? host).node}`,
      // As in the simulation, the first host serves alone, and others may join much later.
      '--expect-nodes=1',
      `--flight=${flightPath}`,
      `--flight-megabytes=${FLIGHT_MEGABYTES}`,
      seedHosts.length === 0
        ? `--replicas=${replicas}`
        : `--join=${seedHosts.map(({ address }) => address).join(',')}`,
    ];
  }

  /** Returns the `FaultInjectionOptions` of `cluster/server`, which a node reads from `ORRERY_DRILL`. */
  #createFaultOptions(host: Host): object {
    const ownProxies = this.#proxies.filter(({ from }) => from === host);
    return {
      routes: Object.fromEntries(ownProxies.map(({ to, proxy }) => [to.address, `127.0.0.1:${proxy.port}`])),
      settings: this.#options.scenario.settings,
      clockZero: CLOCK_ZERO,
      firstRequest: (host.number * MAX_STARTS_PER_HOST + host.startCount) * MAX_REQUESTS_PER_PROCESS,
    };
  }

  async crash(host: Host): Promise<void> {
    if (host.state !== 'up' && host.state !== 'paused') return;
    host.state = 'crashed';
    host.crashedAtTick = this.now;
    this.record({ kind: 'host-crashed', tick: this.now, node: host.node });
    await host.process?.kill();
  }

  /** Backs up the hosts' own data folders. The nodes are paused meanwhile, for consistent backups. */
  backUpDisks(): void {
    const { upHosts } = this;
    for (const host of upHosts) host.process?.pause();
    this.#backups.take(this.now, this.hosts.map(formatOwnFolderName));
    for (const host of upHosts) host.process?.resume();
  }

  /** Swaps the disk of a stopped host before it restarts. Without a suitable backup, the disk stays. */
  changeDisk(host: Host, disk: DiskAtRestart): void {
    host.copyOf = undefined;
    const folderName = formatFolderName(host);
    if (disk.kind === 'older') this.#backups.restore(folderName, host.crashedAtTick - disk.ticks, folderName);
    if (disk.kind === 'lost') {
      // Without its data, the host comes back as a new node.
      rmSync(join(this.#options.folder, folderName), { recursive: true, force: true });
      host.nodeIdCount += 1;
      host.node = nodeId(host.number + (host.nodeIdCount - 1) * this.hosts.length);
    }
    if (disk.kind !== 'copied') return;
    const original = this.host(disk.sourceHost);
    // A host cannot impersonate itself, nor a host that is itself running on a copy.
    if (original === host || original.copyOf !== undefined) return;
    const copyName = formatFolderName({ ...host, copyOf: original });
    const hasCopy = this.#backups.restore(formatFolderName(original), this.now - disk.ticks, copyName);
    if (hasCopy) host.copyOf = original;
  }

  pause(host: Host): void {
    if (host.state !== 'up') return;
    host.state = 'paused';
    this.record({ kind: 'host-paused', tick: this.now, node: host.node });
    host.process?.pause();
  }

  resume(host: Host): void {
    if (host.state !== 'paused') return;
    host.state = 'up';
    host.process?.resume();
    this.record({ kind: 'host-resumed', tick: this.now, node: host.node });
  }

  /** Resets the connections of hosts that are cut off in both directions, and lets all others connect. */
  resetCutConnections(): void {
    for (const { from, to, proxy } of this.#proxies)
      if (
        this.networkFaults.isCut(from.number, to.number) &&
        this.networkFaults.isCut(to.number, from.number)
      )
        proxy.resetAndRefuse();
      else proxy.resumeAccepting();
  }

  /** Sends a request without a body to a host's node. Resolves with undefined if there is no response. */
  async call({ address }: Host, method: string, path: string, timeoutMs: number) {
    const deadline = performance.now() + timeoutMs;
    const result = await this.connections.send({
      method,
      address,
      path,
      headers: {},
      body: undefined,
      deadline,
    });
    return result.kind === 'answered' ? result.answer : undefined;
  }

  /** Waits until all running nodes are ready. Returns the problem on a timeout or an unexpected exit. */
  async waitUntilReady(): Promise<string | undefined> {
    const deadline = performance.now() + READY_TIMEOUT_MS;
    for (const host of this.hosts) {
      while (
        host.state === 'up' &&
        (await this.call(host, 'GET', '/ready', REPLY_TIMEOUT_MS))?.status !== 200
      ) {
        if (this.unexpectedExits.length > 0) return this.unexpectedExits[0];
        if (performance.now() > deadline)
          return `n${host.number} was not ready after ${READY_TIMEOUT_MS / 1_000} s`;
        await sleep(READY_POLL_MS);
      }
    }
    return undefined;
  }

  /** Kills all processes, and closes the proxies and the connections. */
  async close(): Promise<void> {
    this.#isClosing = true;
    for (const host of this.hosts) {
      const lastIncarnation = this.incarnations.findLast((incarnation) => incarnation.host === host.number);
      if (lastIncarnation !== undefined)
        lastIncarnation.isRunningAtEnd = host.state === 'up' && host.process?.hasExited === false;
    }
    await Promise.all(this.hosts.map((host) => host.process?.kill()));
    for (const { proxy } of this.#proxies) proxy.close();
    void this.connections.close();
  }

  /** Waits for a process to exit, and records a crash unless the exit was intended. */
  async #recordExit(host: Host, nodeProcess: NodeProcess): Promise<void> {
    const cause = await nodeProcess.exited;
    if (this.#isClosing || host.process !== nodeProcess || host.state === 'crashed') return;
    if (nodeProcess.isExitExpected) {
      host.state = 'left';
      return;
    }
    host.state = 'crashed';
    this.unexpectedExits.push(`n${host.number} ended by itself (${cause})`);
    this.record({ kind: 'host-crashed', tick: this.now, node: host.node });
  }
}

const formatOwnFolderName = ({ number }: Host): string => `n${number}`;

/** Returns the name of the data folder that a host currently runs on, within the run's folder. */
function formatFolderName(host: Host): string {
  return formatOwnFolderName(host) + (host.copyOf === undefined ? '' : '.copy');
}

/** Returns the current time in Unix microseconds. */
function nowMicros(): number {
  return Math.floor(CLOCK_ZERO + readMonotonicMicros());
}

/** Reads the monotonic clock, which is shared by all processes on the machine. */
function readMonotonicMicros(): number {
  const [seconds, nanoseconds] = process.hrtime();
  return seconds * 1_000_000 + nanoseconds / 1_000;
}
