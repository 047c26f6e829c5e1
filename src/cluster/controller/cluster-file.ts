import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { attempt } from '../../base/lib/attempt.ts';
import { tryParseJson } from '../../base/lib/json.ts';
import { readFolderKind, requireFolderKind } from '../server/storage/folder-kind.ts';
import { readIdentity } from '../server/storage/identity.ts';
import { replaceFileSync } from '../server/storage/replace-file.ts';
import { StorageError } from '../server/storage/storage-error.ts';

const FORMAT_VERSION = 1;

const clusterStateSchema = v.strictObject({
  format: v.literal(FORMAT_VERSION),
  /** Whether the first node has founded the cluster. From then on, every new node joins it. */
  begun: v.boolean(),
  /** The ID for the next new node. IDs are never reused. */
  nextNode: v.pipe(v.number(), v.integer(), v.minValue(1)),
  /** The numbers of the current workers (process slots). A number determines a port and a folder. */
  workers: v.array(v.pipe(v.number(), v.integer(), v.minValue(1))),
  nextWorker: v.pipe(v.number(), v.integer(), v.minValue(1)),
});

type ClusterState = v.InferOutput<typeof clusterStateSchema>;

/** The state that a cluster controller keeps across restarts, in `cluster.json` if it has a data folder. */
export class ClusterFile {
  /** The replication factor that the nodes have stored. Undefined for a new cluster. */
  readonly replicas: number | undefined;
  readonly #path: string | undefined;
  #state: ClusterState = {
    format: FORMAT_VERSION,
    begun: false,
    nextNode: 1,
    workers: [],
    nextWorker: 1,
  };

  /** Loads the file if it exists. Throws `StorageError` if it is invalid, or the folder is of another kind. */
  constructor(folder: string | undefined) {
    this.#path = folder === undefined ? undefined : join(folder, 'cluster.json');
    if (folder === undefined || this.#path === undefined) return;
    // Earlier versions let a cluster begin in a node's folder, so `cluster.json` counts whatever lies beside it.
    if (!existsSync(this.#path)) {
      requireFolderKind(folder, ['empty', 'cluster']);
      return;
    }
    const parsed = v.safeParse(clusterStateSchema, tryParseJson(readFileSync(this.#path, 'utf8')));
    if (!parsed.success)
      throw new StorageError(
        'corrupt',
        `${this.#path} cannot be read: restore it, or name another folder with --data`,
      );
    this.#state = parsed.output;
    // A node reports its own damaged file when it starts.
    this.replicas = this.workers
      .map((number) => attempt(() => readIdentity(join(folder, `n${number}`)))?.replicas)
      .find((replicas) => replicas !== undefined);
    if (
      this.hasFounded &&
      this.workers.every((number) =>
        ['empty', 'no-records'].includes(readFolderKind(join(folder, `n${number}`))),
      )
    )
      throw new StorageError(
        'mismatch',
        `${folder} belongs to a cluster whose nodes have lost their folders or records: put them back, or name an empty folder with --data`,
      );
  }

  get hasFounded(): boolean {
    return this.#state.begun;
  }

  markFounded(): void {
    this.#update({ begun: true });
  }

  /** Allocates a node ID that has never been used. */
  allocateNodeId(): number {
    const { nextNode } = this.#state;
    this.#update({ nextNode: nextNode + 1 });
    return nextNode;
  }

  hasAllocated(nodeId: number): boolean {
    return Number.isInteger(nodeId) && nodeId >= 1 && nodeId < this.#state.nextNode;
  }

  /** The numbers of the current workers. */
  get workers(): readonly number[] {
    return this.#state.workers;
  }

  /** Adds a worker and returns its number, which has never been used. */
  addWorker(): number {
    const { nextWorker, workers } = this.#state;
    this.#update({ nextWorker: nextWorker + 1, workers: [...workers, nextWorker] });
    return nextWorker;
  }

  removeWorker(workerNumber: number): void {
    this.#update({ workers: this.#state.workers.filter((worker) => worker !== workerNumber) });
  }

  #update(change: Partial<ClusterState>): void {
    this.#state = { ...this.#state, ...change };
    if (this.#path !== undefined) replaceFileSync(this.#path, `${JSON.stringify(this.#state)}\n`);
  }
}
