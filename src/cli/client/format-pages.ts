/** Formats the JSON responses of `/status`, `/nodes` and `/ring` ("pages") as tables for the terminal. */

import { count } from '../../lib/words.ts';
import { formatTable } from '../../report/terminal/table.ts';

/** The formatter for each route. Each returns no lines if the body has an unexpected shape. */
export const PAGE_FORMATS = { status: formatStatus, nodes: formatNodes, ring: formatRing };

/** The body of `/nodes`. An epoch is one numbered version of the ring's set of owners. */
export interface NodesPage {
  readonly epoch: { readonly number: number; readonly pending: boolean } | null;
  readonly nodes: readonly {
    readonly node_id: number;
    readonly address: string | null;
    readonly status: string;
    readonly owner: boolean;
  }[];
}

function formatNodes(body: unknown): readonly string[] {
  if (typeof body !== 'object' || body === null || !('nodes' in body)) return [];
  const { epoch, nodes } = body as NodesPage;
  const header = ['node', 'address', 'health', 'owner'];
  const rows = nodes.map(({ node_id, address, status, owner }) => [
    String(node_id),
    address ?? '–',
    status,
    owner ? 'yes' : 'no',
  ]);
  const table = [header, ...rows].map((cells) => cells.map((text) => ({ text })));
  return [
    `epoch ${epoch?.number ?? '–'}${epoch?.pending === true ? ', a change is pending' : ''}`,
    ...formatTable(table).map((line) => `  ${line}`),
  ];
}

/** The body of `/status` on a node. */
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

/** The body of `/status` on the controller, the process that supervises the nodes of `cluster`. */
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

function formatStatus(body: unknown): readonly string[] {
  if (typeof body !== 'object' || body === null) return [];
  if ('members' in body) return formatNodeStatus(body as NodeStatus);
  return 'nodes' in body ? formatClusterStatus(body as ClusterStatus) : [];
}

function formatNodeStatus(node: NodeStatus): readonly string[] {
  const { keys: keyCount, copies: cachedCount, hints: hintCount, storage, epoch, members } = node;
  return [
    `node ${node.node_id} of ${node.cluster}: ${withSpaces(node.status)}, storage ${storage}`,
    `${count(keyCount, 'key')}, ${count(cachedCount, 'cached copy', 'cached copies')}, ${count(hintCount, 'hint')}`,
    ...formatNodes({ epoch, nodes: members }),
  ];
}

function formatClusterStatus({
  status,
  replica_count: replicationFactor,
  nodes,
}: ClusterStatus): readonly string[] {
  const header = ['node', 'address', 'process', 'starts', 'pid'];
  const rows = nodes.map((node) => [node.node_id, node.address, node.status, node.starts, node.pid]);
  const table = [header, ...rows].map((cells) => cells.map((cell) => ({ text: String(cell ?? '–') })));
  return [
    `${withSpaces(status)}, ${formatReplicas(nodes.length, replicationFactor)}`,
    ...formatTable(table).map((line) => `  ${line}`),
  ];
}

/** Formats the effective replication factor, which is capped by the number of nodes. */
function formatReplicas(nodeCount: number, replicationFactor: number): string {
  const copies = `${count(Math.min(nodeCount, replicationFactor), 'copy', 'copies')} of each key`;
  return nodeCount < replicationFactor ? `${copies} (${replicationFactor} with more nodes)` : copies;
}

/** Turns `not_ready` into `not ready`. */
function withSpaces(status: string): string {
  return status.replaceAll('_', ' ');
}

/** The body of `/ring`. `pending` is the ring change in progress, if any. */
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

/** Formats the body of `/ring`: a line with the epoch, then a table. Returns no lines for any other body. */
export function formatRing(body: unknown): readonly string[] {
  if (typeof body !== 'object' || body === null || !('members' in body)) return [];
  const { epoch, pending, members } = body as RingPage;
  const header = ['node', 'address', 'state', 'share'].map((text) => ({ text, right: text === 'share' }));
  const rows = members.map(({ node_id, address, state, share }) => [
    { text: String(node_id) },
    { text: address ?? '–' },
    { text: state },
    { text: `${(share * 100).toFixed(1)} %`, right: true },
  ]);
  return [
    `epoch ${epoch ?? '–'}${pending === null ? '' : `, ${formatPendingChange(pending)}`}`,
    ...formatTable([header, ...rows]).map((line) => `  ${line}`),
  ];
}

function formatPendingChange({
  joining,
  leaving,
  halted,
  waiting_for: handingOver,
}: NonNullable<RingPage['pending']>): string {
  const parts: string[] = [];
  if (joining.length > 0) parts.push(`joining: ${joining.join(' ')}`);
  if (leaving.length > 0) parts.push(`leaving: ${leaving.join(' ')}`);
  if (halted) parts.push('halted');
  if (handingOver !== null) parts.push(`to hand over: ${handingOver.join(' ') || 'nobody'}`);
  return parts.join(', ');
}
