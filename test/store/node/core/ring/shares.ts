import type { NodeId } from '../../../../../src/base/model/ids.ts';
import { tokenPosition } from '../../../../../src/store/node/core/ring/position.ts';

/** An arc of the ring as a share of the whole, with the replicas of all keys in it. */
export interface Arc {
  readonly end: number;
  readonly share: number;
  readonly replicas: readonly number[];
}

/**
 * All arcs of a ring. Shares are computed, not sampled, so they are exact except for rounding of positions to
 * 2^−52.
 */
export function arcsOf(members: readonly number[], tokensPerNode: number, replicas: number): readonly Arc[] {
  const tokens = members.flatMap((owner) =>
    Array.from({ length: tokensPerNode }, (_, nth) => {
      const { high, low } = tokenPosition(owner as NodeId, nth);
      return { owner, at: (high + low / 2 ** 32) / 2 ** 32 };
    }),
  );
  tokens.sort((a, b) => a.at - b.at || a.owner - b.owner);
  return tokens.map(({ at }, first) => {
    const before = first === 0 ? (tokens.at(-1)?.at ?? 0) - 1 : (tokens[first - 1]?.at ?? 0);
    const owners: number[] = [];
    for (let i = first; owners.length < Math.min(replicas, members.length); i += 1) {
      const owner = tokens[i % tokens.length]?.owner ?? 0;
      if (!owners.includes(owner)) owners.push(owner);
    }
    return { end: at, share: at - before, replicas: owners };
  });
}

/**
 * The share of all records that each node holds; with one replica, the share of keys of which it is PRIMARY.
 */
export function loads(arcs: readonly Arc[]): ReadonlyMap<number, number> {
  const held = new Map<number, number>();
  for (const { share, replicas } of arcs)
    for (const node of replicas) held.set(node, (held.get(node) ?? 0) + share);
  return held;
}

/** The load of the fullest node in relation to the mean: 1 is perfect balance. */
export function fullest(held: ReadonlyMap<number, number>): number {
  const all = [...held.values()];
  return (Math.max(...all) * all.length) / all.reduce((sum, load) => sum + load, 0);
}
