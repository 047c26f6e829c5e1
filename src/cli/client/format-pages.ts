/** Formats the JSON of the routes `/status`, `/nodes` and `/ring` as tables for display. */

import { count } from '../../lib/words.ts';
import { formatTable } from '../../report/terminal/table.ts';

/** For each route, the function that formats its body. */
export const PAGE_FORMATS = { status: formatStatus, nodes: formatNodes, ring: formatRing };

export interface NodesPage {
  readonly epoch: { readonly number: number; readonly pending: boolean } | null;
  readonly nodes: readonly {
    readonly node_id: number;
    readonly address: string | null;
    readonly status: string;
    readonly owner: boolean;
  }[];
}

/** Formats the body of `/nodes`. Returns no lines for another body. */
function formatNodes(body: unknown): readonly string[] {
  if (typeof body !== 'object' || body === null || !('nodes' in body)) return [];
  const { epoch, nodes } = body as NodesPage;
  const head = ['node', 'address', 'health', 'owner'];
  const rows = nodes.map(({ node_id, address, status, owner }) => [
    String(node_id),
    address ?? '–',
    status,
    owner ? 'yes' : 'no',
  ]);
  const table = [head, ...rows].map((cells) => cells.map((text) => ({ text })));
  return [
    `epoch ${epoch?.number ?? '–'}${epoch?.pending === true ? ', a change is pending' : ''}`,
    ...formatTable(table).map((line) => `  ${line}`),
  ];
}

/** The status of a node. */
interface NodeStatus {
  readonly node_id: number;
  readonly cluster: string;
  readonly status: string;
  readonly keys: number;
  readonly copies: number;
  readonly hints: number;
  readonly storage: string;
  readonly epoch: NodesPage['epoch'];
  readonly members: NodesPage['nodes'];
}

/** The status of a controller and its processes. */
interface ClusterStatus {
  readonly status: string;
  readonly replica_count: number;
  readonly nodes: readonly {
    readonly node_id: number | null;
    readonly address: string;
    readonly status: string;
    readonly starts: number;
    readonly pid: number | null;
  }[];
}

/** Formats the body of `/status`, of a node or a controller. Returns no lines for another body. */
function formatStatus(body: unknown): readonly string[] {
  if (typeof body !== 'object' || body === null) return [];
  if ('members' in body) return formatNodeStatus(body as NodeStatus);
  return 'nodes' in body ? formatClusterStatus(body as ClusterStatus) : [];
}

function formatNodeStatus(node: NodeStatus): readonly string[] {
  const { keys, copies, hints, storage, epoch, members } = node;
  return [
    `node ${node.node_id} of ${node.cluster}: ${withSpaces(node.status)}, storage ${storage}`,
    `${count(keys, 'key')}, ${count(copies, 'cached copy', 'cached copies')}, ${count(hints, 'hint')}`,
    ...formatNodes({ epoch, nodes: members }),
  ];
}

function formatClusterStatus({ status, replica_count: copies, nodes }: ClusterStatus): readonly string[] {
  const head = ['node', 'address', 'process', 'starts', 'pid'];
  const rows = nodes.map((node) => [node.node_id, node.address, node.status, node.starts, node.pid]);
  const table = [head, ...rows].map((cells) => cells.map((cell) => ({ text: String(cell ?? '–') })));
  return [
    `${withSpaces(status)}, ${formatReplicas(nodes.length, copies)}`,
    ...formatTable(table).map((line) => `  ${line}`),
  ];
}

/** A key cannot have more copies than there are nodes. */
function formatReplicas(nodes: number, replicationFactor: number): string {
  const copies = `${count(Math.min(nodes, replicationFactor), 'copy', 'copies')} of each key`;
  return nodes < replicationFactor ? `${copies} (${replicationFactor} with more nodes)` : copies;
}

/** `not_ready` as `not ready`. */
function withSpaces(status: string): string {
  return status.replaceAll('_', ' ');
}

interface RingPage {
  readonly epoch: number | null;
  readonly pending: {
    readonly joining: readonly number[];
    readonly leaving: readonly number[];
    readonly halted: boolean;
    readonly waiting_for: readonly number[] | null;
  } | null;
  readonly members: readonly {
    readonly node_id: number;
    readonly address: string | null;
    readonly state: string;
    readonly share: number;
  }[];
}

/** Formats the body of `/ring`. Returns no lines for another body. */
export function formatRing(body: unknown): readonly string[] {
  if (typeof body !== 'object' || body === null || !('members' in body)) return [];
  const { epoch, pending, members } = body as RingPage;
  const head = ['node', 'address', 'state', 'share'].map((text) => ({ text, right: text === 'share' }));
  const rows = members.map(({ node_id, address, state, share }) => [
    { text: String(node_id) },
    { text: address ?? '–' },
    { text: state },
    { text: `${(share * 100).toFixed(1)} %`, right: true },
  ]);
  return [
    `epoch ${epoch ?? '–'}${pending === null ? '' : `, ${formatChange(pending)}`}`,
    ...formatTable([head, ...rows]).map((line) => `  ${line}`),
  ];
}

function formatChange({
  joining,
  leaving,
  halted,
  waiting_for: handingOver,
}: NonNullable<RingPage['pending']>): string {
  const parts = [
    ...(joining.length === 0 ? [] : [`joining: ${joining.join(' ')}`]),
    ...(leaving.length === 0 ? [] : [`leaving: ${leaving.join(' ')}`]),
    ...(halted ? ['halted'] : []),
    ...(handingOver === null
      ? []
      : [`to hand over: ${handingOver.length === 0 ? 'nobody' : handingOver.join(' ')}`]),
  ];
  return parts.join(', ');
}
