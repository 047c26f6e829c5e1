import { hostNumber } from '../../sim/world/node-ids.ts';
import type { NodeRows } from './node-rows.ts';

/** The lifecycle of a node. It is `waiting` before its first start, and `replaced` once its host runs a new node. */
export type NodeState = 'waiting' | 'up' | 'paused' | 'crashed' | 'replaced';

/** What one node's failure detector believes about another node. A member that stays silent becomes suspected. */
export const OPINION = { unknown: 0, member: 1, suspected: 2 } as const;

/** An active network fault. */
export interface ActiveFault {
  readonly id: number;
  /** For a partition: the groups of hosts that cannot reach each other. */
  readonly groups: readonly (readonly number[])[];
}

/** The ring epoch that a node has adopted: a numbered set of owners. */
export interface AdoptedEpoch {
  readonly number: number;
  readonly owners: readonly number[];
  /** The owners after the pending ring change, if there is one. */
  readonly target: readonly number[] | undefined;
}

/**
 * The state of all nodes and links at one point of a run, as the player draws it. Per-node arrays are indexed
 * by the node's row in `NodeRows`.
 */
export interface WorldState {
  /** The number of events that led to this state. */
  readonly eventCount: number;
  /** How many of them are among the playback's `worldEvents`. */
  readonly worldEventCount: number;
  readonly nodeStates: readonly NodeState[];
  /** Each node's clock fault and disk fault, or '' if it has none. */
  readonly clockFaults: readonly string[];
  readonly diskFaults: readonly string[];
  readonly inputDelayTicks: readonly number[];
  readonly epochs: readonly (AdoptedEpoch | undefined)[];
  readonly linkFaults: readonly ActiveFault[];
  /** The packet loss rate, such as `1/10`, during the lossy period of a classic testcase; otherwise ''. */
  readonly lossRate: string;
  /** A square matrix of `OPINION` values in row-major order. Read it with `getOpinion`. */
  readonly opinions: Uint8Array;
}

/** Describes the clock fault, disk fault and slowdown of the node in `row`, as far as it has them. */
export function describeHostFaults(state: WorldState, row: number): readonly string[] {
  const [clock, disk, delayTicks] = [
    state.clockFaults[row],
    state.diskFaults[row],
    state.inputDelayTicks[row],
  ];
  return [
    clock && `clock: ${clock}`,
    disk && `disk: ${disk}`,
    delayTicks ? `slow by ${delayTicks}` : '',
  ].flatMap((text) => text || []);
}

/** Returns what the node in `observerRow` believes about the node in `subjectRow`, as an `OPINION` value. */
export function getOpinion(
  { nodeStates, opinions }: WorldState,
  observerRow: number,
  subjectRow: number,
): number {
  return opinions[observerRow * nodeStates.length + subjectRow] ?? OPINION.unknown;
}

/** Counts the other running nodes, and how many of them know or suspect the node in `row`. */
export function countOpinions(
  state: WorldState,
  row: number,
): { readonly otherCount: number; readonly knowingCount: number; readonly suspectingCount: number } {
  const counts = { otherCount: 0, knowingCount: 0, suspectingCount: 0 };
  for (let observerRow = 0; observerRow < state.nodeStates.length; observerRow += 1) {
    if (observerRow === row || state.nodeStates[observerRow] !== 'up') continue;
    const opinion = getOpinion(state, observerRow, row);
    counts.otherCount += 1;
    if (opinion !== OPINION.unknown) counts.knowingCount += 1;
    if (opinion === OPINION.suspected) counts.suspectingCount += 1;
  }
  return counts;
}

/** Returns one node ID per host, in host order: its most recently started node, or else its first. */
export function listCurrentNodes(
  { nodeStates }: WorldState,
  rows: NodeRows,
  hostCount: number,
): readonly number[] {
  const nodeByHost = new Map<number, number>();
  rows.ids.forEach((id, row) => {
    const host = hostNumber(id, hostCount);
    if (!nodeByHost.has(host) || nodeStates[row] !== 'waiting') nodeByHost.set(host, id);
  });
  return [...nodeByHost].sort(([a], [b]) => a - b).map(([, id]) => id);
}
