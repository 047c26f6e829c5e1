/** The rows of a store's table, from mild to severe, and the rounds that test each of them. */

import { must } from '../../../base/lib/assert.ts';
import { rotate } from '../../../base/lib/order.ts';
import { isStandby, JOIN, LEAVE } from '../../../sim/scenario/actions.ts';
import type { RoundChoice } from '../../../sim/scenario/rounds/choice.ts';
import type { PlannedRound, RoundTarget } from '../../../sim/scenario/rounds/round.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import type { SwarmKind } from '../../../sim/scenario/swarm/kinds.ts';

export interface Situation {
  /** For files and scripts. */
  readonly name: string;
  readonly title: string;
  readonly isPromised: boolean;
  /** Why it cannot apply to this store. */
  readonly obstacle?: string | undefined;
  /** What a scenario must allow, so that its rounds bring it about. Absent for the scenario's own rounds. */
  readonly choice?: RoundChoice;
  /** Such a row only uses spare time, so it may test too little. */
  readonly isExtra?: true;
  /** How many runs it takes to hit every host that may lead. */
  readonly minRuns?: number;
  readonly hitsAllHosts?: boolean;
  /** Returns the rounds of its first, second or later run. Absent if the faults are mixed. */
  readonly plan?: (attempt: number) => readonly PlannedRound[];
}

export const NO_FAULT = 'no-fault';
export const BUSY = 'busy';
export const BUSY_KILL = 'busy-kill';
export const OWN_ROUNDS = 'own-rounds';
const NO_FILES = 'no file was written in the baseline';

/** A fault with this length, in failover times, ends before the others notice it, or after they have taken over. */
const [BRIEF, LONG] = [0.2, 3];

/** `follower` is one host of each service. It is never the first in a first run, since that is often a fixed leader. */
type Step = readonly [target: 'leader' | 'follower' | 'all', failovers: number, kind?: SwarmKind];

interface FaultRow {
  readonly kind: SwarmKind;
  readonly title: string;
  readonly steps: readonly Step[];
  readonly needs?: readonly ('peers' | 'files')[];
}

const OUTAGES: readonly Step[] = [
  ['follower', 1],
  ['leader', LONG],
];
/** A leader that is back at once still leads, with whatever it has forgotten. */
const RESTARTS: readonly Step[] = [['leader', BRIEF], ...OUTAGES];

const FAULT_ROWS: readonly FaultRow[] = [
  { kind: 'loss', title: 'the network loses packets', steps: [['all', LONG]] },
  { kind: 'pause', title: 'a host is paused', steps: OUTAGES },
  { kind: 'kill', title: 'a host is killed', steps: RESTARTS, needs: ['peers'] },
  {
    kind: 'partition',
    title: 'a host is cut off',
    steps: [
      ['follower', LONG],
      ['leader', LONG],
    ],
    needs: ['peers'],
  },
  { kind: 'crash', title: 'a host loses power', steps: RESTARTS, needs: ['peers'] },
  { kind: 'kill', title: 'all hosts are killed', steps: [['all', 1]] },
  {
    kind: 'crash',
    title: 'all hosts lose power',
    steps: [
      ['all', 1],
      ['all', 1, 'disk'],
    ],
  },
  { kind: 'skew', title: 'a clock is wrong by hours', steps: [['leader', LONG]] },
  // A quorum hides one host that never writes again.
  {
    kind: 'full',
    title: 'a disk is full',
    steps: [
      ['leader', LONG],
      ['follower', 1],
      ['leader', 1],
    ],
    needs: ['files'],
  },
  { kind: 'lost', title: 'a disk is lost', steps: [['leader', BRIEF]], needs: ['peers', 'files'] },
];

export function listSituations(scenario: Scenario): readonly Situation[] {
  const { kinds, actions, keepsMajority, busy } = must(scenario.roundLimits, 'rounds');
  const others = kinds
    .filter((kind) => kind !== 'disk' && FAULT_ROWS.every((row) => row.kind !== kind))
    .map((kind): FaultRow => ({ kind, title: `the fault ${kind}`, steps: OUTAGES }));
  const calm = { kinds: [], actions: [], keepsMajority };
  const notBusy = busy ? undefined : 'the scenario has busy: false';
  const names = actions.map(({ name }) => name);
  return [
    {
      name: NO_FAULT,
      title: 'no fault',
      isPromised: true,
      choice: calm,
      plan: (attempt) =>
        listFollowers(scenario, attempt)
          .slice(-1)
          .map((target) => ({ kind: 'distance', target, failovers: 2 })),
    },
    {
      name: BUSY,
      title: 'the machine is busy',
      isPromised: busy !== undefined,
      obstacle: notBusy,
      choice: calm,
      // In a cluster, each request costs more, and meets the stalls of several hosts.
      plan: () => [{ kind: 'busy', target: 'all', failovers: 2 * LONG, bursts: busy?.hasPeers ? 5 : 8 }],
    },
    ...[...FAULT_ROWS, ...others].map((row) => describeFaultRow(row, scenario)),
    {
      name: BUSY_KILL,
      title: 'busy hosts are killed',
      isPromised: busy !== undefined && kinds.includes('kill') && !keepsMajority,
      hitsAllHosts: true,
      obstacle: notBusy ?? (scenario.baseline?.writesFiles === false ? NO_FILES : undefined),
      choice: { kinds: ['kill'], actions: [], keepsMajority: false },
      plan: () => new Array(3).fill({ kind: 'kill', target: 'all', failovers: BRIEF, bursts: 1 }),
    },
    describeDeaths(scenario),
    ...actions.map(({ name, isSerial }): Situation => {
      // A cluster may refuse to become smaller than it began.
      const needed = names.filter((other) => other === name || (name === LEAVE && other === JOIN));
      return {
        name: `action-${name}`,
        title: `the action ${name}`,
        isPromised: true,
        choice: { ...calm, actions: needed, count: isSerial ? needed.length : 2 },
        plan: () => [],
      };
    }),
    { name: OWN_ROUNDS, title: "the scenario's own rounds", isPromised: true },
  ];
}

/** Returns the rounds of a row's first, second or later run, or undefined for the scenario's own. */
export function planRun({ choice, plan }: Situation, attempt: number): RoundChoice | undefined {
  return choice && plan ? { ...choice, plan: plan(attempt) } : choice;
}

function describeFaultRow({ kind, title, needs, ...row }: FaultRow, scenario: Scenario): Situation {
  const { kinds, keepsMajority, servers, groups, canHitLeader } = must(scenario.roundLimits, 'rounds');
  const hitsAllHosts = kind !== 'loss' && row.steps.some(([target]) => target === 'all');
  const isPromised = kinds.includes(kind) && !(hitsAllHosts && keepsMajority);
  // A promised row must not fail by a fault that nobody has promised to survive.
  const steps = row.steps.filter(([, , own = kind]) => !isPromised || kinds.includes(own));
  // Behind a proxy, nobody knows which host leads, so the runs take the hosts in turn.
  const unknown = steps.some(([target]) => target === 'leader') ? groups.slice(Number(canHitLeader)) : [];
  const minRuns = Math.max(1, ...unknown.map(({ hosts }) => hosts.length));
  // A kill hits another follower than a power failure, so that a table of first runs restarts each of three hosts.
  const followerShift = Number(
    kind === 'kill' && groups.every(({ hosts }) => listMembers(scenario, hosts).length !== 2),
  );
  const obstacles = {
    peers: servers.length === 1 && 'there is only one host',
    files: scenario.baseline?.writesFiles === false && !isPromised && NO_FILES,
  };
  return {
    name: hitsAllHosts ? `${kind}-all` : kind,
    title,
    isPromised,
    hitsAllHosts,
    minRuns,
    obstacle: needs?.map((need) => obstacles[need]).find((text) => text !== false),
    choice: {
      kinds: [...new Set(steps.map(([, , own = kind]) => own))],
      actions: [],
      keepsMajority: keepsMajority && !hitsAllHosts,
    },
    plan: (attempt) =>
      steps.flatMap(([role, failovers, own = kind]) => {
        const leaders = groups.flatMap(({ hosts }, index): readonly RoundTarget[] =>
          index === 0 && canHitLeader ? ['leader'] : takeTurn(scenario, hosts, attempt),
        );
        const followers = listFollowers(scenario, attempt + followerShift);
        const targets: Record<typeof role, readonly RoundTarget[]> = {
          all: ['all'],
          leader: steps.length === 1 && minRuns === 1 && attempt % 2 === 1 ? followers : leaders,
          // The only host of a service has its turn as the leader.
          follower: followers.filter((host) => !leaders.includes(host)),
        };
        return targets[role].map(
          (target): PlannedRound => ({
            kind: own,
            target,
            ...(attempt < Math.max(2, minRuns) && { failovers }),
          }),
        );
      }),
  };
}

function listFollowers(scenario: Scenario, attempt: number): readonly number[] {
  return must(scenario.roundLimits, 'rounds').groups.flatMap(({ hosts }) =>
    takeTurn(scenario, hosts, attempt + 1),
  );
}

function takeTurn(scenario: Scenario, hosts: readonly number[], turn: number): readonly number[] {
  return rotate(listMembers(scenario, hosts), turn).slice(0, 1);
}

function listMembers(scenario: Scenario, hosts: readonly number[]): readonly number[] {
  return hosts.filter((host) => !isStandby(scenario.hosts, host));
}

/** All replicas of one key die, one after the other. Between two deaths, the store has half of its time for recovery. */
function describeDeaths({ baseline, roundLimits, recoveryTicks = 0 }: Scenario): Situation {
  const { groups, failoverTicks } = must(roundLimits, 'rounds');
  const { hosts = [] } = groups.toSorted((a, b) => b.hosts.length - a.hosts.length)[0] ?? {};
  const replicas = hosts.filter((host) => baseline?.replicas?.hosts.includes(host));
  const obstacles = [
    hosts.length === 1 && 'there is only one host',
    replicas.length < 2 && 'no second copy of a value was seen',
    replicas.length === hosts.length && 'every host has a copy',
  ];
  const failovers = recoveryTicks / 2 / failoverTicks;
  return {
    name: 'deaths',
    title: 'replicas die for good',
    isPromised: false,
    obstacle: obstacles.find((text) => text !== false),
    choice: { kinds: [], actions: [], keepsMajority: false },
    plan: (attempt) =>
      rotate(replicas, attempt).map((target) => ({ kind: 'crash', target, failovers, isForever: true })),
  };
}
