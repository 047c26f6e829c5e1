/** The rows with one kind of fault, from mild to severe. Each sets the usual trap of its fault. */

import type { PlannedRound } from '../../../sim/scenario/rounds/round.ts';
import type { SwarmKind } from '../../../sim/scenario/swarm/kinds.ts';

/** A fault with this length, in failover times, ends before the others notice it, or after they have taken over. */
export const [BRIEF, LONG] = [0.2, 3];

export interface Step extends Pick<PlannedRound, 'trap' | 'rest' | 'isAlone'> {
  /**
   * `each` stands for one round for every host. `leaders` does so too where the leader is not known, and `followers` hits
   * the hosts that this leaves. In a trap, `majority` means all hosts but the leader.
   */
  readonly target: 'each' | 'leaders' | 'followers' | 'leader' | 'one' | 'majority' | 'all';
  readonly failovers: number;
  /** By default, that of the row. `restart` is a kill, unless only power failures are promised. */
  readonly kind?: SwarmKind | 'restart';
}

export interface FaultRow {
  /** By default, its kind. */
  readonly name?: string;
  readonly kind: SwarmKind;
  readonly title: string;
  readonly steps: readonly Step[];
  readonly needs?: readonly ('peers' | 'files')[];
  /** A further fault of this row, which the store must first survive alone. */
  readonly after?: 'restart' | 'crash' | 'lost';
}

const hit = (target: Step['target'], failovers: number, more?: Partial<Step>): Step => ({
  trap: 'hit',
  target,
  failovers,
  ...more,
});
const stagger = (target: Step['target'], more?: Partial<Step>): Step =>
  hit(target, LONG, { trap: 'stagger', rest: 2, ...more });

/** A leader that is back at once still leads, with whatever it has forgotten. */
const RESTARTS = [hit('leaders', LONG), hit('followers', 1), hit('leaders', BRIEF)];
const AMBUSH: Step = { trap: 'ambush', target: 'all', failovers: 2 * LONG, rest: 2 };

/** A failed write stays in memory until a restart. A leader with a sound disk does not notice what its followers discard. */
const failWrites = (kind: 'restart' | 'crash', second: Step): readonly Step[] => [
  hit('all', 1),
  hit('all', BRIEF, { kind, rest: BRIEF, trap: 'sequel' }),
  second,
  hit('all', BRIEF, { kind, rest: BRIEF }),
  hit('majority', 1, { rest: 2 }),
  stagger('leader', { kind, rest: BRIEF }),
];

export const FAULT_ROWS: readonly FaultRow[] = [
  {
    kind: 'loss',
    title: 'the network loses packets',
    steps: [{ target: 'each', failovers: 2, rest: BRIEF }],
  },
  {
    kind: 'pause',
    title: 'a host is paused',
    // After the last pause, the clients of the old leader have not yet given up.
    steps: [hit('leaders', LONG), hit('followers', 1, { rest: 2 }), hit('leaders', 1.5, { rest: 2 })],
  },
  { kind: 'kill', title: 'a host is killed', steps: RESTARTS, needs: ['peers'] },
  {
    kind: 'partition',
    title: 'a host is cut off',
    steps: [hit('leaders', LONG), hit('followers', LONG, { rest: 2 })],
    needs: ['peers'],
  },
  { kind: 'crash', title: 'a host loses power', steps: RESTARTS, needs: ['peers'] },
  {
    name: 'new-leaders',
    kind: 'partition',
    title: 'new leaders are cut off',
    steps: [{ trap: 'chase', target: 'leader', failovers: 3 * LONG }],
    needs: ['peers'],
  },
  // A second start reads what the first has made of the files.
  {
    name: 'kill-all',
    kind: 'kill',
    title: 'all hosts are killed',
    steps: [hit('all', 1), AMBUSH, stagger('leader')],
  },
  {
    name: 'crash-all',
    kind: 'crash',
    title: 'all hosts lose power',
    steps: [
      hit('all', 1),
      { target: 'all', failovers: 1, kind: 'disk' },
      AMBUSH,
      stagger('leader'),
      stagger('one'),
    ],
  },
  {
    kind: 'skew',
    title: 'a clock is wrong by hours',
    steps: [{ target: 'each', failovers: 2, rest: BRIEF }],
  },
  // A quorum hides one host that never writes again.
  {
    kind: 'full',
    title: 'a disk is full',
    steps: [hit('leaders', LONG), hit('followers', 1, { rest: 2 })],
    needs: ['files'],
  },
  {
    name: 'full-all',
    kind: 'full',
    title: 'full disks, then restarts',
    steps: failWrites('restart', hit('all', LONG, { trap: 'brim', rest: 2 })),
    needs: ['files'],
    after: 'restart',
  },
  {
    kind: 'lost',
    title: 'a disk is lost',
    steps: [{ target: 'each', failovers: BRIEF, rest: 2 }],
    needs: ['peers', 'files'],
  },
  {
    name: 'lost-alone',
    kind: 'lost',
    title: 'a lone host loses its disk',
    steps: [{ target: 'each', failovers: 2 * LONG, isAlone: true }],
    needs: ['peers', 'files'],
    after: 'lost',
  },
];

/** Returns the rows of a fault that is tested only if the scenario lists it. */
export function listOtherRows(kind: SwarmKind): readonly FaultRow[] {
  if (kind === 'disk' || FAULT_ROWS.some((row) => row.kind === kind)) return [];
  const row: FaultRow = { kind, title: `the fault ${kind}`, steps: [{ target: 'each', failovers: LONG }] };
  return kind === 'eio'
    ? [
        row,
        {
          name: 'eio-all',
          kind,
          title: 'failed syncs, then no power',
          steps: failWrites('crash', hit('all', 1, { rest: 2 })),
          after: 'crash',
        },
      ]
    : [row];
}
