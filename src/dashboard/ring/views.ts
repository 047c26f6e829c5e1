import type { RingMembers } from '../../core/ring/ring-members.ts';
import type { RingPlan } from '../../explore/recorded/playback.ts';
import { hostNumber } from '../../sim/identity.ts';
import type { NodeRows } from '../world/node-rows.ts';
import type { WorldState } from '../world/world-state.ts';

/** The ring as a node sees it. */
export interface RingView {
  /** The owners, ascending. */
  readonly members: readonly number[];
  /** The owners after the pending change, if there is one. */
  readonly target: readonly number[] | undefined;
  /** undefined if the nodes do not agree on epochs. */
  readonly epoch: number | undefined;
  /** A key that is the same for identical views. */
  readonly fingerprint: string;
}

/** The view of a node: by the epoch in effect there, or, without agreed epochs, by which members it knows. */
export function getRingView(
  state: WorldState,
  rows: NodeRows,
  { isAgreed }: RingPlan,
  row: number,
): RingView {
  if (isAgreed) {
    const epoch = state.epochs[row];
    const members = [...(epoch?.owners ?? [])].sort((a, b) => a - b);
    const { number, target } = epoch ?? { number: undefined, target: undefined };
    return {
      members,
      target,
      epoch: number,
      fingerprint: `${number ?? '-'}${target === undefined ? '' : `>${target}`}`,
    };
  }
  const members = rows.ids.filter((_, about) => state.opinions[row * rows.count + about] !== 0);
  return { members, target: undefined, epoch: undefined, fingerprint: `${members}` };
}

/** The views of all nodes. */
export interface RingViews {
  /** By row; undefined for nodes that are not up. */
  readonly seen: readonly (RingView | undefined)[];
  /** The most frequent view of the nodes that are up. */
  readonly usual: RingView | undefined;
  /** The rows of the nodes that are up and have another view. */
  readonly stale: ReadonlySet<number>;
}

/** Compares how the nodes see the ring. */
export function compareRingViews(state: WorldState, rows: NodeRows, plan: RingPlan): RingViews {
  const seen = rows.ids.map((_, row) =>
    state.lives[row] === 'up' ? getRingView(state, rows, plan, row) : undefined,
  );
  const votes = new Map<string, number>();
  for (const view of seen)
    if (view !== undefined) votes.set(view.fingerprint, (votes.get(view.fingerprint) ?? 0) + 1);
  const max = Math.max(0, ...votes.values());
  const usual = seen.find((view) => view !== undefined && votes.get(view.fingerprint) === max);
  const stale = new Set(
    seen.flatMap((view, row) => (view === undefined || view.fingerprint === usual?.fingerprint ? [] : [row])),
  );
  return { seen, usual, stale };
}

/** Adds the seats of nodes, from which a ring is built. */
export function createRingMembers(ids: readonly number[], { seats }: RingPlan): RingMembers {
  return {
    ids: Int32Array.from(ids),
    seats: Int32Array.from(ids, (id) => seats[hostNumber(id, seats.length) - 1] ?? 0),
  };
}
