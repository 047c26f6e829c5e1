import { formatVersion } from '../../core/version.ts';
import type { Configuration } from '../configuration.ts';
import type { HttpClient } from '../http-client.ts';
import type { LiveNode } from '../live-node.ts';
import type { MemoryLimit } from '../memory-limit.ts';
import type { Parameters } from './parameters.ts';
import { parseKeyInPath } from './parameters.ts';
import { Problem } from './problem.ts';
import type { HttpReply } from './reply.ts';
import { json } from './reply.ts';
import { describeRing } from './ring-page.ts';

/** Describes the ring. Only the ring leader knows which owners a change is waiting for, so its reply is passed on. */
export async function createRingPage(node: LiveNode, httpClient: HttpClient): Promise<HttpReply> {
  const ring = describeRing(node);
  const { pending } = ring;
  const leader = pending?.waiting_for === null && pending.chair !== node.id ? pending.chair : null;
  const leaderAddress = leader === null ? null : node.addressOf(leader);
  const leaderReply = leaderAddress === null ? undefined : await httpClient.get(leaderAddress, '/ring');
  return leaderReply === undefined ? json(ring) : { body: leaderReply };
}

export function createHealthPage({ id, failure }: LiveNode): HttpReply {
  return failure === undefined
    ? json({ status: 'alive', node_id: id })
    : json({ status: 'failed', node_id: id, detail: failure }, 503);
}

/** @param sources of warnings: the node works, but needs attention */
export function createReadyPage(node: LiveNode, sources: readonly Pick<MemoryLimit, 'warning'>[]): HttpReply {
  const { unreadyReason } = node;
  const warning = sources.flatMap((source) => source.warning ?? []).join('; ') || undefined;
  return unreadyReason === undefined
    ? json({ status: 'ready', node_id: node.id, warning })
    : json({ status: 'not_ready', node_id: node.id, detail: unreadyReason }, 503);
}

export function describeStatus(node: LiveNode, { cluster }: Configuration): object {
  const { epoch, nodes } = describeNodes(node);
  return {
    node_id: node.id,
    cluster,
    status: node.unreadyReason === undefined ? 'ready' : 'not_ready',
    replica_count: node.replicas ?? null,
    keys: node.runtime?.node?.storageSize.keyCount ?? 0,
    copies: node.runtime?.node?.copyCount ?? 0,
    hints: node.runtime?.node?.storageSize.hints ?? 0,
    storage: node.storage,
    epoch,
    members: nodes,
  };
}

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
      // An owner that was removed from the members after a long silence may still come back.
      status: health.get(id) ?? 'down',
      owner: owners.has(id),
    })),
  };
}

/** Size of the reply after which no more values are added. Unit: characters of JSON. */
const MAX_DUMP_CHARACTERS = 1_000_000;

/**
 * Lists the keys of this replica, with their values as read at level `one`.
 * @param part only these keys, or the first few; then with the versions of all keys, including deleted ones
 */
export function dumpRecords({ id, runtime }: LiveNode, part?: Pick<Parameters, 'keys' | 'limit'>): unknown {
  const limit = part?.limit ?? Number.POSITIVE_INFINITY;
  const hasKeys = part !== undefined && part.keys.length > 0;
  const selectedKeys = hasKeys ? part.keys.slice(0, limit) : (runtime?.node?.firstKeys(limit) ?? []);
  let characters = 0;
  const values = selectedKeys.flatMap((key) => {
    const value = runtime?.node?.getRecord(key)?.value ?? null;
    if (value === null || (part !== undefined && characters > MAX_DUMP_CHARACTERS)) return [];
    characters += value.length;
    return [[key, JSON.parse(value)] as const];
  });
  const data = Object.fromEntries(values);
  if (part === undefined) return { node_id: id, data };
  const versions = selectedKeys.flatMap((key) => {
    const version = runtime?.node?.getRecord(key)?.version;
    return version === undefined ? [] : [[key, formatVersion(version)] as const];
  });
  return { node_id: id, data, versions: Object.fromEntries(versions) };
}

export function createPartitionPage(node: LiveNode, path: string): HttpReply {
  const replicas = node.runtime?.node?.getReplicas(parseKeyInPath(path)) ?? [];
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
