/** What the nodes store, for the dashboard. These reads need no quorum, and neither repair nor refresh a key. */

import { stringifyDeep } from '../../base/lib/json.ts';
import { compareText } from '../../base/lib/order.ts';
import type { Key } from '../../base/model/ids.ts';
import type { ListedKey } from '../../base/model/listing.ts';
import { compareVersion } from '../../base/model/version.ts';
import type { ScannedKeys } from '../../store/node/listing/scan-keys.ts';
import { formatCursor } from '../server/rest/multi-key.ts';
import { parseKeyInPath, QueryParameters } from '../server/rest/parameters.ts';
import { type HttpReply, jsonReply } from '../server/rest/reply.ts';
import { getFromNode } from './node-requests.ts';
import type { Worker } from './worker.ts';
import type { WorkerPool } from './worker-pool.ts';

/** `collectRecords` truncates each value's JSON to this many characters. */
const MAX_VALUE_CHARACTERS = 2_000;

/** The body of a node's `GET /debug/dump`. A deleted key has a version but no value. */
interface Dump {
  readonly data: Readonly<Record<string, unknown>>;
  readonly versions: Readonly<Record<string, string>>;
}

/** Sends a GET to each of these nodes. Returns the bodies by node ID, and the nodes that did not answer. */
async function askNodes<Body>(pool: WorkerPool, workers: readonly Worker[], path: string) {
  const responses = await Promise.all(workers.map((worker) => getFromNode(pool, worker, path)));
  const bodies = new Map<number, Body>();
  const unanswered: number[] = [];
  for (const [index, { nodeId }] of workers.entries()) {
    const response = responses[index];
    if (nodeId === undefined) continue;
    if (response?.status === 200) bodies.set(nodeId, JSON.parse(response.body));
    else unanswered.push(nodeId);
  }
  return { bodies, unanswered };
}

/**
 * Handles `GET /cluster/records/{key}`: returns each node's own copy of a key, so that replicas can be
 * compared. The response also lists the key's replicas (empty if no node knows them).
 */
export async function collectRecords(pool: WorkerPool, encodedKey: string): Promise<HttpReply> {
  const key = parseKeyInPath(encodedKey);
  const path = `/debug/dump?key=${encodeURIComponent(key)}`;
  const { bodies, unanswered } = await askNodes<Dump>(pool, pool.workers, path);
  const guide = pool.workers.find(({ nodeId = 0 }) => bodies.has(nodeId));
  const partition = guide && (await getFromNode(pool, guide, `/partition/${encodedKey}`));
  return jsonReply({
    replica_node_ids: partition?.status === 200 ? JSON.parse(partition.body).replica_node_ids : [],
    records: [...bodies].flatMap(([nodeId, { data, versions }]) => {
      // A node without a version of the key has no record of it, not even a tombstone.
      if (!Object.hasOwn(versions, key)) return [];
      const json = Object.hasOwn(data, key) ? stringifyDeep(data[key]) : undefined;
      const value = json?.slice(0, MAX_VALUE_CHARACTERS);
      return { node_id: nodeId, version: versions[key], value, length: json?.length };
    }),
    unanswered_node_ids: unanswered,
  });
}

/** Handles `GET /cluster/keys`, and the same for one node: a page of keys, each with the nodes that hold its newest value. */
export async function collectKeys(
  pool: WorkerPool,
  workers: readonly Worker[],
  query: string,
): Promise<HttpReply> {
  const { limit, prefix, cursorKey } = new QueryParameters(query, ['prefix', 'cursor', 'limit']);
  const cursor = cursorKey === undefined ? '' : `&cursor=${Buffer.from(cursorKey).toString('base64url')}`;
  const path = `/debug/keys?limit=${limit}&prefix=${encodeURIComponent(prefix)}${cursor}`;
  const { bodies, unanswered } = await askNodes<ScannedKeys>(pool, workers, path);
  const { keys, next } = mergeScans(bodies, limit);
  return {
    body: `{"keys":${JSON.stringify(keys)},"unanswered_node_ids":[${unanswered}]${formatCursor(next)}}`,
  };
}

export function mergeScans(scans: ReadonlyMap<number, ScannedKeys>, limit: number) {
  const newestByKey = new Map<Key, ListedKey & { readonly holders: number[] }>();
  for (const [node, { keys }] of scans)
    for (const listed of keys) {
      const newest = newestByKey.get(listed.key);
      const order = newest === undefined ? 1 : compareVersion(listed.version, newest.version);
      if (order > 0) newestByKey.set(listed.key, { ...listed, holders: [node] });
      else if (order === 0) newest?.holders.push(node);
    }
  // Beyond the end of an unfinished scan, its node may have further keys and newer versions.
  const [end] = [...scans.values()]
    .flatMap(({ keys, done }) => (done ? [] : (keys.at(-1)?.key ?? [])))
    .sort(compareText);
  const liveKeys = [...newestByKey.values()]
    .filter(({ key, live }) => live && (end === undefined || key <= end))
    .sort((a, b) => compareText(a.key, b.key));
  const keys = liveKeys.slice(0, limit).map(({ key, holders }) => ({ key, node_ids: holders }));
  return { keys, next: liveKeys.length > limit ? keys.at(-1)?.key : end };
}
