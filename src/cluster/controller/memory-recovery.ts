import { setTimeout as sleep } from 'node:timers/promises';
import type { HttpClient } from '../server/http-client.ts';
import type { RingDescription } from '../server/rest/describe-ring.ts';
import { REMOVAL_TIMEOUT_MS } from '../server/rest/ring-changes.ts';
import type { Worker } from './worker.ts';

const POLL_MS = 500;

interface RecoveryOptions {
  readonly replicas: number;
  readonly httpClient: HttpClient;
  readonly getWorkers: () => readonly Worker[];
  readonly isStopped: () => boolean;
  readonly recordLoss: (nodeId: number) => void;
  readonly reportEvent: (worker: Worker, event: string) => void;
}

/**
 * Recovers a cluster without disks from the deaths of its processes. A restarted process is a new node, which
 * replaces the dead one as long as each key has a majority of its replicas. Otherwise the ring waits for the dead.
 * Only the controller knows that they cannot return, since it saw them exit, and so it forces them out.
 */
export class MemoryRecovery {
  readonly #options: RecoveryOptions;
  /** By node ID. `forcedAt` is the node that has accepted its removal, and would take that along if it died. */
  readonly #dead = new Map<number, { readonly worker: Worker; forcedAt?: number | undefined }>();
  #isRunning = false;
  /** The node that has founded the current cluster. */
  founderId = 0;

  constructor(options: RecoveryOptions) {
    this.#options = options;
  }

  async handleExit(nodeId: number, worker: Worker): Promise<void> {
    this.#dead.set(nodeId, { worker });
    if (this.#isRunning) return;
    this.#isRunning = true;
    do await sleep(POLL_MS, undefined, { ref: false });
    while (!this.#options.isStopped() && !(await this.#recover()));
    this.#isRunning = false;
  }

  /** Takes the next step. Returns true once the ring consists of the running nodes. */
  async #recover(): Promise<boolean> {
    const { replicas, httpClient, getWorkers } = this.#options;
    const workers = getWorkers();
    const bodies = await Promise.all(
      workers.map(({ state, address }) => (state === 'up' ? httpClient.get(address, '/ring') : undefined)),
    );
    const rings = bodies.flatMap((body) => (body === undefined ? [] : (JSON.parse(body) as RingDescription)));
    const { members = [], pending } = rings.sort((a, b) => (b.epoch ?? 0) - (a.epoch ?? 0))[0] ?? {};
    const owners = members.filter(({ state }) => state !== 'joining').map(({ node_id: id }): number => id);
    const deadIds = members.map(({ node_id: id }) => id).filter((id) => this.#dead.has(id));
    const survivor = workers.find(({ state, nodeId = 0 }) => state === 'up' && owners.includes(nodeId));
    if (survivor === undefined) {
      // No owner is left to admit the waiting nodes. The first of them to start again founds a new cluster.
      if (
        rings.length === workers.length &&
        owners.every((id) => this.#dead.has(id)) &&
        !this.#isFounding(owners)
      )
        for (const worker of workers) worker.kill();
    } else if (2 * deadIds.length >= Math.min(replicas, owners.length))
      for (const id of deadIds) await this.#forceOut(id, survivor);
    return pending === null && deadIds.length === 0 && owners.length === workers.length;
  }

  /** A founder shows no ring for a moment. */
  #isFounding(owners: readonly number[]): boolean {
    return owners.length === 0 && !this.#dead.has(this.founderId);
  }

  async #forceOut(id: number, { address, nodeId: survivorId }: Worker): Promise<void> {
    const { httpClient, reportEvent, recordLoss } = this.#options;
    const dead = this.#dead.get(id);
    if (dead === undefined || dead.forcedAt === survivorId) return;
    // Before the request, which may take effect without a response.
    recordLoss(id);
    const path = `/cluster/nodes/${id}?dead=true&force=true`;
    const response = await httpClient.request('DELETE', address, path, { timeoutMs: REMOVAL_TIMEOUT_MS });
    if (response?.status !== 202) return;
    if (dead.forcedAt === undefined)
      reportEvent(
        dead.worker,
        `has lost its memory: node ${id} is forced out, and keys without another copy are gone`,
      );
    dead.forcedAt = survivorId;
  }
}
