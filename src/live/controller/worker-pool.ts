import type { ChildProcess } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { majorityOfReplicas } from '../../core/ownership/owner-count.ts';
import type { HttpResponse, RequestExtras } from '../http-client.ts';
import { HTTP_TIMEOUT_MS, HttpClient } from '../http-client.ts';
import { Problem } from '../rest/problem.ts';
import type { HttpReply } from '../rest/reply.ts';
import { ServeError } from '../serve-error.ts';
import type { TlsFiles } from '../tls.ts';
import { ClusterFile } from './cluster-file.ts';
import { FaultLog } from './fault-log.ts';
import { sendHedged } from './first-reply.ts';
import type { Incident } from './incident.ts';
import { Worker } from './worker.ts';

export interface ControllerOptions {
  /** An IPv6 address must be in brackets. */
  readonly host: string;
  /** The controller's port. Worker `n` listens on `port + n`. */
  readonly port: number;
  /** The size of a new cluster. An existing cluster keeps its nodes. */
  readonly nodes: number;
  readonly replicas: number;
  /** The data folder, or undefined to keep all data in memory. */
  readonly data: string | undefined;
  readonly token: string | undefined;
  readonly readToken: string | undefined;
  readonly tls: TlsFiles | undefined;
  /** The folder with the built dashboard. */
  readonly site: string;
  readonly maxValueBytes: number;
  /** Whether to serve the legacy routes too. */
  readonly compat: boolean;
  /** Spawns a `serve` process with these flags and an IPC channel. */
  readonly launch: (flags: readonly string[], workerNumber: number) => ChildProcess;
  /** Called when the state of a worker changes. */
  readonly report: (worker: Worker, event: string) => void;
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
/**
 * Timeout for removing a dead node. The node that handles the request first probes the dead one for
 * `HTTP_TIMEOUT_MS`.
 */
const REMOVE_TIMEOUT_MS = 2 * HTTP_TIMEOUT_MS;
/** The default deadline of a proxied read. A node responds by then even if it has no quorum. */
export const READ_TIMEOUT_MS = 3_000;
/**
 * Added to a read's deadline to get the HTTP timeout, so that the node's own timeout response arrives first.
 */
const REPLY_GRACE_MS = 1_000;
/** Timeout of a proxied write. It exceeds a node's default deadline. */
const WRITE_TIMEOUT_MS = 12_000;
/** If a node has not answered a read after this long, the read is also sent to the next node. */
const HEDGE_DELAY_MS = 500;
const MAX_PORT = 65_535;

/**
 * The cluster controller's set of workers, each of which supervises one node process. The pool bootstraps the
 * cluster, adds and removes nodes, injects faults (kill, pause), and sends HTTP requests to the nodes.
 */
export class WorkerPool {
  #workers: readonly Worker[];
  readonly #options: ControllerOptions;
  readonly #file: ClusterFile;
  readonly #httpClient: HttpClient;
  readonly #onChange: () => void;
  readonly faults = new FaultLog();
  #isStopped = false;

  /** @param onChange called when the state of a worker changes */
  constructor(options: ControllerOptions, onChange: () => void) {
    const { data, nodes: initialNodeCount, token, tls } = options;
    this.#options = options;
    this.#onChange = onChange;
    this.#httpClient = new HttpClient({ token, tls });
    this.#file = new ClusterFile(data);
    while (!this.#file.hasFounded && this.#file.workers.length < initialNodeCount) this.#file.addWorker();
    this.#workers = this.#file.workers.map((number) => this.#createWorker(number));
  }

  /** The workers, sorted by number. */
  get workers(): readonly Worker[] {
    return this.#workers;
  }

  /**
   * Starts the first worker and, once it has founded the cluster, all others. Resolves when every node sees
   * all of them in the ring, or when the pool is stopped.
   * @throws ServeError if a node cannot start
   */
  async start(): Promise<void> {
    const [founder, ...others] = this.#workers;
    founder?.start();
    while (!this.#file.hasFounded && !this.#isStopped) await this.#waitForStartupPoll();
    for (const worker of others) if (!this.#isStopped) worker.start();
    for (const worker of this.#workers)
      while (!this.#isStopped && !(await this.#seesFullRing(worker))) await this.#waitForStartupPoll();
  }

  /** Waits one poll interval. Throws `ServeError` if a worker has given up starting. */
  async #waitForStartupPoll(): Promise<void> {
    for (const { number, startFailure } of this.#workers)
      if (startFailure !== undefined) throw new ServeError(`n${number} cannot start: ${startFailure}`);
    await sleep(START_POLL_MS);
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all(this.#workers.map((worker) => worker.stop()));
  }

  /** Starts another node, which joins the ring. Throws `Problem` if no port is left for it. */
  add(): Worker {
    const workerNumber = this.#file.addWorker();
    if (this.#options.port + workerNumber > MAX_PORT) {
      this.#file.removeWorker(workerNumber);
      throw new Problem(409, 'No port', `no port is left after ${this.#options.port}`);
    }
    const worker = this.#createWorker(workerNumber);
    this.#workers = [...this.#workers, worker];
    worker.start();
    return worker;
  }

  /**
   * Makes a node hand over its keys and leave the ring. Its process then exits, and is not restarted.
   * @throws Problem if there is no such node, or it is the last one
   */
  remove(node: number): void {
    const worker = this.getWorker(node);
    if (this.#workers.filter(({ isLeaving }) => !isLeaving).length < 2)
      throw new Problem(409, 'It is the last one', 'add another node first, or stop the cluster');
    if (!worker.isLeaving) void this.#requestLeave(worker);
  }

  /**
   * Removes a permanently lost node: asks the others to drop it from the ring, and stops restarting its
   * process.
   * @param query `dead=true`, or `dead=true&force=true`
   * @throws Problem if the node is up, or no other node responds
   */
  async removeDead(node: number, query: string): Promise<HttpReply> {
    const worker = this.#workers.find((candidate) => candidate.node === node);
    if (worker?.state === 'up')
      throw new Problem(
        409,
        'It is alive',
        `node ${node} is up: leave out --dead (in HTTP, dead=true), so that it hands over its keys`,
      );
    const response = await this.requestFromAny(
      `/cluster/nodes/${node}?${query}`,
      'DELETE',
      REMOVE_TIMEOUT_MS,
    );
    if (response === undefined)
      throw new Problem(503, 'No node available', 'no node is up; all are being started');
    // The others have accepted the removal. The node may belong to no worker, if one lost its data and got a
    // new ID.
    if (response.status === 202 && worker !== undefined) {
      this.#removeWorker(worker);
      await worker.stop();
    }
    return response;
  }

  /** Tries the running nodes one at a time and returns the first response, or undefined if none responds. */
  async requestFromAny(path: string, method = 'GET', timeoutMs?: number): Promise<HttpResponse | undefined> {
    for (const { state, address } of this.#workers) {
      if (state !== 'up') continue;
      const response = await this.#httpClient.request(method, address, path, { timeoutMs });
      if (response !== undefined) return response;
    }
    return undefined;
  }

  /**
   * Sends a hedged GET to the running nodes. Resolves with undefined if none responds.
   * @param deadlineMs how long a node may take to respond
   */
  readFromAny(
    path: string,
    headers: Readonly<Record<string, string>> = {},
    deadlineMs = READ_TIMEOUT_MS,
  ): Promise<HttpResponse | undefined> {
    const runningWorkers = this.#workers.filter(({ state }) => state === 'up');
    const extras = { headers, timeoutMs: deadlineMs + REPLY_GRACE_MS };
    const attempts = runningWorkers.map(
      ({ address }) =>
        () =>
          this.#httpClient.request('GET', address, path, extras),
    );
    return sendHedged(attempts, HEDGE_DELAY_MS);
  }

  /**
   * Sends a write to one node. Resolves with undefined if there is no response; the write may still have
   * happened.
   */
  writeTo(
    address: string,
    method: string,
    path: string,
    extras: Pick<RequestExtras, 'body' | 'headers'>,
  ): Promise<HttpResponse | undefined> {
    return this.#httpClient.request(method, address, path, { ...extras, timeoutMs: WRITE_TIMEOUT_MS });
  }

  /** Sends a GET request to one node. Resolves with undefined if there is no response. */
  requestFrom(address: string, path: string): Promise<HttpResponse | undefined> {
    return this.#httpClient.request('GET', address, path);
  }

  /** Kills a node's process, which is then restarted. Throws `Problem` if it is not running. */
  kill(node: number): void {
    const worker = this.getWorker(node);
    if (worker.pid === undefined)
      throw new Problem(409, 'It is down', `the process of node ${node} is being started`);
    worker.kill();
  }

  /**
   * Freezes a node's process, so that it looks unresponsive to the others. Throws `Problem` if it is not up.
   */
  pause(node: number): void {
    const worker = this.getWorker(node);
    if (worker.state !== 'up') throw new Problem(409, 'It is not up', `node ${node} is ${worker.state}`);
    worker.pause();
  }

  /** Resumes a paused node. Throws `Problem` if it is not paused. */
  continue(node: number): void {
    const worker = this.getWorker(node);
    if (worker.state !== 'paused')
      throw new Problem(409, 'It is not paused', `node ${node} is ${worker.state}`);
    worker.continue();
  }

  /** Returns the worker that runs a node. Throws a 404 `Problem` if there is none. */
  getWorker(node: number): Worker {
    const worker = this.#workers.find((candidate) => candidate.node === node);
    if (worker === undefined)
      throw new Problem(404, 'No such node', `no worker runs node ${node}; GET /status lists all nodes`);
    return worker;
  }

  /** Fetches `GET /status` from every node. The status is null for a node that does not respond. */
  async statuses(): Promise<readonly NodeStatus[]> {
    return Promise.all(
      this.#workers.map(async ({ node = null, address, state }) => {
        const response = state === 'up' ? await this.#httpClient.get(address, '/status') : undefined;
        return { node_id: node, address, status: response === undefined ? null : JSON.parse(response) };
      }),
    );
  }

  #createWorker(number: number): Worker {
    const { host, port, report } = this.#options;
    return new Worker({
      number,
      address: `${host}:${port + number}`,
      launch: () => this.#options.launch(this.#createFlags(number), number),
      onChange: (worker, event) => {
        // The first node to come up is the founder.
        if (worker.state === 'up') this.#file.markFounded();
        // A first start, a departure and a shutdown are not faults.
        if (worker.node !== undefined && !worker.isLeaving && !this.#isStopped)
          this.faults.record(worker.node, worker.state, Date.now());
        this.#onChange();
        report(worker, event);
      },
    });
  }

  /** Keeps asking a node to leave until it has left, because a node that crashes forgets the request. */
  async #requestLeave(worker: Worker): Promise<void> {
    this.#options.report(worker, 'is leaving');
    let hasLeft = false;
    worker.onLeft(() => {
      hasLeft = true;
      this.#removeWorker(worker);
    });
    while (!hasLeft && !this.#isStopped) {
      if (worker.state === 'up') await this.#httpClient.request('POST', worker.address, '/cluster/leave');
      await sleep(LEAVE_REQUEST_INTERVAL_MS);
    }
  }

  #removeWorker(worker: Worker): void {
    this.#file.removeWorker(worker.number);
    this.#workers = this.#workers.filter((other) => other !== worker);
    this.#options.report(worker, 'has left');
  }

  /** Whether the worker's node sees every node as a live owner, with no ring change pending. */
  async #seesFullRing({ address, state }: Worker): Promise<boolean> {
    const response = state === 'up' ? await this.#httpClient.get(address, '/nodes') : undefined;
    if (response === undefined) return false;
    const { nodes, epoch } = JSON.parse(response) as NodesPage;
    const liveOwners = nodes.filter(({ status, owner }) => status === 'alive' && owner);
    return epoch?.pending === false && liveOwners.length >= this.#workers.length;
  }

  /**
   * How many nodes a new cluster needs before it accepts writes: a majority of the replication factor, if
   * there are that many.
   */
  get #minNodesForWrites(): number {
    const { replicas } = this.#options;
    return Math.min(majorityOfReplicas(replicas, replicas), this.#workers.length);
  }

  /**
   * Builds the `serve` flags for a worker. Worker 1 founds a new cluster; all others join through any node.
   */
  #createFlags(workerNumber: number): readonly string[] {
    const { data, replicas, host, port } = this.#options;
    const folder = data === undefined ? undefined : join(data, `n${workerNumber}`);
    const hasIdentity = folder !== undefined && existsSync(join(folder, 'node.json'));
    const otherAddresses = this.#workers
      .filter((other) => other.number !== workerNumber)
      .map(({ address }) => address);
    const isFounder = !this.#file.hasFounded && workerNumber === 1;
    return [
      '--listen',
      `${host}:${port + workerNumber}`,
      ...(folder === undefined ? [] : ['--data', folder]),
      ...(hasIdentity ? [] : ['--node', String(this.#file.allocateNodeId())]),
      ...(isFounder
        ? ['--replicas', String(replicas), '--expect-nodes', String(this.#minNodesForWrites)]
        : []),
      ...(isFounder || otherAddresses.length === 0 ? [] : ['--join', otherAddresses.join(',')]),
    ];
  }
}

interface NodeStatus {
  readonly node_id: number | null;
  readonly address: string;
  /** The body of the node's `GET /status`, or null if it did not respond. */
  readonly status: { readonly keys: number } | null;
}

/** The part of the body of `GET /nodes` that is used here. */
interface NodesPage {
  readonly epoch: { readonly pending: boolean } | null;
  readonly nodes: readonly { readonly status: string; readonly owner: boolean }[];
}
