import type { RingPlan } from '../../runner/report/recording/playback.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';
import { DEFAULT_SEAT } from '../../store/node/core/membership/seat.ts';
import type { RingMembers } from '../../store/node/core/ring/ring-members.ts';
import type { NodeRows } from '../world/node-rows.ts';
import { getOpinion, OPINION, type WorldState } from '../world/world-state.ts';

/** The hash ring as one node sees it. Nodes can disagree during faults and ring changes. */
export interface RingView {
  /** The IDs of the ring's owners, ascending. */
  readonly members: readonly number[];
  /** The number of this ring configuration; undefined if the cluster does not run consensus on the ring. */
  readonly epoch: number | undefined;
  /** A key that is the same for identical views. */
  readonly fingerprint: string;
}

/**
 * Returns the ring as seen by the node in `row`, its index in `rows` and in the arrays of `state`: the owners
 * in its current epoch if the cluster runs consensus on the ring, and otherwise the members that it knows.
 */
export function getRingView(state: WorldState, rows: NodeRows, plan: RingPlan, row: number): RingView {
  const usesRingConsensus = plan.isAgreed;
  if (usesRingConsensus) {
    const epoch = state.epochs[row];
    const members = [...(epoch?.owners ?? [])].sort((a, b) => a - b);
    // `target` lists the owners after a pending change.
    const targetSuffix = epoch?.target === undefined ? '' : `>${epoch.target}`;
    return { members, epoch: epoch?.number, fingerprint: `${epoch?.number ?? '-'}${targetSuffix}` };
  }
  const members = rows.ids.filter((_, subjectRow) => getOpinion(state, row, subjectRow) !== OPINION.unknown);
  return { members, epoch: undefined, fingerprint: `${members}` };
}

/**
 * Returns the row of the selected node if its view is to be displayed, and otherwise -1. A node that is down has no
 * view, and its last one would never heal.
 */
export function findViewerRow(state: WorldState, rows: NodeRows, selectedNode: number | undefined): number {
  const row = rows.rowOf(selectedNode ?? -1);
  return state.nodeStates[row] === 'up' || state.nodeStates[row] === 'paused' ? row : -1;
}

/** The ring views of all nodes at one point in time. */
export interface RingViews {
  /** The most common view among the running nodes. */
  readonly mostCommon: RingView | undefined;
  /** The rows of the running nodes whose view differs from the most common one. */
  readonly dissentingRows: ReadonlySet<number>;
}

/** Collects the view of every running node and finds the nodes that disagree with the most common view. */
export function compareRingViews(state: WorldState, rows: NodeRows, plan: RingPlan): RingViews {
  const byRow = rows.ids.map((_, row) =>
    state.nodeStates[row] === 'up' ? getRingView(state, rows, plan, row) : undefined,
  );
  const votes = new Map<string, number>();
  for (const view of byRow)
    if (view !== undefined) votes.set(view.fingerprint, (votes.get(view.fingerprint) ?? 0) + 1);
  const maxVotes = Math.max(0, ...votes.values());
  const mostCommon = byRow.find((view) => view !== undefined && votes.get(view.fingerprint) === maxVotes);
  const dissentingRows = new Set(
    byRow.flatMap((view, row) =>
      view === undefined || view.fingerprint === mostCommon?.fingerprint ? [] : [row],
    ),
  );
  return { mostCommon, dissentingRows };
}

/** Pairs node IDs with their seats (zone and weight), which is the input for building a ring. */
export function createRingMembers(ids: readonly number[], { seats }: RingPlan): RingMembers {
  // `seats` has one entry per host, and hosts are numbered from 1.
  const getSeat = (id: number): number => seats[hostNumber(id, seats.length) - 1] ?? DEFAULT_SEAT;
  return { ids: Int32Array.from(ids), seats: Int32Array.from(ids, getSeat) };
}
