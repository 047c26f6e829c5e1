import { join } from 'node:path';
import { majorityOf } from '../../../base/lib/numbers.ts';
import { key } from '../../../base/model/ids.ts';
import type { Tick } from '../../../base/model/time.ts';
import { findMedianOffset } from '../../../store/node/clock/cluster-time.ts';
import { holdsData } from '../../../store/node/cluster/cluster-facts.ts';
import { DurableState } from '../../../store/node/durability/durable-state.ts';
import type { LogEntry } from '../../../store/node/log-entry.ts';
import { type Epoch, presentAndFutureOwners } from '../../../store/node/ownership/epoch.ts';
import { DEFAULT_STORAGE, type StorageName } from './engine.ts';
import { openEngine } from './engines.ts';
import { DataFolder } from './folder.ts';
import { createFolderError, listNodeSubfolders, requireFolderKind } from './folder-kind.ts';
import { readIdentity } from './identity.ts';
import { lockFolder } from './lock.ts';
import { MergedRecords } from './merged-records.ts';
import { endRestore } from './restore-marker.ts';
import { readStoredTime } from './side-files.ts';
import { toStorageError } from './storage-error.ts';

/** The merged data of stopped nodes. */
export interface OfflineData {
  readonly records: MergedRecords;
  /** The number of node folders that were read. */
  readonly nodeCount: number;
  /** The present and future owners of the newest ring whose records are not among them. */
  readonly missingNodes: readonly number[];
  /** Whether the missing and damaged nodes are enough to have acknowledged a write that no other node has. */
  readonly mayLackWrites: boolean;
  /** The subfolders with other nodes that were left out, because the folder itself is a node's. */
  readonly omittedFolders: readonly string[];
  /** The number of unreadable log entries. */
  readonly corruptCount: number;
  /** The time of the records minus Unix time. */
  readonly clockOffset: number;
}

/**
 * Reads and merges the data of stopped nodes, for an offline backup.
 * @param path one node's data folder, or a cluster folder with one subfolder per node
 * @throws StorageError
 */
export async function readStoppedNodes(path: string): Promise<OfflineData> {
  const folders: string[] = [];
  const records = new MergedRecords();
  let corruptCount = 0;
  let damagedNodeCount = 0;
  let epoch: Epoch | undefined;
  for (const folder of listNodeFolders(path)) {
    const state = await readNode(folder);
    if (state === undefined) continue;
    folders.push(folder);
    corruptCount += state.lostEntryCount;
    if (state.lostEntryCount > 0) damagedNodeCount += 1;
    if ((state.epoch?.number ?? 0) > (epoch?.number ?? 0)) epoch = state.epoch;
    records.add(state);
  }
  if (folders.length === 0) throw createFolderError(path, 'no-records', DEFAULT_STORAGE);
  const identities = folders.flatMap((folder) => readIdentity(folder) ?? []);
  const nodes = identities.map(({ node }) => node);
  const replicas = identities.find((identity) => identity.replicas !== undefined)?.replicas ?? 1;
  const quorum = majorityOf(Math.min(replicas, epoch?.owners.length ?? 1));
  const missingNodes = (epoch === undefined ? [] : presentAndFutureOwners(epoch))
    .map(({ id }) => id)
    .filter((id) => !nodes.includes(id));
  const clockOffset = findMedianOffset(
    folders.map((folder) => readStoredTime(folder, readIdentity(folder)?.incarnation ?? 0)?.offset ?? 0),
  );
  records.quorum = quorum;
  return {
    records,
    nodeCount: folders.length,
    missingNodes,
    mayLackWrites: missingNodes.length + damagedNodeCount >= quorum,
    omittedFolders: folders.includes(path) ? listNodeSubfolders(path) : [],
    corruptCount,
    clockOffset,
  };
}

/** Returns the folder itself if it is a node's, and otherwise the subfolders that are. There is at least one. */
function listNodeFolders(path: string): readonly string[] {
  const kind = requireFolderKind(path, ['node', 'cluster', 'empty', 'foreign']);
  if (kind === 'node') return [path];
  const folders = listNodeSubfolders(path).map((name) => join(path, name));
  if (folders.length > 0) return folders;
  throw createFolderError(path, kind === 'foreign' ? kind : 'empty', DEFAULT_STORAGE);
}

/** Returns undefined if the node has lost its records, or has not received any from its cluster yet. */
async function readNode(folder: string): Promise<DurableState | undefined> {
  if (requireFolderKind(folder, ['node', 'no-records']) === 'no-records') return undefined;
  const { release } = await lockFolder(folder);
  const state = new DurableState();
  try {
    const engine = await openEngine(readIdentity(folder)?.storage ?? DEFAULT_STORAGE, folder);
    await engine.recover(state);
    await engine.close();
  } catch (error) {
    throw toStorageError(error, folder);
  } finally {
    release();
  }
  return state.epoch !== undefined || holdsData(state) || readIdentity(folder)?.founder ? state : undefined;
}

const ENTRIES_PER_WRITE = 1_000;
const CHARACTERS_PER_WRITE = 4 * 1024 * 1024;

/** A key and value to restore. `expires` is in Unix milliseconds. */
export interface InitialValue {
  readonly key: string;
  readonly value: string;
  readonly expires?: number | undefined;
}

/**
 * Restores a backup: creates a new node's data folder that holds `values`. When started, that node founds a
 * new cluster, which other nodes can join.
 * @throws StorageError unless the folder is empty or half restored
 */
export async function restoreFolder(
  path: string,
  cluster: string,
  storage: StorageName | undefined,
  values: AsyncIterable<InitialValue>,
): Promise<void> {
  const options = { path, storage, cluster, node: undefined, replicas: undefined, isRestoring: true };
  const folder = await DataFolder.open(options);
  const { engine } = folder;
  try {
    let { nextIndex } = await engine.recover();
    // Version counters of live nodes follow the clock, so start from the current time.
    let versionCounter = Date.now();
    let batch: LogEntry[] = [];
    let characterCount = 0;
    const flushBatch = async (): Promise<void> => {
      await engine.write(nextIndex, batch);
      nextIndex += batch.length;
      batch = [];
      characterCount = 0;
    };
    for await (const { key: name, value, expires } of values) {
      versionCounter += 1;
      const version = { counter: versionCounter, writer: folder.nodeId, incarnation: folder.incarnation };
      // A new cluster's time begins as Unix time.
      const expiry = expires === undefined ? {} : { expires: expires as Tick };
      batch.push({ kind: 'put', record: { key: key(name), version, value, ...expiry } });
      characterCount += value.length;
      const isFull = batch.length >= ENTRIES_PER_WRITE || characterCount >= CHARACTERS_PER_WRITE;
      // Each write of `json` rewrites all keys.
      if (isFull && folder.storage !== 'json') await flushBatch();
    }
    await flushBatch();
    // The node must not join a running cluster, where its restored values would overwrite newer ones.
    folder.updateIdentity({ founder: true });
    await endRestore(path);
  } catch (error) {
    throw toStorageError(error, path);
  } finally {
    await engine.close();
    folder.release();
  }
}
