import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Connections } from '../client/connections.ts';
import type { NodeId } from '../core/ids.ts';
import { nodeId } from '../core/ids.ts';
import { tick } from '../core/time.ts';
import { must } from '../lib/assert.ts';
import { openStream } from '../lib/random.ts';
import type { DiskAtRestart } from '../scenario/faults/hosts/host-controls.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { RareEvent } from '../trace/event.ts';
import { DiskCopies } from './disk-copies.ts';
import { findFreePorts } from './free-ports.ts';
import { LinkProxy } from './link-proxy.ts';
import { Links } from './links.ts';
import { NodeProcess } from './node-process.ts';

/**
 * Time at which the monotonic clock of the machine was 0. Unit: microseconds since 1970. Nodes get this value from here:
 * processes that each computed it would differ by up to tens of milliseconds on a busy machine.
 */
const CLOCK_ZERO = Math.floor((performance.timeOrigin + performance.now()) * 1_000 - readMonotonicMicros());

/** One incarnation of a node, with its flight record. */
export interface StartedIncarnation {
  readonly host: number;
  readonly node: NodeId;
  /** Path of its flight record. */
  readonly flight: string;
  /** Whether its process was still running when the run ended. */
  isRunningAtEnd: boolean;
}

/** A place for a node, through all its incarnations. */
export interface Host {
  readonly number: number;
  readonly port: number;
  /** host:port for clients. Peers connect through proxies. */
  readonly address: string;
  state: 'waiting' | 'up' | 'paused' | 'crashed' | 'left';
  /** The node that it runs. */
  node: NodeId;
  /** Number of processes that it has started. */
  incarnations: number;
  /** Number of nodes that it has run: one more each time it lost its disk. */
  nodeCount: number;
  /** Set while it runs a duplicate of another host's node, from a copy of that host's disk. */
  copyOf: Host | undefined;
  /** Tick at which its process last ended. */
  stoppedAt: number;
  process: NodeProcess | undefined;
  openRequests: number;
}

export interface RealClusterOptions {
  readonly scenario: Scenario;
  /** Folder for data, logs and flight records. */
  readonly folder: string;
  readonly program: string;
  readonly storage: string;
  /** @param atMicros microseconds since 1970 */
  readonly onEvent: (event: RareEvent, atMicros: number) => void;
}

/** Sizes of the ranges of request numbers, since each incarnation of each host gets its own range. */
const MAX_INCARNATIONS = 1_024;
const MAX_REQUESTS = 2 ** 24;
const READY_TIMEOUT_MS = 60_000;
const READY_POLL_MS = 50;
const REPLY_TIMEOUT_MS = 2_000;

/** All processes of a torture run, and the links between them. */
export class RealCluster {
  readonly hosts: readonly Host[];
  readonly incarnations: StartedIncarnation[] = [];
  readonly links: Links;
  /** Nodes that exited unexpectedly. */
  readonly unexpectedExits: string[] = [];
  readonly #options: RealClusterOptions;
  readonly #copies: DiskCopies;
  readonly #proxies = new Map<string, { readonly port: number; readonly proxy: LinkProxy }>();
  #startedAt = 0;
  #lastEventAt = 0;
  #isClosing = false;

  private constructor(options: RealClusterOptions, ports: readonly number[]) {
    const { scenario } = options;
    this.#options = options;
    this.#copies = new DiskCopies(options.folder);
    this.links = new Links(scenario.network.latency, openStream(scenario.seed, 'torture/links'));
    this.hosts = scenario.hosts.map(({ number }, index) => {
      const port = must(ports[index], 'a port');
      return {
        number,
        port,
        address: `127.0.0.1:${port}`,
        state: 'waiting',
        node: nodeId(number),
        incarnations: 0,
        nodeCount: 1,
        copyOf: undefined,
        stoppedAt: 0,
        process: undefined,
        openRequests: 0,
      };
    });
    // Index of the next port for a proxy. The first ports belong to the hosts.
    let portIndex = this.hosts.length;
    for (const from of this.hosts)
      for (const to of this.hosts) {
        if (from === to) continue;
        this.#proxies.set(`${from.number} ${to.number}`, {
          port: must(ports[portIndex], 'a port'),
          proxy: new LinkProxy(from.number, to, this.links),
        });
        portIndex += 1;
      }
  }

  /** @throws TortureError if there are too few free ports */
  static async open(options: RealClusterOptions): Promise<RealCluster> {
    const { length: hostCount } = options.scenario.hosts;
    // One for each host, and one for each pair of different hosts.
    const cluster = new RealCluster(options, await findFreePorts(hostCount * hostCount));
    rmSync(options.folder, { recursive: true, force: true });
    mkdirSync(options.folder, { recursive: true });
    await Promise.all([...cluster.#proxies.values()].map(({ port, proxy }) => proxy.listen(port)));
    return cluster;
  }

  /** The time of tick 0. Unit: microseconds since 1970. */
  get startedAt(): number {
    return this.#startedAt;
  }

  /** Starts counting ticks. */
  startClock(): void {
    this.#startedAt = nowMicros();
  }

  get now(): number {
    return this.#startedAt === 0 ? 0 : Math.floor((nowMicros() - this.#startedAt) / 1_000);
  }

  host(number: number): Host {
    return must(this.hosts[number - 1], `host ${number}`);
  }

  /** The host that runs a node, or has run it before it lost its disk. */
  hostOfNode(node: number): Host {
    // A host that lost its disk runs a node whose number is larger by the number of hosts.
    return this.host(((node - 1) % this.hosts.length) + 1);
  }

  record(event: RareEvent): void {
    // No two events get the same time, since merging traces relies on their order.
    this.#lastEventAt = Math.max(this.#lastEventAt + 1, nowMicros());
    this.#options.onEvent(event, this.#lastEventAt);
  }

  start(host: Host): void {
    const { folder, scenario, program, storage } = this.#options;
    host.incarnations += 1;
    host.state = 'up';
    const name = formatFolderName(host);
    const flight = join(folder, `${name}.${host.incarnations}.rec`);
    const others = this.hosts.filter((other) => other !== host);
    const joinedHosts =
      host.number === 1 && host.nodeCount === 1 ? [] : others.filter(({ incarnations }) => incarnations > 0);
    const faultInjection = {
      routes: Object.fromEntries(others.map((to) => [to.address, `127.0.0.1:${this.#proxy(host, to).port}`])),
      settings: scenario.settings,
      clockZero: CLOCK_ZERO,
      firstRequest: (host.number * MAX_INCARNATIONS + host.incarnations) * MAX_REQUESTS,
    };
    const { replicas = Math.min(3, this.hosts.length) } = scenario.settings;
    host.process = new NodeProcess({
      program,
      flags: [
        `--listen=${host.address}`,
        `--data=${join(folder, name)}`,
        `--storage=${storage}`,
        `--node=${(host.copyOf ?? host).node}`,
        `--flight=${flight}`,
        '--flight-megabytes=1000000',
        ...(joinedHosts.length === 0
          ? [`--replicas=${replicas}`]
          : [`--join=${joinedHosts.map(({ address }) => address).join(',')}`]),
      ],
      environment: { ORRERY_DRILL: JSON.stringify(faultInjection) },
      log: join(folder, `${name}.log`),
    });
    this.incarnations.push({ host: host.number, node: host.node, flight, isRunningAtEnd: false });
    this.record({ kind: 'host-started', tick: tick(this.now), node: host.node });
    if (host.copyOf !== undefined)
      this.record({
        kind: 'node-copied',
        tick: tick(this.now),
        node: host.node,
        of: host.copyOf.node,
      });
    void this.#recordExit(host, host.process);
  }

  async crash(host: Host): Promise<void> {
    if (host.state !== 'up' && host.state !== 'paused') return;
    host.state = 'crashed';
    host.stoppedAt = this.now;
    this.record({ kind: 'host-crashed', tick: tick(this.now), node: host.node });
    await host.process?.kill();
  }

  /**
   * Copies the data of all nodes while they run. They are paused meanwhile, so that each copy is consistent, as a snapshot
   * of a disk is.
   */
  copyDisks(): void {
    const runningHosts = this.hosts.filter(({ state }) => state === 'up');
    for (const host of runningHosts) host.process?.pause();
    this.#copies.take(
      this.now,
      this.hosts.map((host) => `n${host.number}`),
    );
    for (const host of runningHosts) host.process?.resume();
  }

  /** Changes the data of a host that is down, before it restarts. Without a suitable copy it keeps its own. */
  changeDisk(host: Host, disk: DiskAtRestart): void {
    host.copyOf = undefined;
    const folderName = formatFolderName(host);
    if (disk.kind === 'older') this.#copies.restore(folderName, host.stoppedAt - disk.ticks, folderName);
    if (disk.kind === 'lost') {
      // Without its data it restarts as a new node.
      rmSync(join(this.#options.folder, folderName), { recursive: true, force: true });
      host.nodeCount += 1;
      host.node = nodeId(host.number + (host.nodeCount - 1) * this.hosts.length);
    }
    if (disk.kind !== 'copied') return;
    const original = this.host(disk.of);
    if (original === host || original.copyOf !== undefined) return;
    const copyName = formatFolderName({ ...host, copyOf: original });
    const hasCopy = this.#copies.restore(formatFolderName(original), this.now - disk.ticks, copyName);
    if (hasCopy) host.copyOf = original;
  }

  pause(host: Host): void {
    if (host.state !== 'up') return;
    host.state = 'paused';
    this.record({ kind: 'host-paused', tick: tick(this.now), node: host.node });
    host.process?.pause();
  }

  resume(host: Host): void {
    if (host.state !== 'paused') return;
    host.state = 'up';
    host.process?.resume();
    this.record({ kind: 'host-resumed', tick: tick(this.now), node: host.node });
  }

  /**
   * Resets connections between hosts that are cut off from each other, and accepts new ones where links are
   * restored.
   */
  updateConnections(): void {
    for (const [name, { proxy }] of this.#proxies) {
      const [from = 0, to = 0] = name.split(' ').map(Number);
      if (this.links.isCut(from, to) && this.links.isCut(to, from)) proxy.resetAndRefuse();
      else proxy.acceptAgain();
    }
  }

  /** Waits until all running nodes are ready. @returns what prevents it; undefined if all are ready */
  async waitUntilReady(connections: Connections): Promise<string | undefined> {
    const deadline = performance.now() + READY_TIMEOUT_MS;
    for (const host of this.hosts) {
      while (host.state === 'up' && !(await isReady(host, connections))) {
        if (this.unexpectedExits.length > 0) return this.unexpectedExits[0];
        if (performance.now() > deadline) return `n${host.number} does not serve`;
        await new Promise((resolve) => setTimeout(resolve, READY_POLL_MS));
      }
    }
    return undefined;
  }

  /** Ends all processes. */
  async close(): Promise<void> {
    this.#isClosing = true;
    for (const host of this.hosts) {
      const lastIncarnation = this.incarnations.findLast((incarnation) => incarnation.host === host.number);
      if (lastIncarnation !== undefined)
        lastIncarnation.isRunningAtEnd = host.state === 'up' && host.process?.hasExited === false;
    }
    await Promise.all(this.hosts.map((host) => host.process?.kill()));
    for (const { proxy } of this.#proxies.values()) proxy.close();
  }

  /** Waits for the end of a process, and records it unless it was killed on purpose. */
  async #recordExit(host: Host, nodeProcess: NodeProcess): Promise<void> {
    const cause = await nodeProcess.exited;
    if (this.#isClosing || host.process !== nodeProcess || host.state === 'crashed') return;
    if (nodeProcess.isExitExpected) {
      host.state = 'left';
      return;
    }
    host.state = 'crashed';
    this.unexpectedExits.push(`n${host.number} ended by itself (${cause})`);
    this.record({ kind: 'host-crashed', tick: tick(this.now), node: host.node });
  }

  #proxy(from: Host, to: Host) {
    return must(this.#proxies.get(`${from.number} ${to.number}`), 'a proxy');
  }
}

/** The data folder of a host's process, relative to that of the run. */
function formatFolderName({ number, copyOf }: Host): string {
  return copyOf === undefined ? `n${number}` : `n${number}.copy`;
}

async function isReady({ address }: Host, connections: Connections): Promise<boolean> {
  const exchange = await connections.send({
    method: 'GET',
    address,
    path: '/ready',
    headers: {},
    body: undefined,
    deadline: performance.now() + REPLY_TIMEOUT_MS,
  });
  return exchange.kind === 'answered' && exchange.answer.status === 200;
}

/** The time in microseconds since 1970. */
function nowMicros(): number {
  return Math.floor(CLOCK_ZERO + readMonotonicMicros());
}

/** Reads the monotonic clock, which all processes of the machine share. */
function readMonotonicMicros(): number {
  const [seconds, nanoseconds] = process.hrtime();
  return seconds * 1_000_000 + nanoseconds / 1_000;
}
