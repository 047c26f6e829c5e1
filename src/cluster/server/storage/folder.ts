import { randomInt } from 'node:crypto';
import { existsSync, mkdirSync } from 'node:fs';
import { type NodeId, nodeId } from '../../../base/model/ids.ts';
import { PRIVATE_FOLDER_MODE } from '../../../base/os/make-folder.ts';
import type { StoredTime } from '../../../store/node/clock/cluster-time.ts';
import type { ClusterFacts } from '../../../store/node/cluster/cluster-facts.ts';
import { getErrorCode } from '../error-details.ts';
import type { Address } from '../grpc/address-book.ts';
import {
  DEFAULT_STORAGE,
  type Engine,
  type Recovery,
  type RecoveryTarget,
  type StorageName,
} from './engine.ts';
import { ENGINES, MemoryEngine } from './engines.ts';
import { createFolderError, requireFolderKind } from './folder-kind.ts';
import { type Identity, readIdentity, writeIdentity } from './identity.ts';
import { type FolderLock, LockedEngine, lockFolder } from './lock.ts';
import { RemovalMarker } from './removal-marker.ts';
import { beginRestore } from './restore-marker.ts';
import { readSideFile, readStoredTime, type SideFile, writeSideFile } from './side-files.ts';
import { StorageError, toStorageError } from './storage-error.ts';

/** Node IDs must fit in a signed 32-bit integer. */
const MAX_NODE_ID = 0x7fff_ffff;
/** How often `watchLock` checks that this process still holds the folder's lock. */
const OWNERSHIP_CHECK_MS = 1_000;

export interface FolderOptions {
  /** The folder's path, or undefined to keep all data in memory. */
  readonly path: string | undefined;
  readonly storage: StorageName | 'memory' | undefined;
  readonly cluster: string;
  /** The ID for a new node; random by default. Ignored if the folder already belongs to a node. */
  readonly node: number | undefined;
  /** The replication factor, if the operator has given one. */
  readonly replicas: number | undefined;
  /** Set by `restore`, for which the folder is marked as half restored. */
  readonly isRestoring?: boolean;
}

/**
 * A node's data folder, locked for this process. It gives access to the node's identity (`node.json`) and to
 * the storage engine for its log. A node that runs without a folder gets an in-memory equivalent.
 */
export class DataFolder {
  readonly engine: Engine;
  readonly removalMarker: RemovalMarker;
  readonly #path: string | undefined;
  readonly #lock: FolderLock | undefined;
  #identity: Identity;
  #ring: SideFile<'ring.json'> | undefined;
  time: StoredTime | undefined;
  #ownershipTimer: NodeJS.Timeout | undefined;

  private constructor(
    path: string | undefined,
    identity: Identity,
    engine: Engine,
    lock: FolderLock | undefined,
  ) {
    this.#path = path;
    this.#identity = identity;
    this.engine = engine;
    this.removalMarker = new RemovalMarker(path);
    this.#lock = lock;
  }

  /**
   * Locks and opens the folder, creating it if necessary. Before anything else is written, it durably
   * increments the node's incarnation (boot count), so that no two runs share one.
   * @throws StorageError
   */
  static async open(options: FolderOptions): Promise<DataFolder> {
    const { path } = options;
    if (path === undefined || options.storage === 'memory') {
      if (path !== undefined) checkUnusedFolder(path, options);
      const identity = createIdentity(options, DEFAULT_STORAGE);
      return new DataFolder(undefined, identity, new MemoryEngine(), undefined);
    }
    try {
      if (!existsSync(path)) mkdirSync(path, PRIVATE_FOLDER_MODE);
    } catch (error) {
      throw toStorageError(error, path);
    }
    const lock = await lockFolder(path);
    try {
      if (options.isRestoring === true) await beginRestore(path, options.storage);
      const storedIdentity =
        options.isRestoring === true ? undefined : readServedIdentity(path, options.storage);
      const storage = options.storage ?? storedIdentity?.storage ?? DEFAULT_STORAGE;
      if (storedIdentity !== undefined) checkIdentity(path, storedIdentity, options, storage);
      const identity =
        storedIdentity === undefined
          ? createIdentity(options, storage)
          : advanceIdentity(storedIdentity, options);
      const ring = storedIdentity && readSideFile(path, 'ring.json');
      const time = storedIdentity && readStoredTime(path, storedIdentity.incarnation);
      // Before the identity, so that a crash in between does not look like the run of an earlier version.
      if (time !== undefined)
        writeSideFile(path, 'clock.json', { ...time, incarnation: identity.incarnation });
      // A missing package must show before the identity names the storage, whose files come after it (`FolderKind`).
      const StorageEngine = await ENGINES[storage]();
      writeIdentity(path, identity);
      const folder = new DataFolder(path, identity, new LockedEngine(new StorageEngine(path), lock), lock);
      folder.#ring = ring;
      folder.time = time;
      return folder;
    } catch (error) {
      lock.release();
      throw toStorageError(error, path);
    }
  }

  /** Reads the log. A node that has yet to enter a cluster first gets a file for it, so that a later loss shows. */
  async recover(target?: RecoveryTarget): Promise<Recovery> {
    const recovery = await this.engine.recover(target);
    if (recovery.nextIndex === 0 && !this.isFounder && this.#ring?.ring === undefined)
      await this.engine.write(0, []).catch((error: unknown) => {
        throw toStorageError(error, this.#path ?? 'memory');
      });
    return recovery;
  }

  get storage(): StorageName | 'memory' {
    // In memory, the identity's `storage` is only a placeholder.
    return this.#path === undefined ? 'memory' : this.#identity.storage;
  }

  get nodeId(): NodeId {
    return nodeId(this.#identity.node);
  }

  get incarnation(): number {
    return this.#identity.incarnation;
  }

  /** Whether this node started its cluster, rather than joining one. */
  get isFounder(): boolean {
    return this.#identity.founder;
  }

  /** Undefined until it is given, or learned from the cluster. */
  get replicationFactor(): number | undefined {
    return this.#identity.replicas;
  }

  get peers(): readonly Address[] {
    return this.#identity.peers.map((peer) => ({ ...peer, node: nodeId(peer.node) }));
  }

  /**
   * Updates the identity and syncs it to disk.
   * @throws StorageError if the write fails. The change stays in memory, and is saved by the next successful
   * update.
   */
  updateIdentity(changes: { readonly peers?: readonly Address[]; readonly founder?: boolean }): void {
    const { peers = this.#identity.peers, ...rest } = changes;
    this.#identity = { ...this.#identity, ...rest, peers: [...peers] };
    this.#write((path) => writeIdentity(path, this.#identity));
  }

  get facts(): ClusterFacts {
    return { ...this.#ring, isFounder: this.isFounder, replicas: this.replicationFactor };
  }

  /** @throws StorageError */
  saveFacts({ isFounder: founder, replicas, ...ring }: ClusterFacts): void {
    const identity = { ...this.#identity, founder, replicas };
    this.#write((path) => {
      writeSideFile(path, 'ring.json', ring);
      writeIdentity(path, identity);
    });
    this.#ring = ring;
    this.#identity = identity;
  }

  /** @throws StorageError */
  saveTime(time: StoredTime): void {
    this.#write((path) => writeSideFile(path, 'clock.json', { ...time, incarnation: this.incarnation }));
    this.time = time;
  }

  #write(writeTo: (path: string) => void): void {
    if (this.#path === undefined) return;
    try {
      // A process that was paused may have lost the folder. Overwriting its successor's identity would cause
      // an incarnation number to be reused.
      this.#lock?.checkSync();
      writeTo(this.#path);
    } catch (error) {
      throw toStorageError(error, this.#path);
    }
  }

  /** Polls the lock, so that even an idle node notices if it loses the folder. Calls `onLost` at most once. */
  watchLock(onLost: (error: StorageError) => void): void {
    const lock = this.#lock;
    const path = this.#path;
    if (lock === undefined || path === undefined) return;
    const checkOwnership = async (): Promise<void> => {
      try {
        await lock.check();
      } catch (error) {
        // Other errors may be transient. If they persist, the next write reports them.
        if (this.#ownershipTimer !== undefined && isFolderLost(error))
          return onLost(toStorageError(error, path));
      }
      // `release` clears `#ownershipTimer`, which ends the polling.
      this.#ownershipTimer &&= setTimeout(checkOwnership, OWNERSHIP_CHECK_MS).unref();
    };
    this.#ownershipTimer = setTimeout(checkOwnership, OWNERSHIP_CHECK_MS).unref();
  }

  release(): void {
    clearTimeout(this.#ownershipTimer);
    this.#ownershipTimer = undefined;
    this.#lock?.release();
  }
}

/**
 * Returns the identity with which `serve` may use the folder. A founder without its records would begin its cluster
 * again, and deny the keys. So it becomes a member, which founds nothing while `ring.json` names a ring.
 */
function readServedIdentity(path: string, storage: StorageName | undefined): Identity | undefined {
  const kind = requireFolderKind(path, ['empty', 'node', 'no-records'], storage);
  const identity = readIdentity(path);
  if (kind !== 'no-records' || identity?.founder !== true) return identity;
  const hasPeers = identity.peers.some(({ node }) => node !== identity.node);
  if (hasPeers && readSideFile(path, 'ring.json')?.ring !== undefined) return { ...identity, founder: false };
  throw createFolderError(path, kind, identity.storage);
}

/** Returns the identity of a node that starts for the first time. */
function createIdentity(options: FolderOptions, storage: StorageName): Identity {
  const { cluster, node = randomInt(1, MAX_NODE_ID) } = options;
  return {
    cluster,
    node,
    incarnation: 1,
    founder: false,
    peers: [],
    ...pickReplicas(options.replicas),
    storage,
  };
}

/** Returns the identity for the next boot. `--replicas` applies only if no replication factor is stored. */
function advanceIdentity(storedIdentity: Identity, options: FolderOptions): Identity {
  const { incarnation, replicas = options.replicas } = storedIdentity;
  return { ...storedIdentity, ...pickReplicas(replicas), incarnation: incarnation + 1 };
}

const pickReplicas = (replicas: number | undefined) => (replicas === undefined ? {} : { replicas });

/** Throws `StorageError` if `--storage memory` would silently ignore the data of a node in the folder. */
function checkUnusedFolder(path: string, options: FolderOptions): void {
  const storedIdentity = readIdentity(path);
  if (storedIdentity !== undefined) checkIdentity(path, storedIdentity, options, 'memory');
}

/** Whether the error means that the folder was deleted or taken over by another process. */
function isFolderLost(error: unknown): boolean {
  return error instanceof StorageError || getErrorCode(error) === 'ENOENT';
}

/** Throws `StorageError` if the stored identity contradicts the options. */
function checkIdentity(
  path: string,
  storedIdentity: Identity,
  { cluster, replicas }: FolderOptions,
  storage: StorageName | 'memory',
): void {
  const createMismatchError = (property: string, value: unknown, flag: string) =>
    new StorageError(
      'mismatch',
      `${path} belongs to a node ${property} ${String(value)}: leave ${flag} out, or choose another folder with --data`,
    );
  if (storedIdentity.cluster !== cluster)
    throw createMismatchError('of cluster', storedIdentity.cluster, '--cluster');
  if (storedIdentity.storage !== storage)
    throw createMismatchError('with storage', storedIdentity.storage, '--storage');
  if (replicas !== undefined && storedIdentity.replicas !== undefined && storedIdentity.replicas !== replicas)
    throw createMismatchError('with replication factor', storedIdentity.replicas, '--replicas');
}
