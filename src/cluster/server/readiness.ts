import { performance } from 'node:perf_hooks';
import type { NodeId } from '../../base/model/ids.ts';
import type { Node } from '../../store/node/node.ts';
import { DetailedProblem } from './rest/problem.ts';
import type { Runtime } from './runtime/runtime.ts';

/** A node that loses its majority still counts as ready for this long, in case the peers reconnect. */
const RECONNECT_GRACE_MS = 3_000;

/** The problems that do not stop a node from serving, by kind. A kind that does not apply is undefined. */
export type Warnings = Readonly<Record<string, string | undefined>>;

/** The inputs to the readiness check. */
export interface ReadinessState {
  readonly node: NodeId;
  readonly runtime: Runtime | undefined;
  /** Names the unreachable owners, and the command that helps. */
  readonly missingOwners: string | undefined;
  readonly isEpochConfirmed: boolean;
  /** How many nodes a new cluster needs before it serves. */
  readonly expectedNodes: number;
  /** The owners (nodes that hold part of the ring) that this node has no connection to. */
  readonly unreachableOwners: readonly NodeId[];
  /** The running owners that have lost records, and cannot get them back. */
  readonly strandedOwners: readonly NodeId[];
  /** When a peer last disconnected, as `performance.now()`. */
  readonly lastDisconnectAt: number;
  /** A different address that peers advertise for this node's ID, if any. */
  readonly duplicateAddress: string | undefined;
  /** What it takes to found a cluster, if the node scans for one. */
  readonly foundingAdvice?: string | undefined;
  /** Why the latest connection to each peer address failed. */
  readonly lastFailureByAddress: ReadonlyMap<string, string>;
}

/** For `GET /ready`: returns why the node cannot serve, with advice, or undefined if it can. */
export function findUnreadyReason(state: ReadinessState): string | undefined {
  const { node, runtime, expectedNodes, unreachableOwners, lastDisconnectAt, duplicateAddress } = state;
  const failures = [...state.lastFailureByAddress].map(([address, reason]) => `${address}: ${reason}`);
  const failureSuffix = failures.length === 0 ? '' : ` (${failures.join('; ')})`;
  if (runtime === undefined)
    return `it is waiting to join${failureSuffix}${state.foundingAdvice === undefined ? '' : `; ${state.foundingAdvice}`}`;
  if (runtime.isIdTaken) return formatDuplicateNode(node, duplicateAddress);
  const advice = state.missingOwners === undefined ? '' : `; ${state.missingOwners}`;
  // The core node only exists once the other owners have granted this process its node ID.
  if (runtime.core === undefined)
    return `it is waiting for replies of most other owners of the ring${failureSuffix}${advice}`;
  if (runtime.gatedNode.isRecoveringOutdatedDisk) return formatOutdatedDisk(node) + advice;
  if (runtime.gatedNode.hasLostEntries)
    return formatDataLoss(runtime.core.epoch?.owners.length === 1) + advice;
  if (runtime.core.isForming)
    return `it answers no reads and accepts no writes before the cluster has ${expectedNodes} nodes${failureSuffix}: start the others with --join, or give a single node --expect-nodes 1. If the cluster has existed before, start its nodes with their data folders`;
  if (!runtime.core.isOwner && runtime.core.epoch?.number === 1)
    return (
      findWrongClock(runtime.core) ??
      `it is waiting for a part of the ring, which a new cluster divides once the --expect-nodes of its first node have met: start the others with --join${advice}`
    );
  if (!runtime.core.isOwner)
    return (
      findWrongClock(runtime.core) ??
      `it is waiting for a part of the ring, on which the owners must agree${advice}`
    );
  if (runtime.core.awaitsEarlierLeases)
    return 'it is waiting until the cache leases that it granted before its restart have ended';
  if (!state.isEpochConfirmed) return 'it is asking the other nodes whether its ring is the newest';
  const ownerCount = runtime.epoch?.owners.length ?? 0;
  const reachableCount = ownerCount - unreachableOwners.length;
  const hasMajority = reachableCount > ownerCount / 2;
  const hasIntactMajority = reachableCount - state.strandedOwners.length > ownerCount / 2;
  if (hasIntactMajority || performance.now() - lastDisconnectAt < RECONNECT_GRACE_MS)
    return findClockProblem(runtime.core);
  if (hasMajority) return `too few owners of the ring have their records${failureSuffix}${advice}`;
  // The message counts only the other owners, so subtract this node.
  return `it can reach only ${reachableCount - 1} of the ${ownerCount - 1} other owners of the ring${failureSuffix}${advice}`;
}

/** The part of `LiveNode` that `checkServing` reads. */
interface ServingNode {
  readonly id: NodeId;
  readonly core: Node | undefined;
  readonly mesh: { connected(): readonly NodeId[] };
  readonly replicationFactor: number | undefined;
  readonly isServing: boolean;
  readonly unreadyReason: string | undefined;
}

/**
 * Throws a 503 `Problem` if the node has no cluster, or a new cluster lacks nodes. Once those have met, requests wait
 * for the moment that they need to agree.
 */
export function checkServing(node: ServingNode, expectedNodes: number): void {
  if (node.isServing && !lacksNodes(node, expectedNodes)) return;
  const detail = `nothing was changed, since node ${node.id} is not ready: ${node.unreadyReason}`;
  throw new DetailedProblem(503, 'Not ready', detail, { outcome: 'failed' });
}

function lacksNodes({ core, mesh, replicationFactor = 1 }: ServingNode, expectedNodes: number): boolean {
  if (core?.epoch?.number !== 1 && core?.isForming !== true) return false;
  const nodeCount = mesh.connected().length + 1;
  // A node that joins does not know for how many the founder waits.
  return (core.isForming && nodeCount < expectedNodes) || (!core.isOwner && nodeCount < replicationFactor);
}

/** Returns why the node's clock keeps it from serving, if it does. */
export function findClockProblem(core: Node): string | undefined {
  if (core.wallClock.status === 'comparing') return 'it is comparing its clock with those of the other nodes';
  return findWrongClock(core);
}

function findWrongClock(core: Node): string | undefined {
  if (core.wallClock.status !== 'wrong') return undefined;
  return `${formatSkews(core)}: set the system clocks, and the node serves again once most owners agree`;
}

export function formatSkews(core: Node): string {
  const skews = core.clockSkews.map(
    ({ node, skew }) =>
      `${Math.round(Math.abs(skew) / 1_000)} s ${skew > 0 ? 'ahead of' : 'behind'} node ${node}`,
  );
  return `its clock is ${skews.join(' and ')}`;
}

/** The message for a node whose disk is older than its peers expect, as after restoring an old copy. */
export function formatOutdatedDisk(node: NodeId): string {
  return `its data is older than other nodes remember of node ${node}: it serves again once they have sent it the missing records`;
}

function formatDataLoss(isOnlyOwner: boolean): string {
  return isOnlyOwner
    ? 'part of its data is unreadable, and there is no other node to get it from: save the rest with `orrery snapshot FILE --data FOLDER`, and restore it into an empty folder'
    : 'part of its data is unreadable: it serves again once the other owners have sent it';
}

/** Formats the message for a process whose node ID is already in use by another process. */
export function formatDuplicateNode(node: NodeId, duplicateAddress: string | undefined): string {
  const where = duplicateAddress === undefined ? '' : ` at ${duplicateAddress}`;
  return (
    `another process is node ${node}${where}: this one uses a copy of its data folder, or was started with its number. ` +
    'Stop this process, and start it with an empty folder and without --node'
  );
}
