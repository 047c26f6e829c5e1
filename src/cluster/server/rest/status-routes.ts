/** The routes that report a node's state. `handle…` returns a whole reply, the others only a JSON body. */

import { setImmediate as nextTurn } from 'node:timers/promises';
import { isReserved } from '../../../base/model/reserved-keys.ts';
import { formatVersion } from '../../../base/model/version.ts';
import type { RangeCount } from '../../../store/node/listing/key-census.ts';
import type { Node } from '../../../store/node/node.ts';
import type { Configuration } from '../configuration.ts';
import type { HttpClient } from '../http-client.ts';
import type { LiveNode } from '../live-node.ts';
import type { Warnings } from '../readiness.ts';
import { describeRing } from './describe-ring.ts';
import { parseKeyInPath, type QueryParameters } from './parameters.ts';
import { Problem } from './problem.ts';
import { type HttpReply, jsonReply } from './reply.ts';

/**
 * Handles `GET /ring`. During a ring change, only the ring leader knows which owners the change is waiting
 * for, so other nodes forward the leader's response if they can get it.
 */
export async function handleRing(node: LiveNode, httpClient: HttpClient): Promise<HttpReply> {
  const ring = describeRing(node);
  const { chair: leaderId = null, waiting_for: awaitedIds } = ring.pending ?? {};
  const mustAskLeader = awaitedIds === null && leaderId !== null && leaderId !== node.id;
  const leaderAddress = mustAskLeader ? node.addressOf(leaderId) : null;
  const leaderReply = leaderAddress === null ? undefined : await httpClient.get(leaderAddress, '/ring');
  return leaderReply === undefined ? jsonReply(ring) : { body: leaderReply };
}

/** Handles `GET /health`, the liveness check. */
export function handleHealth({ id, failure, folder }: LiveNode): HttpReply {
  return failure === undefined
    ? jsonReply({ status: 'alive', node_id: id, cluster_id: folder.facts.clusterId ?? null })
    : jsonReply({ status: 'failed', node_id: id, detail: failure }, 503);
}

/** Handles `GET /ready`, the readiness check. The reply also has any warnings. */
export function handleReady(node: LiveNode, warnings: Warnings): HttpReply {
  const { unreadyReason } = node;
  const warning =
    Object.values(warnings)
      .flatMap((text) => text ?? [])
      .join('; ') || undefined;
  return unreadyReason === undefined
    ? jsonReply({ status: 'ready', node_id: node.id, warning })
    : jsonReply({ status: 'not_ready', node_id: node.id, detail: unreadyReason, warning }, 503);
}

/** Builds the body of `GET /status`. */
export function describeStatus(node: LiveNode, { cluster }: Configuration): object {
  const { epoch, nodes } = describeNodes(node);
  const { unreadyReason, core } = node;
  const use = core?.capacityUse;
  return {
    node_id: node.id,
    cluster,
    status: unreadyReason === undefined ? 'ready' : 'not_ready',
    detail: unreadyReason,
    recovering: getRecoveredCore(node) === undefined,
    replica_count: node.replicationFactor ?? null,
    keys: core?.storageSize.keyCount ?? 0,
    // Cached records of keys that other nodes store.
    copies: core?.countUsableCopies(node.now) ?? 0,
    cache: core?.cacheCounts,
    capacity: use && {
      entries: use.entries,
      max_entries: use.maxEntries || null,
      bytes: use.bytes,
      max_bytes: use.maxBytes || null,
      evictions: node.noteCounts['record-evicted'] ?? 0,
    },
    hints: core?.storageSize.hintCount ?? 0,
    storage: node.storage,
    epoch,
    members: nodes,
  };
}

/** Returns undefined while the node cannot tell which records it has: after a restart, or with a damaged disk. */
function getRecoveredCore({ runtime }: LiveNode): Node | undefined {
  return runtime?.gatedNode.hasLostEntries ? undefined : runtime?.core;
}

/** Throws a 503 `Problem` if the node has not loaded its records, since an empty reply would look like a loss. */
export function requireCore({ core, unreadyReason }: LiveNode): Node {
  if (core === undefined) throw new Problem(503, 'Not ready', unreadyReason ?? 'retry');
  return core;
}

/** The first count of a ring takes steps of this many keys, between which the node serves its clients. */
const KEYS_PER_STEP = 10_000;
/** After this long the status is sent without counts. The next request continues to count. */
const MAX_COUNTING_MS = 700;

/** Builds the field `ranges` of `GET /status`. */
export async function countKeysByRange(node: LiveNode): Promise<readonly RangeCount[] | undefined> {
  const deadline = performance.now() + MAX_COUNTING_MS;
  for (;;) {
    const core = getRecoveredCore(node);
    const ranges = core?.countKeysByRange(node.now, KEYS_PER_STEP);
    if (ranges !== undefined || core?.epoch === undefined || performance.now() > deadline) return ranges;
    await nextTurn();
  }
}

/** Builds the body of `GET /nodes`: all members and ring owners, with their addresses and health. */
export function describeNodes(node: LiveNode) {
  const epoch = node.runtime?.epoch;
  const owners = new Set(epoch?.owners.map(({ id }) => id));
  const health = node.memberHealth.byNode;
  const ids = [...new Set([...health.keys(), ...owners])].sort((a, b) => a - b);
  return {
    // The current epoch; `pending` while the ring is changing.
    epoch: epoch === undefined ? null : { number: epoch.number, pending: epoch.target !== undefined },
    nodes: ids.map((id) => ({
      node_id: id,
      address: node.addressOf(id),
      // An owner that the failure detector has dropped keeps its part of the ring, and may still come back.
      status: health.get(id) ?? 'down',
      owner: owners.has(id),
    })),
  };
}

/** A filtered dump stops adding values once they total this many characters. */
const MAX_DUMP_CHARACTERS = 1_000_000;

/**
 * Yields the body of `GET /debug/dump` piece by piece: the keys and values stored on this node, without consulting
 * other replicas.
 * @param filter limits the dump to the given keys or to the first `limit` keys. A filtered dump also lists
 * versions, including those of deleted keys.
 */
export function* dumpRecords(
  core: Node,
  filter?: Pick<QueryParameters, 'keys' | 'limit'>,
): Generator<string> {
  const limit = filter?.limit ?? Number.POSITIVE_INFINITY;
  const hasKeys = filter !== undefined && filter.keys.length > 0;
  const selectedKeys = hasKeys
    ? [...new Set(filter.keys)].slice(0, limit)
    : core.firstKeys(limit).filter((key) => !isReserved(key));
  const versions: [key: string, version: string][] = [];
  let characterCount = 0;
  yield `{"node_id":${core.id},"data":{`;
  for (const key of selectedKeys) {
    const { value = null, version } = core.getRecord(key) ?? {};
    if (filter !== undefined && version !== undefined) versions.push([key, formatVersion(version)]);
    // Skip deleted keys. Only a filtered dump is limited in size.
    if (value === null || (filter !== undefined && characterCount > MAX_DUMP_CHARACTERS)) continue;
    yield `${characterCount > 0 ? ',' : ''}${JSON.stringify(key)}:${value}`;
    characterCount += value.length;
  }
  yield filter === undefined ? '}}' : `},"versions":${JSON.stringify(Object.fromEntries(versions))}}`;
}

/** Handles `GET /partition/{key}`: lists the key's replicas, primary first. */
export function handlePartition(node: LiveNode, encodedKey: string): HttpReply {
  const replicas = node.core?.getReplicas(parseKeyInPath(encodedKey)) ?? [];
  const [primary] = replicas;
  if (primary === undefined)
    throw new Problem(503, 'No replica available', 'no replica of this key is up: start one');
  return jsonReply({
    primary_address: node.addressOf(primary),
    primary_node_id: primary,
    replica_node_ids: replicas,
    replica_addresses: replicas.map((id) => node.addressOf(id)),
  });
}
