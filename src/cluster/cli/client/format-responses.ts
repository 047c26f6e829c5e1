/** Formats the JSON responses of `/status`, `/nodes` and `/ring` as tables for the terminal. */

import { formatCount } from '../../../base/lib/words.ts';
import { formatTable } from '../../../runner/report/terminal/table.ts';

/** The formatter for each route. Each returns no lines if the body has an unexpected shape. */
export const RESPONSE_FORMATS = { status: formatStatus, nodes: formatNodes, ring: formatRing };

/** The body of `/nodes`. An epoch is one numbered version of the ring's set of owners. */
interface NodesResponse {
  readonly epoch: { readonly number: number; readonly pending: boolean } | null;
  readonly nodes: readonly {
    readonly node_id: number;
    readonly address: string | null;
    readonly status: string;
    readonly owner: boolean;
  }[];
}

function formatNodes(body: unknown): readonly string[] {
  if (!hasField(body, 'nodes')) return [];
  const { epoch, nodes } = body as NodesResponse;
  const header = ['node', 'address', 'health', 'owner'];
  const rows = nodes.map((node) => [node.node_id, node.address, node.status, node.owner ? 'yes' : 'no']);
  return [
    `epoch ${epoch?.number ?? '–'}${epoch?.pending === true ? ', a change is pending' : ''}`,
    ...formatIndentedTable([header, ...rows]),
  ];
}

/** The body of `/status` on a node. */
interface NodeStatusResponse {
  readonly node_id: number;
  readonly cluster: string;
  readonly status: string;
  readonly keys: number;
  /** The number of values in the node's read cache. */
  readonly copies: number;
  readonly hints: number;
  readonly storage: string;
  readonly epoch: NodesResponse['epoch'];
  readonly members: NodesResponse['nodes'];
}

/** The body of `/status` on the controller, the process that supervises the nodes of `cluster`. */
interface ControllerStatusResponse {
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
  if (hasField(body, 'members')) return formatNodeStatus(body as NodeStatusResponse);
  return hasField(body, 'nodes') ? formatControllerStatus(body as ControllerStatusResponse) : [];
}

function formatNodeStatus(node: NodeStatusResponse): readonly string[] {
  const { keys: keyCount, copies: cachedCount, hints: hintCount, storage, epoch, members } = node;
  return [
    `node ${node.node_id} of ${node.cluster}: ${withSpaces(node.status)}, storage ${storage}`,
    `${formatCount(keyCount, 'key')}, ${formatCount(cachedCount, 'cached copy', 'cached copies')}, ${formatCount(hintCount, 'hint')}`,
    ...formatNodes({ epoch, nodes: members }),
  ];
}

function formatControllerStatus({
  status,
  replica_count,
  nodes,
}: ControllerStatusResponse): readonly string[] {
  const header = ['node', 'address', 'process', 'starts', 'pid'];
  const rows = nodes.map((node) => [node.node_id, node.address, node.status, node.starts, node.pid]);
  return [
    `${withSpaces(status)}, ${formatReplicas(nodes.length, replica_count)}`,
    ...formatIndentedTable([header, ...rows]),
  ];
}

/** Formats the effective replication factor, which is capped by the number of nodes. */
function formatReplicas(nodeCount: number, replicationFactor: number): string {
  const copies = `${formatCount(Math.min(nodeCount, replicationFactor), 'copy', 'copies')} of each key`;
  return nodeCount < replicationFactor ? `${copies} (${replicationFactor} with more nodes)` : copies;
}

/** Turns `not_ready` into `not ready`. */
function withSpaces(status: string): string {
  return status.replaceAll('_', ' ');
}

/** The body of `/ring`. `pending` is the ring change in progress, if any. */
export interface RingResponse {
  readonly epoch: number | null;
  readonly pending: {
    readonly joining: readonly number[];
    readonly leaving: readonly number[];
    /** Whether the change is paused. */
    readonly halted: boolean;
    /** The owners that have not handed over their keys yet. Null unless the ring leader is answering. */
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
  if (!hasField(body, 'members')) return [];
  const { epoch, pending, members } = body as RingResponse;
  const header = ['node', 'address', 'state', 'share'];
  const rows = members.map(({ node_id, address, state, share }) => [
    node_id,
    address,
    state,
    formatPercent(share),
  ]);
  return [
    `epoch ${epoch ?? '–'}${pending === null ? '' : `, ${formatPendingChange(pending)}`}`,
    ...formatIndentedTable([header, ...rows], header.indexOf('share')),
  ];
}

function formatPendingChange(change: NonNullable<RingResponse['pending']>): string {
  const { joining, leaving, halted, waiting_for: awaitedOwners } = change;
  const parts: string[] = [];
  if (joining.length > 0) parts.push(`joining: ${joining.join(' ')}`);
  if (leaving.length > 0) parts.push(`leaving: ${leaving.join(' ')}`);
  if (halted) parts.push('halted');
  if (awaitedOwners !== null) parts.push(`waiting for keys from: ${awaitedOwners.join(' ') || 'nobody'}`);
  return parts.join(', ');
}

export function formatPercent(share: number): string {
  return `${(share * 100).toFixed(1)} %`;
}

/** Formats a table with two leading spaces, and a dash for each missing value. */
export function formatIndentedTable(rows: readonly (readonly unknown[])[], rightColumn = -1): string[] {
  const cells = rows.map((row) =>
    row.map((value, column) => ({ text: String(value ?? '–'), right: column === rightColumn })),
  );
  return formatTable(cells).map((line) => `  ${line}`);
}

export function hasField<Name extends string>(body: unknown, name: Name): body is Record<Name, unknown> {
  return typeof body === 'object' && body !== null && name in body;
}
