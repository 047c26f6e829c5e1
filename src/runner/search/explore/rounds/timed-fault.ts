/** The faults that a search aims at a cluster, as ordinary acts. */

import type { Act } from '../../../../sim/scenario/act.ts';
import { FIRST_SWARM_ACT_NUMBER, NUMBERS_PER_ENTRY } from '../../../../sim/scenario/expand/expansion.ts';
import { restartWith } from '../../../../sim/scenario/faults/hosts/restart.ts';
import type { LinkFault } from '../../../../sim/scenario/faults/link-faults.ts';
import type { SwarmKind } from '../../../../sim/scenario/swarm/kinds.ts';
import type { Moment } from './moments.ts';

/** Each with the kind in `swarm.faults` that allows it. To TCP, a link that is held is one that was cut for a while. */
export const SWARM_KIND_BY_EFFECT = {
  crash: 'crash',
  kill: 'kill',
  pause: 'pause',
  isolate: 'partition',
  cut: 'partition',
  'hold-out': 'partition',
  'hold-in': 'partition',
} as const satisfies Record<string, SwarmKind>;

export type FaultEffect = keyof typeof SWARM_KIND_BY_EFFECT;

/** One fault of one host. Its ticks are those of the scenario. */
export interface TimedFault {
  readonly effect: FaultEffect;
  readonly host: number;
  /** The other ends of the links that it affects. */
  readonly peers: readonly number[];
  readonly at: number;
  until: number;
  /** What it answers, if anything. */
  readonly cause: Moment | undefined;
}

/** A run has at most this many, even if each fault causes the moment for the next. */
export const MAX_FAULTS = 200;

/** Returns the acts that begin and end a fault. */
export function toActs(
  { effect, host, peers, at, until }: TimedFault,
  index: number,
): readonly [start: Act, end: Act] {
  const number = FIRST_SWARM_ACT_NUMBER + index * NUMBERS_PER_ENTRY;
  const [start, end] = [
    { at, number },
    { at: until, number: number + 1 },
  ];
  const hosts = { kind: 'numbers', numbers: [host] } as const;
  const restart: Act = { ...end, ...restartWith('kept'), hosts };
  const onLinks = (linkFault: LinkFault): readonly [Act, Act] => [
    { ...start, kind: 'install-fault', fault: number, linkFault },
    { ...end, kind: 'remove-fault', fault: number },
  ];
  switch (effect) {
    case 'crash':
      return [{ ...start, kind: effect, unsynced: 'lost', hosts }, restart];
    case 'kill':
      return [{ ...start, kind: effect, hosts }, restart];
    case 'pause':
      return [
        { ...start, kind: effect, hosts },
        { ...end, kind: 'resume', hosts },
      ];
    case 'isolate':
    case 'cut':
      return onLinks({ kind: 'partition', groups: [[host], peers], oneWay: false });
    case 'hold-out':
      return onLinks({ kind: 'hold', links: { from: [host], to: peers } });
    case 'hold-in':
      return onLinks({ kind: 'hold', links: { from: peers, to: [host] } });
  }
}
