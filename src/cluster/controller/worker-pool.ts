import type { ChildProcess } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { majorityOf } from '../../base/lib/numbers.ts';
import { HttpClient, type HttpResponse, type RequestExtras } from '../server/http-client.ts';
import type { RingDescription } from '../server/rest/describe-ring.ts';
import { Problem, unknownOutcome } from '../server/rest/problem.ts';
import type { HttpReply } from '../server/rest/reply.ts';
import { parseRemovalMode, REMOVAL_TIMEOUT_MS } from '../server/rest/ring-changes.ts';
import { ServeError } from '../server/serve-error.ts';
import type { TlsFiles } from '../server/tls.ts';
import type { Tokens } from '../server/tokens.ts';
import { ClusterFile } from './cluster-file.ts';
import { FaultLog } from './fault-log.ts';
import type { Incident } from './incident.ts';
import { MemoryRecovery } from './memory-recovery.ts';
import { Worker } from './worker.ts';

export interface ControllerOptions {
  /** An IPv6 address must be in brackets. */
  readonly host: string;
  /** The controller's port. Worker `n` listens on `port + n`. */
  readonly port: number;
  /** The size of a new cluster. An existing cluster keeps its nodes. */
  readonly initialNodeCount: number;
  /** The replication factor of a new cluster. */
  readonly replicas: number;
  /** The data folder, or undefined to keep all data in memory. */
  readonly dataFolder: string | undefined;
  readonly tokens: Tokens;
  /** Whether to answer under any host name without a token. */
  readonly insecure?: boolean;
  readonly tls: TlsFiles | undefined;
  /** The folder with the built dashboard. */
  readonly siteFolder: string;
  readonly maxValueBytes: number;
  /** Whether to serve the legacy routes too. */
  readonly compat: boolean;
  /** Spawns a `serve` process with these flags and an IPC channel. */
  readonly launch: (flags: readonly string[], workerNumber: number) => ChildProcess;
  /** Reports an event of a worker to the user, such as `is up` or `has left`. */
  readonly reportEvent: (worker: Worker, event: string) => void;
  /** Called with an internal error (a bug) in a request handler. */
  readonly reportError: (error: unknown) => void;
  /**
   * Replays an incident from the nodes' recorded inputs, and returns the run as JSON for the dashboard's
   * player. Rejects with `Problem` on failure. Undefined if the nodes do not record (no `--flight`).
   */
  readonly replayIncident: ((incident: Incident) => Promise<string>) | undefined;
}

const START_POLL_MS = 50;
/** How often a leaving node is told again to leave. */
const LEAVE_REQUEST_INTERVAL_MS = 500;
/** An accepted request is repeated seldom, since its ballot can interrupt that of the ring leader. */
const ACCEPTED_LEAVE_INTERVAL_MS = 10_000;
const MAX_PORT = 65_535;

export const createNoNodeProblem = (): Problem =>
  new Problem(503, 'No node available', 'no node is up: resume a paused node, or wait for one to start');

/**
 * The cluster controller's set of workers, each of which supervises one node process. The pool bootstraps the
 * cluster, adds and removes nodes, and injects faults (kill, pause).
 */
export class WorkerPool {
  /** The replication factor that the cluster has, whatever the options say. */
  readonly replicas: number;
  #workers: readonly Worker[];
  readonly #options: ControllerOptions;
  readonly #clusterFile: ClusterFile;
  readonly httpClient: HttpClient;
  readonly #onChange: () => void;
  readonly #recovery: MemoryRecovery;
  readonly faults = new FaultLog();
  /** The workers from `add`. Any other may have data. */
  readonly #added = new WeakSet<Worker>();
  #isStopped = false;

  /** @param onChange called when the state of a worker changes, so that the dashboard can be refreshed */
  constructor(options: ControllerOptions, onChange: () => void) {
    this.#options = options;
    this.#onChange = onChange;
    this.httpClient = new HttpClient(options);
    this.#recovery = new MemoryRecovery({
      ...options,
      httpClient: this.httpClient,
      getWorkers: () => this.#workers,
      isStopped: () => this.#isStopped,
      recordLoss: (nodeId) => this.faults.recordLoss(nodeId, Date.now()),
    });
    const clusterFile = new ClusterFile(options.dataFolder);
    this.replicas = clusterFile.replicas ?? options.replicas;
    while (!clusterFile.hasFounded && clusterFile.workers.length < options.initialNodeCount)
      clusterFile.addWorker();
    this.#clusterFile = clusterFile;
    this.#workers = clusterFile.workers.map((number) => this.#createWorker(number));
  }

  /** The workers, sorted by number. */
  get workers(): readonly Worker[] {
    return this.#workers;
  }

  /** Silent ones come last, so that no request waits for them first. */
  get upWorkers(): readonly Worker[] {
    return this.#workers
      .filter(({ state }) => state === 'up')
      .sort((a, b) => (a.silentSince ?? 0) - (b.silentSince ?? 0));
  }

  /**
   * Starts the first worker and, once it has founded the cluster, all others. Resolves when every node sees
   * all of them in the ring, or when the pool is stopped.
   * @throws ServeError if a node cannot start
   */
  async start(): Promise<void> {
    const [founder, ...others] = this.#workers;
    founder?.start();
    while (!this.#clusterFile.hasFounded && !this.#isStopped) await this.#waitForStartupPoll();
    for (const worker of others) if (!this.#isStopped) worker.start();
    for (const worker of this.#workers)
      while (!this.#isStopped && !(await this.#seesFullRing(worker))) await this.#waitForStartupPoll();
  }

  /** Waits one poll interval. Throws `ServeError` if a worker has given up starting. */
  async #waitForStartupPoll(): Promise<void> {
    for (const { number, fatalStartError } of this.#workers)
      if (fatalStartError !== undefined) throw new ServeError(`n${number} cannot start: ${fatalStartError}`);
    await sleep(START_POLL_MS);
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all(this.#workers.map((worker) => worker.stop()));
  }

  /** Starts another node, which joins the ring. Throws `Problem` if no port is left for it. */
  add(): Worker {
    const workerNumber = this.#clusterFile.addWorker();
    if (this.#options.port + workerNumber > MAX_PORT) {
      this.#clusterFile.removeWorker(workerNumber);
      throw new Problem(409, 'No port', `no port is left after ${this.#options.port}`);
    }
    const worker = this.#createWorker(workerNumber);
    this.#workers = [...this.#workers, worker];
    this.#added.add(worker);
    worker.start();
    return worker;
  }

  /** Stops trying to start a node that was added. Throws `Problem` unless its first start has failed. */
  async abandon(workerNumber: number): Promise<void> {
    const worker = this.#workers.find(({ number }) => number === workerNumber);
    if (worker?.firstStartError === undefined || !this.#added.has(worker))
      throw new Problem(
        409,
        'No failed start',
        'this is no new node that cannot start; remove a node by its ID',
      );
    this.#removeWorker(worker);
    this.#onChange();
    await worker.stop();
  }

  /**
   * Makes a node hand over its keys and leave the ring. Its process then exits, and is not restarted.
   * @throws Problem if there is no such node, or it is the last one
   */
  remove(nodeId: number): void {
    const worker = this.getWorker(nodeId);
    if (worker.isLeaving) return;
    if (this.#workers.filter(({ isLeaving }) => !isLeaving).length < 2)
      throw new Problem(409, 'Last node', 'add another node first, or stop the cluster');
    void this.#requestLeave(worker);
  }

  /**
   * Removes a permanently lost node: asks the others to drop it from the ring, and stops restarting its
   * process.
   * @param query `dead=true`, or `dead=true&force=true`
   * @throws Problem if the node is up, or no other node responds
   */
  async removeDead(nodeId: number, query: string): Promise<HttpReply> {
    const worker = this.#workers.find((candidate) => candidate.nodeId === nodeId);
    if (worker?.state === 'up') {
      const detail = `node ${nodeId} is up: leave out --dead (in HTTP, dead=true), so that it hands over its keys`;
      throw new Problem(409, 'Node is alive', detail);
    }
    const path = `/cluster/nodes/${nodeId}?${query}`;
    const response = await this.requestChange(path, 'DELETE', { timeoutMs: REMOVAL_TIMEOUT_MS });
    if (response.status === 202 && parseRemovalMode(query) === 'forced')
      this.faults.recordLoss(nodeId, Date.now());
    // The others have accepted the removal. The node has no worker if that lost its data and got a new ID.
    if (response.status === 202 && worker !== undefined) {
      this.#removeWorker(worker);
      await worker.stop();
    }
    return response;
  }

  /** Whether this ID was given to a node that no process runs any more, and that has left the ring. */
  async isRemoved(nodeId: number): Promise<boolean> {
    if (!this.#clusterFile.hasAllocated(nodeId) || this.#workers.some((worker) => worker.nodeId === nodeId))
      return false;
    const response = await this.requestFromAny('/ring');
    const { members = [] } = JSON.parse(response?.body ?? '{}') as Partial<RingDescription>;
    return members.length > 0 && members.every(({ node_id: id }) => id !== nodeId);
  }

  /** Tries the running nodes one at a time and returns the first response, or undefined if none responds. */
  async requestFromAny(
    path: string,
    method = 'GET',
    extras?: RequestExtras,
  ): Promise<HttpResponse | undefined> {
    for (const { state, address } of this.upWorkers) {
      // Checked at each turn, since a node may go down while an earlier one is being asked.
      if (state !== 'up') continue;
      const response = await this.httpClient.request(method, address, path, extras);
      if (response !== undefined) return response;
    }
    return undefined;
  }

  /** Like `requestFromAny`, for a request that changes something. Throws `Problem` if no node responds. */
  async requestChange(path: string, method: string, extras: RequestExtras): Promise<HttpResponse> {
    if (this.upWorkers.length === 0) throw createNoNodeProblem();
    const response = await this.requestFromAny(path, method, extras);
    if (response !== undefined) return response;
    throw unknownOutcome('No reply', 'no node replied in time, and the request may still take effect');
  }

  /** Kills a node's process, which is then restarted. Throws `Problem` if it is not running. */
  kill(nodeId: number): void {
    const worker = this.getWorker(nodeId);
    if (worker.pid === undefined)
      throw new Problem(409, 'Node is down', `the process of node ${nodeId} is being started`);
    worker.kill();
  }

  /** Freezes a node's process, so that it looks unresponsive. Throws `Problem` if it is not up. */
  pause(nodeId: number): void {
    const worker = this.getWorker(nodeId);
    if (worker.state !== 'up') throw new Problem(409, 'Node is not up', `node ${nodeId} is ${worker.state}`);
    worker.pause();
  }

  /** Resumes a paused node. Throws `Problem` if it is not paused. */
  resume(nodeId: number): void {
    const worker = this.getWorker(nodeId);
    if (worker.state !== 'paused')
      throw new Problem(409, 'Node is not paused', `node ${nodeId} is ${worker.state}`);
    worker.resume();
  }

  /** Returns the worker that runs a node. Throws a 404 `Problem` if there is none. */
  getWorker(nodeId: number): Worker {
    const worker = this.#workers.find((candidate) => candidate.nodeId === nodeId);
    if (worker === undefined)
      throw new Problem(404, 'No such node', `no process runs node ${nodeId}; orrery nodes lists all nodes`);
    return worker;
  }

  #createWorker(number: number): Worker {
    const address = `${this.#options.host}:${this.#options.port + number}`;
    let previousId: number | undefined;
    return new Worker({
      number,
      address,
      launch: (worker) => this.#launch(worker),
      ping: () => this.httpClient.request('GET', address, '/health', { timeoutMs: 0 }),
      onChange: (worker, event) => {
        const { nodeId, state, silentSince } = worker;
        // The first node to come up is the founder.
        if (state === 'up') this.#clusterFile.markFounded();
        // A process without its data comes back as a new node.
        if (previousId !== undefined && previousId !== nodeId)
          this.faults.record(previousId, 'gone', Date.now());
        previousId = nodeId;
        // A first start and a shutdown are not faults.
        if (nodeId !== undefined && !this.#isStopped)
          this.faults.record(nodeId, silentSince === undefined ? state : 'silent', silentSince ?? Date.now());
        this.#onChange();
        this.#options.reportEvent(worker, event);
      },
    });
  }

  /** Keeps asking a node to leave until it has left, because a node that crashes forgets the request. */
  async #requestLeave(worker: Worker): Promise<void> {
    this.#options.reportEvent(worker, 'is leaving');
    let hasLeft = false;
    worker.markLeaving(() => {
      hasLeft = true;
      this.#removeWorker(worker);
    });
    this.#onChange();
    let nextRequestAt = 0;
    while (!hasLeft && !this.#isStopped) {
      if (worker.state === 'up' && performance.now() >= nextRequestAt) {
        const extras = { timeoutMs: REMOVAL_TIMEOUT_MS };
        const response = await this.httpClient.request('POST', worker.address, '/cluster/leave', extras);
        if (response?.status === 202) nextRequestAt = performance.now() + ACCEPTED_LEAVE_INTERVAL_MS;
      }
      await sleep(LEAVE_REQUEST_INTERVAL_MS);
    }
  }

  #removeWorker(worker: Worker): void {
    if (worker.nodeId !== undefined) this.faults.record(worker.nodeId, 'gone', Date.now());
    this.#clusterFile.removeWorker(worker.number);
    this.#workers = this.#workers.filter((other) => other !== worker);
    this.#options.reportEvent(worker, 'has left');
  }

  /** Whether the worker's node sees every node as a live owner, with no ring change pending. */
  async #seesFullRing({ address, state }: Worker): Promise<boolean> {
    const response = state === 'up' ? await this.httpClient.get(address, '/nodes') : undefined;
    if (response === undefined) return false;
    const { nodes, epoch } = JSON.parse(response) as NodesResponse;
    const liveOwners = nodes.filter(({ status, owner }) => status === 'alive' && owner);
    return epoch?.pending === false && liveOwners.length >= this.#workers.length;
  }

  /** Spawns a worker's process, which founds a new cluster or joins through any node. */
  #launch(worker: Worker): ChildProcess {
    const { replicas } = this;
    const { launch, dataFolder, reportEvent } = this.#options;
    const flags = ['--listen', worker.address];
    const folder = dataFolder === undefined ? undefined : join(dataFolder, `n${worker.number}`);
    if (folder !== undefined) flags.push('--data', folder);
    const hasNodeId = folder !== undefined && existsSync(join(folder, 'node.json'));
    const newId = hasNodeId ? undefined : this.#clusterFile.allocateNodeId();
    if (newId !== undefined) flags.push('--node', String(newId));
    const otherWorkers = this.#workers.filter((other) => other !== worker);
    const { hasFounded } = this.#clusterFile;
    const isAllLost =
      hasFounded && folder === undefined && otherWorkers.every(({ pid }) => pid === undefined);
    if (isAllLost) {
      this.faults.recordLoss(null, Date.now());
      reportEvent(worker, 'founds a new cluster: all keys were in memory, and are gone');
    }
    const isFounder = isAllLost || (!hasFounded && worker.number === 1);
    if (isFounder) {
      // A new cluster accepts writes once it has a full quorum of nodes, or all of them if they are fewer.
      const expectedCount = Math.min(majorityOf(replicas), this.#workers.length);
      flags.push('--replicas', String(replicas), '--expect-nodes', String(expectedCount));
    } else if (otherWorkers.length > 0)
      flags.push('--join', otherWorkers.map((other) => other.address).join(','));
    const child = launch(flags, worker.number);
    if (folder === undefined && newId !== undefined) {
      if (isFounder) this.#recovery.founderId = newId;
      child.once('exit', () => void this.#recovery.handleExit(newId, worker));
    }
    return child;
  }
}

/** The part of the body of `GET /nodes` that is used here. */
interface NodesResponse {
  readonly epoch: { readonly pending: boolean } | null;
  readonly nodes: readonly { readonly status: string; readonly owner: boolean }[];
}
