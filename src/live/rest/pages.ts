import { formatVersion } from '../../core/version.ts';
import type { Configuration } from '../configuration.ts';
import type { HttpClient } from '../http-client.ts';
import type { LiveNode } from '../live-node.ts';
import type { MemoryLimit } from '../memory-limit.ts';
import type { QueryParameters } from './parameters.ts';
import { parseKeyInPath } from './parameters.ts';
import { Problem } from './problem.ts';
import type { HttpReply } from './reply.ts';
import { json } from './reply.ts';
import { describeRing } from './ring-page.ts';

/**
 * Handles `GET /ring`. During a ring change, only the ring leader knows which owners the change is waiting
 * for, so other nodes forward the leader's response if they can get it.
 */
export async function createRingPage(node: LiveNode, httpClient: HttpClient): Promise<HttpReply> {
  const ring = describeRing(node);
  const { pending } = ring;
  // `chair` is the ring leader, and `waiting_for` is null on every other node.
  const leader = pending?.waiting_for === null && pending.chair !== node.id ? pending.chair : null;
  const leaderAddress = leader === null ? null : node.addressOf(leader);
  const leaderReply = leaderAddress === null ? undefined : await httpClient.get(leaderAddress, '/ring');
  return leaderReply === undefined ? json(ring) : { body: leaderReply };
}

/** Handles `GET /health`, the liveness check. */
export function createHealthPage({ id, failure }: LiveNode): HttpReply {
  return failure === undefined
    ? json({ status: 'alive', node_id: id })
    : json({ status: 'failed', node_id: id, detail: failure }, 503);
}

/** Handles `GET /ready`, the readiness check. A ready node also reports any warnings from `sources`. */
export function createReadyPage(node: LiveNode, sources: readonly Pick<MemoryLimit, 'warning'>[]): HttpReply {
  const { unreadyReason } = node;
  const warning = sources.flatMap((source) => source.warning ?? []).join('; ') || undefined;
  return unreadyReason === undefined
    ? json({ status: 'ready', node_id: node.id, warning })
    : json({ status: 'not_ready', node_id: node.id, detail: unreadyReason, warning }, 503);
}

/** Builds the body of `GET /status`. */
export function describeStatus(node: LiveNode, { cluster }: Configuration): object {
  const { epoch, nodes } = describeNodes(node);
  return {
    node_id: node.id,
    cluster,
    status: node.unreadyReason === undefined ? 'ready' : 'not_ready',
    replica_count: node.replicas ?? null,
    keys: node.runtime?.node?.storageSize.keyCount ?? 0,
    copies: node.runtime?.node?.copyCount ?? 0,
    hints: node.runtime?.node?.storageSize.hintCount ?? 0,
    storage: node.storage,
    epoch,
    members: nodes,
  };
}

/** Builds the body of `GET /nodes`: all members and ring owners, with their addresses and health. */
export function describeNodes(node: LiveNode) {
  const epoch = node.runtime?.node?.epoch;
  const owners = new Set(epoch?.owners.map(({ id }) => id));
  const health = new Map(node.memberHealth.all().map((member) => [member.node, member.health]));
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
 * Builds the body of `GET /debug/dump`: the keys and values stored on this node, without consulting other
 * replicas.
 * @param filter limits the dump to the given keys or to the first `limit` keys. A filtered dump also lists
 * versions, including those of deleted keys.
 */
export function dumpRecords(
  { id, runtime }: LiveNode,
  filter?: Pick<QueryParameters, 'keys' | 'limit'>,
): unknown {
  const limit = filter?.limit ?? Number.POSITIVE_INFINITY;
  const hasKeys = filter !== undefined && filter.keys.length > 0;
  const selectedKeys = hasKeys ? filter.keys.slice(0, limit) : (runtime?.node?.firstKeys(limit) ?? []);
  let characterCount = 0;
  const values = selectedKeys.flatMap((key) => {
    const value = runtime?.node?.getRecord(key)?.value ?? null;
    // Skip deleted keys. Only a filtered dump is limited in size.
    if (value === null || (filter !== undefined && characterCount > MAX_DUMP_CHARACTERS)) return [];
    characterCount += value.length;
    return [[key, JSON.parse(value)] as const];
  });
  const data = Object.fromEntries(values);
  if (filter === undefined) return { node_id: id, data };
  const versions = selectedKeys.flatMap((key) => {
    const version = runtime?.node?.getRecord(key)?.version;
    return version === undefined ? [] : [[key, formatVersion(version)] as const];
  });
  return { node_id: id, data, versions: Object.fromEntries(versions) };
}

/** Handles `GET /partition/{key}`: lists the key's replicas, primary first. */
export function createPartitionPage(node: LiveNode, encodedKey: string): HttpReply {
  const replicas = node.runtime?.node?.getReplicas(parseKeyInPath(encodedKey)) ?? [];
  const [primary] = replicas;
  if (primary === undefined)
    throw new Problem(503, 'No replica available', 'no replica of this key is up: start one');
  return json({
    primary_address: node.addressOf(primary),
    primary_node_id: primary,
    replica_node_ids: replicas,
    replica_addresses: replicas.map((id) => node.addressOf(id)),
  });
}
