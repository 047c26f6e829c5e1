import type { ChildProcess } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { majorityOfReplicas } from '../../core/ownership/owner-count.ts';
import type { HttpResponse } from '../http-client.ts';
import { HTTP_TIMEOUT_MS, HttpClient } from '../http-client.ts';
import { Problem } from '../rest/problem.ts';
import type { HttpReply } from '../rest/reply.ts';
import { ServeError } from '../serve-error.ts';
import type { TlsFiles } from '../tls.ts';
import { ClusterFile } from './cluster-file.ts';
import { FaultLog } from './fault-log.ts';
import { requestUntilReply } from './first-reply.ts';
import type { Incident } from './incident.ts';
import { Worker } from './worker.ts';

export interface ControllerOptions {
  /** An IPv6 address stands in brackets. */
  readonly host: string;
  /** Port of the controller; the workers use the ports after it. 0: any free port. */
  readonly port: number;
  /** Number of nodes of a new cluster. An existing one keeps its nodes. */
  readonly nodes: number;
  readonly replicas: number;
  /** Undefined: the data is kept in memory only. */
  readonly data: string | undefined;
  readonly token: string | undefined;
  readonly readToken: string | undefined;
  readonly tls: TlsFiles | undefined;
  /** Folder of the built page. If it is missing, the page says how to build it. */
  readonly site: string;
  readonly maxValueBytes: number;
  /** Serve the routes of older clients, too. */
  readonly compat: boolean;
  /**
   * Spawns a process that runs `serve` with these flags and has an IPC channel.
   * @param number of the worker, for its log
   */
  readonly launch: (flags: readonly string[], number: number) => ChildProcess;
  /** Called when the state of a worker changes. */
  readonly report: (worker: Worker, event: string) => void;
  /**
   * Replays an incident from the flight records of the nodes, and returns the run as JSON for the player. Undefined: they
   * write none. Rejects with a Problem.
   */
  readonly replayIncident: ((incident: Incident) => Promise<string>) | undefined;
}

const START_POLL_MS = 50;
/** Interval of the requests to leave. */
const LEAVE_REQUEST_INTERVAL_MS = 500;
/** Timeout for removing a lost node: before a node agrees, it waits HTTP_TIMEOUT_MS for a reply of the lost one. */
const REMOVE_TIMEOUT_MS = 2 * HTTP_TIMEOUT_MS;
/** Deadline of a read at a node, which replies by then even without a quorum. */
export const READ_TIMEOUT_MS = 3_000;
/** Time by which a request outlasts the deadline at the node, so that the node's own reply comes first. */
const REPLY_GRACE_MS = 1_000;
/** Timeout of a write. Longer than a node takes to reply to a write without a deadline. */
const WRITE_TIMEOUT_MS = 12_000;
/** Time after which a read is also sent to the next node, since the first one may be unresponsive. */
const HEDGE_DELAY_MS = 500;
const MAX_PORT = 65_535;

/** Runs each node of a cluster in a process of its own, and restarts those that exit. */
export class WorkerPool {
  #workers: readonly Worker[];
  readonly #options: ControllerOptions;
  readonly #file: ClusterFile;
  readonly #httpClient: HttpClient;
  readonly #onChange: () => void;
  readonly faults = new FaultLog();
  #stopped = false;

  /** @param onChange called when the state of a worker changes */
  constructor(options: ControllerOptions, onChange: () => void) {
    const { data, nodes, token, tls } = options;
    this.#options = options;
    this.#onChange = onChange;
    this.#httpClient = new HttpClient({ token, tls });
    this.#file = new ClusterFile(data);
    while (!this.#file.hasFounded && this.#file.workers.length < nodes) this.#file.addWorker();
    this.#workers = this.#file.workers.map((number) => this.#createWorker(number));
  }

  /** Ascending by number. */
  get workers(): readonly Worker[] {
    return this.#workers;
  }

  /**
   * Resolves when every node is ready and sees all others as owners of the ring, or when the pool is stopped.
   * @throws ServeError if a node cannot start
   */
  async start(): Promise<void> {
    const [founder, ...others] = this.#workers;
    founder?.start();
    while (!this.#file.hasFounded && !this.#stopped) await this.#waitAtStart();
    for (const worker of others) if (!this.#stopped) worker.start();
    for (const worker of this.#workers)
      while (!this.#stopped && !(await this.#seesAll(worker))) await this.#waitAtStart();
  }

  /** @throws ServeError if a node cannot start */
  async #waitAtStart(): Promise<void> {
    for (const { number, startFailure } of this.#workers)
      if (startFailure !== undefined) throw new ServeError(`n${number} cannot start: ${startFailure}`);
    await pause(START_POLL_MS);
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    await Promise.all(this.#workers.map((worker) => worker.stop()));
  }

  /** Starts another node, which joins the ring. @throws Problem if there is no port for it */
  add(): Worker {
    const number = this.#file.addWorker();
    if (this.#options.port + number > MAX_PORT) {
      this.#file.removeWorker(number);
      throw new Problem(409, 'No port', `no port is left after ${this.#options.port}`);
    }
    const worker = this.#createWorker(number);
    this.#workers = [...this.#workers, worker];
    worker.start();
    return worker;
  }

  /**
   * Makes a node hand over its keys and leave the ring. Its process then exits, and is not restarted.
   * @throws Problem if there is no such node, or it is the last one
   */
  remove(node: number): void {
    const worker = this.workerOf(node);
    if (this.#workers.filter(({ isLeaving }) => !isLeaving).length < 2)
      throw new Problem(409, 'It is the last one', 'add another node first, or stop the cluster');
    if (!worker.isLeaving) void this.#letLeave(worker);
  }

  /**
   * Removes a node that is lost for good: the others take it out of the ring, and its process is not restarted.
   * @param query `dead=true`, or `dead=true&force=true`
   * @throws Problem
   */
  async removeDead(node: number, query: string): Promise<HttpReply> {
    const worker = this.#workers.find((candidate) => candidate.node === node);
    if (worker?.state === 'up')
      throw new Problem(
        409,
        'It is alive',
        `node ${node} is up: leave dead=true out, so that it hands over its keys`,
      );
    const response = await this.requestFromAny(
      `/cluster/nodes/${node}?${query}`,
      'DELETE',
      REMOVE_TIMEOUT_MS,
    );
    if (response === undefined)
      throw new Problem(503, 'No node available', 'no node is up; all are being started');
    if (response.status === 202 && worker !== undefined) {
      this.#forget(worker);
      await worker.stop();
    }
    return response;
  }

  /** Sends a request to the nodes that are up, until one of them replies. @returns undefined if none does */
  async requestFromAny(path: string, method = 'GET', timeoutMs?: number): Promise<HttpResponse | undefined> {
    for (const { state, address } of this.#workers) {
      const response =
        state === 'up'
          ? await this.#httpClient.request(method, address, path, undefined, timeoutMs)
          : undefined;
      if (response !== undefined) return response;
    }
    return undefined;
  }

  /** Reads from any node that is up. @param deadlineMs that the nodes know. @returns undefined if none replies */
  readFromAny(
    path: string,
    headers: Readonly<Record<string, string>> = {},
    deadlineMs = READ_TIMEOUT_MS,
  ): Promise<HttpResponse | undefined> {
    const runningWorkers = this.#workers.filter(({ state }) => state === 'up');
    const attempts = runningWorkers.map(
      ({ address }) =>
        () =>
          this.#httpClient.request('GET', address, path, undefined, deadlineMs + REPLY_GRACE_MS, headers),
    );
    return requestUntilReply(attempts, HEDGE_DELAY_MS);
  }

  /** Writes through one node. @returns undefined without a reply; the write may have happened nevertheless */
  writeTo(
    address: string,
    path: string,
    method: string,
    body: string | undefined,
    headers: Readonly<Record<string, string>>,
  ): Promise<HttpResponse | undefined> {
    return this.#httpClient.request(method, address, path, body, WRITE_TIMEOUT_MS, headers);
  }

  /**
   * Sends a request to one worker.
   * @returns undefined without a reply; the request may have been handled nevertheless
   */
  requestFrom(
    address: string,
    path: string,
    method = 'GET',
    body?: string,
  ): Promise<HttpResponse | undefined> {
    return this.#httpClient.request(method, address, path, body);
  }

  /** Kills the process of a node, as a power failure would; it is restarted. @throws Problem */
  kill(node: number): void {
    const worker = this.workerOf(node);
    if (worker.pid === undefined)
      throw new Problem(409, 'It is down', `the process of node ${node} is being started`);
    worker.kill();
  }

  /** Pauses the process of a node: to the others it is unresponsive. @throws Problem */
  pause(node: number): void {
    const worker = this.workerOf(node);
    if (worker.state !== 'up') throw new Problem(409, 'It is not up', `node ${node} is ${worker.state}`);
    worker.pause();
  }

  /** Continues a paused process. @throws Problem */
  continue(node: number): void {
    const worker = this.workerOf(node);
    if (worker.state !== 'paused')
      throw new Problem(409, 'It is not paused', `node ${node} is ${worker.state}`);
    worker.continue();
  }

  /** The worker that runs a node. @throws Problem if there is none */
  workerOf(node: number): Worker {
    const worker = this.#workers.find((candidate) => candidate.node === node);
    if (worker === undefined)
      throw new Problem(404, 'No such node', `no worker runs node ${node}; GET /status lists all nodes`);
    return worker;
  }

  /** The reply to `GET /status` of each node; null without one. */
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
        if (worker.state === 'up') this.#file.markFounded();
        if (worker.node !== undefined && !worker.isLeaving && !this.#stopped)
          this.faults.record(worker.node, worker.state, Date.now());
        this.#onChange();
        report(worker, event);
      },
    });
  }

  /**
   * Repeats the request to leave until the node has left: a node that is killed may have forgotten the first
   * one.
   */
  async #letLeave(worker: Worker): Promise<void> {
    this.#options.report(worker, 'is leaving');
    let isGone = false;
    worker.onLeft(() => {
      isGone = true;
      this.#forget(worker);
    });
    while (!isGone && !this.#stopped) {
      if (worker.state === 'up') await this.#httpClient.request('POST', worker.address, '/cluster/leave');
      await pause(LEAVE_REQUEST_INTERVAL_MS);
    }
  }

  #forget(worker: Worker): void {
    this.#file.removeWorker(worker.number);
    this.#workers = this.#workers.filter((other) => other !== worker);
    this.#options.report(worker, 'has left');
  }

  /** Whether a node sees all nodes as owners of a ring that is not changing. */
  async #seesAll({ address, state }: Worker): Promise<boolean> {
    const response = state === 'up' ? await this.#httpClient.get(address, '/nodes') : undefined;
    if (response === undefined) return false;
    const { nodes, epoch } = JSON.parse(response) as NodesPage;
    const owners = nodes.filter(({ status, owner }) => status === 'alive' && owner);
    return epoch?.pending === false && owners.length >= this.#workers.length;
  }

  /** Number of nodes that a new cluster waits for: with them, each write is on a majority of its replicas. */
  get #nodesBeforeWrites(): number {
    return Math.min(majorityOfReplicas(this.#options.replicas, this.#options.replicas), this.#workers.length);
  }

  /** Flags of a node's process. The first node founds the cluster, and all others join through any node. */
  #createFlags(number: number): readonly string[] {
    const { data, replicas, host, port } = this.#options;
    const folder = data === undefined ? undefined : join(data, `n${number}`);
    const hasIdentity = folder !== undefined && existsSync(join(folder, 'node.json'));
    const others = this.#workers.filter((other) => other.number !== number).map(({ address }) => address);
    const isFounder = !this.#file.hasFounded && number === 1;
    return [
      '--listen',
      `${host}:${port + number}`,
      ...(folder === undefined ? [] : ['--data', folder]),
      ...(hasIdentity ? [] : ['--node', String(this.#file.takeNodeNumber())]),
      ...(isFounder
        ? ['--replicas', String(replicas), '--expect-nodes', String(this.#nodesBeforeWrites)]
        : []),
      ...(isFounder || others.length === 0 ? [] : ['--join', others.join(',')]),
    ];
  }
}

interface NodeStatus {
  readonly node_id: number | null;
  readonly address: string;
  /** The reply to `GET /status`. */
  readonly status: { readonly keys: number } | null;
}

/** The reply to `GET /nodes`. */
interface NodesPage {
  readonly epoch: { readonly pending: boolean } | null;
  readonly nodes: readonly { readonly status: string; readonly owner: boolean }[];
}

function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
