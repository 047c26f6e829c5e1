import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { key, nodeId } from '../../../src/base/model/ids.ts';
import type { StoredRecord } from '../../../src/base/model/record.ts';
import { LogFileEngine } from '../../../src/cluster/server/storage/log-files.ts';
import type { LogEntry } from '../../../src/store/node/log-entry.ts';
import { send } from '../../cluster/server/clients.ts';
import { freePorts } from '../../free-ports.ts';
import { readCpuMs, residentBytes } from './contestant.ts';

export const POLL_MS = 250;
/** A minute old, with a counter as large as that of a real write. */
export const FILLED_VERSION = { counter: Date.now() - 60_000, writer: nodeId(1), incarnation: 1 };
const VALUE = JSON.stringify('v'.repeat(98));
const ENTRIES_PER_WRITE = 5_000;
const TIMEOUT_MS = 600_000;

/** Writes the long pauses of a node to a file. */
type Probe = 'turn-probe.ts' | 'gc-probe.ts';

/** What it took until all nodes were ready, owned the ring and held their replicas. */
export interface Transition {
  readonly seconds: number;
  /** Of all nodes together. */
  readonly cpuSeconds: number;
  readonly suspicions: number;
}

/** Nodes check their keys and build their hash trees for about this long after a start or a change of the ring. */
export const getRestMs = (keyCount: number): number => 3_000 + keyCount * 0.015;

/** Yields the keys that a load uses, with values of 100 bytes. */
export function* createValues(count: number): Iterable<StoredRecord> {
  for (let index = 0; index < count; index += 1)
    yield { key: key(`key-${index}`), version: FILLED_VERSION, value: VALUE };
}

/** Nodes with storage `log`, as many as a key has replicas, each with a probe. One more can join. */
export class ProbedCluster implements AsyncDisposable {
  readonly #program: string;
  readonly #replicas: number;
  readonly #probe: Probe;
  #keyCount = 0;
  readonly #firstPort: number;
  readonly #folder = mkdtempSync(join(tmpdir(), 'orrery-bench-'));
  readonly #pausesFile = join(this.#folder, 'pauses');
  readonly #nodes: ChildProcess[] = [];

  /** Starts the nodes, without keys. */
  static async open(program: string, replicas: number, probe: Probe): Promise<ProbedCluster> {
    const cluster = new ProbedCluster(program, replicas, probe, await freePorts(replicas + 1));
    await cluster.restart().catch(async (error: unknown) => {
      await cluster[Symbol.asyncDispose]();
      throw error;
    });
    return cluster;
  }

  private constructor(program: string, replicas: number, probe: Probe, firstPort: number) {
    this.#program = program;
    this.#replicas = replicas;
    this.#probe = probe;
    this.#firstPort = firstPort;
    writeFileSync(this.#pausesFile, '');
  }

  /** The ports of the nodes that stay. */
  get ports(): readonly number[] {
    return Array.from({ length: this.#replicas }, (_, index) => this.#firstPort + index);
  }

  getAddress(index: number): string {
    return `127.0.0.1:${this.#firstPort + index}`;
  }

  /** A node's data folder has its index as its name. */
  getPath(name: string | number): string {
    return join(this.#folder, String(name));
  }

  /** Restarts the nodes with these new keys in their logs, which is much faster than requests. */
  async fill(createRecords: () => Iterable<StoredRecord>): Promise<Transition> {
    await this.#stopAll('SIGTERM');
    let count = 0;
    for (const index of this.ports.keys()) count = await appendRecords(this.getPath(index), createRecords());
    this.#keyCount += count;
    return this.restart();
  }

  async restart(): Promise<Transition> {
    await this.#stopAll('SIGTERM');
    return this.measure(() => this.ports.map(() => this.start()), this.#replicas);
  }

  start(): void {
    const index = this.#nodes.length;
    const args = [
      ...['--import', new URL(this.#probe, import.meta.url).href, this.#program, 'serve'],
      ...['--listen', this.getAddress(index), '--data', this.getPath(index), '--log-level', 'error'],
      ...(index === 0 ? ['--replicas', String(this.#replicas)] : ['--join', this.getAddress(0)]),
    ];
    // A node stops when its IPC channel closes, however this process ends.
    const env = { ...process.env, PAUSES_FILE: this.#pausesFile };
    this.#nodes.push(spawn(process.execPath, args, { env, stdio: ['ignore', 'ignore', 'inherit', 'ipc'] }));
  }

  async removeLast(): Promise<void> {
    const { status, body } = await send('POST', `http://${this.getAddress(this.#replicas)}/cluster/leave`);
    if (status !== 202) throw new Error(`the node does not leave: ${status} ${body}`);
  }

  /** Begins a change, and waits until the first `ownerCount` nodes are ready, own the ring and hold all replicas. */
  async measure(begin: () => unknown, ownerCount: number): Promise<Transition> {
    const suspicionsBefore = await this.countSuspicions(ownerCount);
    const cpuBefore = this.readCpuMs();
    const cpuMs = [...cpuBefore];
    const startedAt = performance.now();
    await begin();
    for (let elapsedMs = 0; elapsedMs < TIMEOUT_MS; elapsedMs = performance.now() - startedAt) {
      await sleep(POLL_MS);
      const ended = this.#nodes.findIndex(({ exitCode, signalCode }) => (exitCode ?? signalCode) !== null);
      if (ended >= 0 && ended < ownerCount)
        throw new Error(`the node at ${this.getAddress(ended)} has exited`);
      const sum = await this.#readMetrics(ownerCount);
      // A node that has left keeps its last reading.
      for (const [index, ms] of this.readCpuMs().entries()) cpuMs[index] = ms || (cpuMs[index] ?? 0);
      const hasOwners =
        sum('orrery_ring_owners') === ownerCount ** 2 && sum('orrery_ring_change_pending') === 0;
      const hasKeys = sum('orrery_keys') === this.#replicas * this.#keyCount;
      if (hasOwners && hasKeys && sum('orrery_ready') === ownerCount)
        return {
          seconds: (performance.now() - startedAt) / 1_000,
          cpuSeconds: (add(cpuMs) - add(cpuBefore)) / 1_000,
          suspicions: (await this.countSuspicions(ownerCount)) - suspicionsBefore,
        };
    }
    throw new Error(`the change to ${ownerCount} owners has not ended after ${TIMEOUT_MS / 1_000} s`);
  }

  /** Returns how often the first `nodeCount` nodes have suspected another since they started. */
  async countSuspicions(nodeCount = this.#replicas): Promise<number> {
    return (await this.#readMetrics(nodeCount))('orrery_notes_total{kind="member-suspected"}');
  }

  /** Returns the processor time of each node so far. */
  readCpuMs(): readonly number[] {
    return this.#nodes.map(({ pid = 0 }) => readCpuMs(pid));
  }

  residentBytes(): readonly number[] {
    return this.#nodes.map(({ pid = 0 }) => residentBytes(pid)).filter((bytes) => bytes > 0);
  }

  /** @param since in Unix milliseconds */
  findLongestPauseMs(since: number): number {
    const pauses = readFileSync(this.#pausesFile, 'utf8')
      .split('\n')
      .map((line) => line.split(' ').map(Number));
    return pauses.reduce((longest, [at = 0, ms = 0]) => (at >= since ? Math.max(longest, ms) : longest), 0);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#stopAll('SIGKILL');
    rmSync(this.#folder, { recursive: true, force: true });
  }

  async #stopAll(signal: NodeJS.Signals): Promise<void> {
    const running = this.#nodes.splice(0).filter((node) => node.kill(signal));
    await Promise.all(running.map((node) => once(node, 'exit')));
  }

  /** Returns a function that adds up a metric of those of the first `nodeCount` nodes that were started. */
  async #readMetrics(nodeCount: number): Promise<(name: string) => number> {
    const replies = await Promise.all(
      this.#nodes
        .slice(0, nodeCount)
        .map((_, index) => send('GET', `http://${this.getAddress(index)}/metrics`)),
    );
    const lines = replies.flatMap(({ body }) => body.split('\n'));
    return (name) =>
      add(lines.filter((line) => line.startsWith(`${name} `)).map((line) => Number(line.slice(name.length))));
  }
}

/** Returns their number. */
async function appendRecords(folder: string, records: Iterable<StoredRecord>): Promise<number> {
  const engine = new LogFileEngine(folder);
  const { nextIndex } = await engine.recover();
  let count = 0;
  const batch: LogEntry[] = [];
  const flush = async (): Promise<void> => {
    await engine.write(nextIndex + count, batch);
    count += batch.splice(0).length;
  };
  for (const record of records) if (batch.push({ kind: 'put', record }) === ENTRIES_PER_WRITE) await flush();
  if (batch.length > 0) await flush();
  await engine.close();
  return count;
}

export const add = (numbers: readonly number[]): number => numbers.reduce((sum, number) => sum + number, 0);
