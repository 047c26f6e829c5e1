/** All generators, from mild to severe. README.md has the recipe for another one. */

import { rotate } from '../../base/lib/order.ts';
import type { SwarmKind } from '../../scenario/faults/swarm-kinds.ts';
import type { Step } from '../plan/rounds/scripts.ts';
import {
  BRIEF,
  type FaultGenerator,
  fault,
  LONG,
  oneOf,
  type Plan,
  phases,
  thenVaried,
  when,
} from './generator.ts';
import { atEachCrashPoint } from './generators/crash-points.ts';
import { anyFault, longOutage, loseReply, overlapFaults } from './generators/random.ts';
import { isDestructive } from './nemesis.ts';

export interface CatalogueEntry {
  /** For files and scripts. */
  readonly name: string;
  /** With a title, it is a row of `grade`. */
  readonly title?: string;
  readonly generator: FaultGenerator;
  /** The parts that mixed rounds take, if the scenario allows their faults. By default, the whole. */
  readonly mixed?: readonly FaultGenerator[];
  readonly needs?: readonly ('peers' | 'files' | 'busy' | 'replicas')[];
  /** A further fault of this row, which the store must first survive alone. */
  readonly after?: 'restart' | 'crash' | 'lost';
}

export const [NO_FAULT, BUSY, BUSY_KILL, NEW_LEADERS] = ['no-fault', 'busy', 'busy-kill', 'new-leaders'];

const hit: typeof fault = (kind, whom, failovers, more) =>
  fault(kind, whom, failovers, { play: 'outage', ...more });
const inTurn = (kind: SwarmKind, last: 'leader' | 'one', rest = 2): FaultGenerator =>
  fault(kind, last, LONG, { play: 'in-turn', rest, isWide: true });
const repeat = (count: number, generator: FaultGenerator): readonly FaultGenerator[] =>
  new Array(count).fill(generator);
const hasPeers = ({ limits }: Plan): boolean => limits.servers.length > 1;

/** A row that gives a fault to each host. Mixed rounds take one of its steps at a time. */
function forEachHost(
  kind: SwarmKind,
  title: string,
  steps: FaultGenerator,
  needs: CatalogueEntry['needs'] = [],
): CatalogueEntry {
  // A run damages only one disk.
  const generator = isDestructive({ kind }) ? oneOf(thenVaried(steps)) : thenVaried(steps);
  return { name: kind, title, generator, mixed: [oneOf(steps), when(hasPeers, oneOf(steps))], needs };
}

/** A leader that is back at once still leads, with whatever it has forgotten. */
function restartEachHost(kind: 'kill' | 'crash', title: string): CatalogueEntry {
  const steps = phases(
    hit(kind, 'leaders', LONG),
    hit(kind, 'followers', 1, { loses: undefined }),
    hit(kind, 'leaders', BRIEF),
  );
  const entry = forEachHost(kind, title, steps, ['peers']);
  return {
    ...entry,
    generator: phases(
      entry.generator,
      when(({ limits }) => limits.keepsMajority, atEachCrashPoint(kind)),
    ),
  };
}

/** A failed write stays in memory until a restart. A leader with a sound disk does not notice what its followers discard. */
function failWrites(
  kind: 'full' | 'eio',
  second: Partial<Step>,
): Pick<CatalogueEntry, 'generator' | 'mixed'> {
  const listParts = (restart: SwarmKind): readonly FaultGenerator[] => [
    phases(hit(kind, 'all', 1), hit(restart, 'all', BRIEF, { rest: BRIEF, play: 'sudden-outage' })),
    phases(hit(kind, 'all', 1, { rest: 2, ...second }), hit(restart, 'all', BRIEF, { rest: BRIEF })),
    phases(hit(kind, 'all-but-leader', 1, { rest: 2 }), inTurn(restart, 'leader', BRIEF)),
  ];
  const mixed = [0, 1, 2].map(
    (index): FaultGenerator =>
      (plan) =>
        listParts(kind === 'eio' ? 'crash' : chooseRestart(plan))[index]?.(plan) ?? [],
  );
  return { generator: phases(...mixed), mixed };
}

export function chooseRestart({ limits: { kinds } }: Plan): 'kill' | 'crash' {
  return kinds.includes('crash') && !kinds.includes('kill') ? 'crash' : 'kill';
}

/** Returns the largest group, and those of its hosts that store one known key. */
export function findReplicas({
  limits,
  baseline,
}: Plan): Readonly<Record<'hosts' | 'replicas', readonly number[]>> {
  const { hosts = [] } = limits.groups.toSorted((a, b) => b.hosts.length - a.hosts.length)[0] ?? {};
  return { hosts, replicas: hosts.filter((host) => baseline.replicas?.hosts.includes(host)) };
}

// The first host is often a fixed leader.
const farHost: FaultGenerator = ({ limits, attempt }) =>
  rotate(limits.groups.at(-1)?.members ?? [], attempt + 1)
    .slice(0, 1)
    .map((target) => ({ kind: 'distance', target, form: 'plain', failovers: 2 }));
const cutEachHost = phases(
  hit('partition', 'leaders', LONG, { outlastsFailover: true }),
  hit('partition', 'followers', LONG, { rest: 2 }),
);
const newLeaders = fault('partition', 'leader', 3 * LONG, { play: 'new-leaders', isWide: true });
/** In a cluster, each request costs more, and meets the stalls of several hosts. */
const busySpell =
  (clusterBursts: number): FaultGenerator =>
  (plan) =>
    fault('busy', 'one', 2 * LONG, { bursts: hasPeers(plan) ? clusterBursts : 8 })(plan);
const busyKill = fault('kill', 'all', BRIEF, { bursts: 1 });
/** A promised row must not fail by a stalled disk, unless that is promised too. */
const mayStall = ({ limits }: Plan): boolean =>
  limits.kinds.includes('disk') || !limits.kinds.includes('crash') || limits.keepsMajority;

const USUAL: readonly CatalogueEntry[] = [
  { name: NO_FAULT, title: 'no fault', generator: farHost, mixed: [when(hasPeers, farHost)] },
  {
    name: BUSY,
    title: 'the machine is busy',
    generator: busySpell(5),
    mixed: [busySpell(2)],
    needs: ['busy'],
  },
  forEachHost('loss', 'the network loses packets', fault('loss', 'each', 2, { rest: BRIEF })),
  forEachHost(
    'pause',
    'a host is paused',
    // After the last pause, the clients of the old leader have not yet given up.
    phases(
      hit('pause', 'leaders', LONG),
      hit('pause', 'followers', 1, { rest: 2 }),
      hit('pause', 'leaders', 1.5, { rest: 2 }),
    ),
  ),
  restartEachHost('kill', 'a host is killed'),
  forEachHost('partition', 'a host is cut off', cutEachHost, ['peers']),
  restartEachHost('crash', 'a host loses power'),
  // The stall outlasts elections and leases, and then all that has waited for the disk goes on at once.
  forEachHost('disk', 'a disk stalls', fault('disk', 'leaders', LONG, { form: 'transient' }), ['files']),
  {
    name: NEW_LEADERS,
    title: 'new leaders are cut off',
    generator: newLeaders,
    mixed: repeat(3, newLeaders),
    needs: ['peers'],
  },
  {
    name: 'kill-all',
    title: 'all hosts are killed',
    generator: phases(hit('kill', 'all', 1), inTurn('kill', 'leader'), atEachCrashPoint('kill')),
    mixed: [when(hasPeers, inTurn('kill', 'leader')), ...repeat(2, atEachCrashPoint('kill'))],
  },
  {
    name: 'crash-all',
    title: 'all hosts lose power',
    generator: phases(
      hit('crash', 'all', 1),
      when(
        ({ baseline }) => baseline.canDelete === true,
        hit('crash', 'all', BRIEF, { play: 'after-deletion' }),
      ),
      when(mayStall, fault('disk', 'all', 1)),
      inTurn('crash', 'leader'),
      inTurn('crash', 'one'),
      atEachCrashPoint('crash'),
    ),
    mixed: [
      when(hasPeers, oneOf(phases(inTurn('crash', 'leader'), inTurn('crash', 'one')))),
      ...repeat(2, atEachCrashPoint('crash')),
    ],
  },
  forEachHost('skew', 'a clock is wrong by hours', fault('skew', 'each', 2, { rest: BRIEF })),
  // A quorum hides one host that never writes again.
  forEachHost(
    'full',
    'a disk is full',
    phases(hit('full', 'leaders', LONG), hit('full', 'followers', 1, { rest: 2 })),
    ['files'],
  ),
  {
    name: 'full-all',
    title: 'full disks, then restarts',
    ...failWrites('full', { failovers: LONG, play: 'short-write' }),
    needs: ['files'],
    after: 'restart',
  },
  forEachHost('lost', 'a disk is lost', fault('lost', 'each', BRIEF, { rest: 2, requests: 'fill-logs' }), [
    'peers',
    'files',
  ]),
  {
    name: 'lost-alone',
    title: 'a lone host loses its disk',
    generator: oneOf(fault('lost', 'each', 2 * LONG, { form: 'alone' })),
    needs: ['peers', 'files'],
    after: 'lost',
  },
];

const EIO_ALL: CatalogueEntry = {
  name: 'eio-all',
  title: 'failed syncs, then no power',
  ...failWrites('eio', {}),
  after: 'crash',
};

const LAST: readonly CatalogueEntry[] = [
  {
    name: BUSY_KILL,
    title: 'busy hosts are killed',
    generator: phases(...repeat(3, busyKill)),
    mixed: [busyKill],
    needs: ['busy', 'files'],
  },
  {
    name: 'deaths',
    title: 'replicas die for good',
    // Between two deaths, the store has half of its time for recovery.
    generator: (plan) =>
      rotate(findReplicas(plan).replicas, plan.attempt).map((target) => ({
        ...{ kind: 'crash', target, form: 'forever', loses: 'some', requests: 'write-at-replicas' },
        failovers: plan.recoveryTicks / 2 / plan.limits.failoverTicks,
      })),
    needs: ['replicas'],
  },
  { name: 'any-fault', generator: anyFault, mixed: repeat(4, anyFault) },
  { name: 'overlap', generator: overlapFaults, mixed: repeat(3, overlapFaults) },
  { name: 'long-outage', generator: longOutage, needs: ['peers'] },
  { name: 'lost-reply', generator: loseReply, needs: ['peers'] },
];

/** @param kinds those that the scenario lists. A kind without a usual row gets a plain one. */
export function listCatalogue(kinds: readonly SwarmKind[]): readonly CatalogueEntry[] {
  const others = kinds
    .filter((kind) => !USUAL.some(({ name }) => name === kind))
    .flatMap((kind) => [
      forEachHost(kind, `the fault ${kind}`, fault(kind, 'each', LONG)),
      ...(kind === 'eio' ? [EIO_ALL] : []),
    ]);
  return [...USUAL, ...others, ...LAST];
}
