import { hostNumber } from '../../sim/identity.ts';
import type { NodeRows } from './node-rows.ts';

/** The states of a node. A `replaced` one was followed by a node of another identity on the same host. */
export const LIVES = ['waiting', 'up', 'paused', 'crashed', 'replaced'] as const;

export type Life = (typeof LIVES)[number];

/** What one node thinks of another. A member that has been silent for too long is suspected. */
const OPINIONS = ['unknown', 'member', 'suspected'] as const;

/** A fault of links that is in force. */
export interface FaultInForce {
  readonly number: number;
  readonly name: string;
  readonly since: number;
  /** For a partition: the groups of hosts that cannot reach each other. */
  readonly groups: readonly (readonly number[])[];
}

/** The epoch of the ring that is in effect at a node. */
export interface EpochSeen {
  readonly number: number;
  readonly owners: readonly number[];
  readonly target: readonly number[] | undefined;
}

/** The state of all hosts and links at a moment. Lists have an entry for each node, by its row in `NodeRows`. */
export interface WorldState {
  /** How many events have happened. */
  readonly at: number;
  readonly lives: readonly Life[];
  readonly clocks: readonly string[];
  readonly disks: readonly string[];
  /** The delay of every input. Unit: ticks. */
  readonly slowBy: readonly number[];
  readonly epochs: readonly (EpochSeen | undefined)[];
  readonly faults: readonly FaultInForce[];
  /** The share of lost packets, in the lossy period of classic testcases; '' at other times. */
  readonly loss: string;
  /** Indices into OPINIONS, by the row of the observer, then by that of the observed node. */
  readonly opinions: Uint8Array;
}

const UNKNOWN = OPINIONS.indexOf('unknown');
const SUSPECTED = OPINIONS.indexOf('suspected');

/** Counts the other nodes that are up, and those of them that know a node, and that suspect it. */
export function countOpinions(
  { lives, opinions }: WorldState,
  row: number,
): { readonly others: number; readonly knowing: number; readonly suspecting: number } {
  const counts = { others: 0, knowing: 0, suspecting: 0 };
  for (let other = 0; other < lives.length; other += 1) {
    if (other === row || lives[other] !== 'up') continue;
    const opinion = opinions[other * lives.length + row];
    counts.others += 1;
    if (opinion !== UNKNOWN) counts.knowing += 1;
    if (opinion === SUSPECTED) counts.suspecting += 1;
  }
  return counts;
}

/** The node that runs on each host now, or that will run there first, in the order of the hosts. */
export function presentNodes({ lives }: WorldState, rows: NodeRows, hosts: number): readonly number[] {
  const present = new Map<number, number>();
  rows.ids.forEach((id, row) => {
    const host = hostNumber(id, hosts);
    if (!present.has(host) || lives[row] !== 'waiting') present.set(host, id);
  });
  return [...present].sort(([a], [b]) => a - b).map(([, id]) => id);
}
