/** The rows of a store's table, from mild to severe, and the rounds that test each of them. */

import { must } from '../../../base/lib/assert.ts';
import { rotate } from '../../../base/lib/order.ts';
import { JOIN, LEAVE, listMembers } from '../../../sim/scenario/actions.ts';
import type { RoundChoice } from '../../../sim/scenario/rounds/choice.ts';
import type { PlannedRound, RoundTarget } from '../../../sim/scenario/rounds/round.ts';
import { DESTRUCTIVE_KINDS } from '../../../sim/scenario/rounds/schedule.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { BRIEF, FAULT_ROWS, type FaultRow, LONG, listOtherRows, type Step } from './fault-rows.ts';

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
  /** How many runs it takes to hit every host. */
  readonly minRuns?: number;
  /** Whether it leaves no healthy majority. */
  readonly takesMajority?: boolean;
  /** What takes its place if the store does not survive that row. */
  readonly fallback?: Situation;
  /** No sweep has it, so it does not bear on the lines for CI. */
  readonly isBeyondRounds?: true;
  /** The name of a row that the store must survive, for this one to tell anything. */
  readonly after?: string;
  /** Returns the rounds of its first, second or later run. Absent if the faults are mixed. */
  readonly plan?: (attempt: number) => readonly PlannedRound[];
}

export const NO_FAULT = 'no-fault';
export const BUSY = 'busy';
export const BUSY_KILL = 'busy-kill';
export const OWN_ROUNDS = 'own-rounds';
const NO_FILES = 'no file was written in the baseline';

/** In a larger cluster, the leader and two other hosts stand for all. */
const MAX_TURNS = 5;
/** Once every host has had a fault so often, the seed chooses its form and its length. */
const PLAIN_TURNS = 2;

export function listSituations(scenario: Scenario): readonly Situation[] {
  const { kinds, actions, keepsMajority, busy, groups } = must(scenario.roundLimits, 'rounds');
  const calm = { kinds: [], actions: [], keepsMajority };
  const notBusy = busy ? undefined : 'the scenario has busy: false';
  const names = actions.map(({ name }) => name);
  return [
    {
      name: NO_FAULT,
      title: 'no fault',
      isPromised: true,
      choice: calm,
      // The first host is often a fixed leader.
      plan: (attempt) =>
        rotate(listMembers(scenario.hosts, groups.at(-1)?.hosts ?? []), attempt + 1)
          .slice(0, 1)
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
    ...[...FAULT_ROWS, ...kinds.flatMap(listOtherRows)].map((row) => describeFaultRow(row, scenario)),
    {
      name: BUSY_KILL,
      title: 'busy hosts are killed',
      isPromised: busy !== undefined && kinds.includes('kill') && !keepsMajority,
      takesMajority: true,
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

function describeFaultRow(row: FaultRow, scenario: Scenario, mayCrash = true): Situation {
  const { kind, name = kind, title, needs } = row;
  const { kinds, keepsMajority, servers } = must(scenario.roundLimits, 'rounds');
  const takesMajority = row.steps.some(({ target, trap }) => target === 'all' || trap === 'chase');
  const restart = kinds.includes('crash') && !kinds.includes('kill') && mayCrash ? 'crash' : 'kill';
  const after = row.after === 'restart' ? restart : row.after;
  // Rounds let a cluster rest before and after a lost disk, so no scenario promises more.
  const isAlone = row.steps.some((step) => step.isAlone);
  const isPromised =
    kinds.includes(kind) && !(takesMajority && keepsMajority) && kinds.includes(after ?? kind) && !isAlone;
  const steps = row.steps
    .map((step) => ({ ...step, kind: step.kind === 'restart' ? restart : (step.kind ?? kind) }))
    .filter(({ trap }) => trap !== 'ambush' || scenario.baseline?.writesFiles !== false)
    // A promised row must not fail by a fault that nobody has promised to survive.
    .filter((step) => !isPromised || kinds.includes(step.kind));
  const listRounds = (turn: number): readonly PlannedRound[] =>
    steps.flatMap((step) => listTargets(step, scenario, turn).map((target) => ({ ...step, target })));
  // A run damages only one disk.
  const minRuns = DESTRUCTIVE_KINDS.includes(kind) ? Math.max(1, listRounds(0).length) : 1;
  const obstacles = {
    peers: servers.length === 1 && 'there is only one host',
    files: scenario.baseline?.writesFiles === false && !isPromised && NO_FILES,
  };
  return {
    name,
    title,
    isPromised,
    takesMajority,
    minRuns,
    ...(after && { after: isAlone ? after : `${after}-all` }),
    ...(row.after === 'restart' &&
      restart === 'crash' && { fallback: describeFaultRow(row, scenario, false) }),
    ...(isAlone && { isBeyondRounds: true }),
    obstacle: needs?.map((need) => obstacles[need]).find((text) => text !== false),
    choice: {
      kinds: [...new Set(steps.map((step) => step.kind))],
      actions: [],
      keepsMajority: keepsMajority && !takesMajority,
    },
    plan: (attempt) => {
      const turn = Math.floor(attempt / minRuns);
      const rounds = minRuns === 1 ? listRounds(turn) : rotate(listRounds(turn), attempt).slice(0, 1);
      return rounds.map((round) =>
        turn < PLAIN_TURNS || takesMajority || isAlone ? round : { kind, target: round.target },
      );
    },
  };
}

function listTargets(
  { target }: Step,
  { roundLimits, hosts }: Scenario,
  turn: number,
): readonly RoundTarget[] {
  if (target !== 'each' && target !== 'leaders' && target !== 'followers') return [target];
  const { groups, canHitLeader } = must(roundLimits, 'rounds');
  return groups.flatMap((group, index): readonly RoundTarget[] => {
    const members = rotate(listMembers(hosts, group.hosts), turn);
    // Behind a proxy, nobody knows which host leads.
    if (index > 0 || !canHitLeader) return target === 'followers' ? [] : members;
    const each = members.length > MAX_TURNS ? (['leader', ...members.slice(-2)] as const) : members;
    if (target === 'each') return each;
    return target === 'leaders' ? ['leader'] : each.slice(1).map(() => 'one');
  });
}

/** All replicas of one key die, one after the other. Between two deaths, the store has half of its time for recovery. */
function describeDeaths({ baseline, roundLimits, recoveryTicks = 0 }: Scenario): Situation {
  const { groups, failoverTicks } = must(roundLimits, 'rounds');
  const { hosts = [] } = groups.toSorted((a, b) => b.hosts.length - a.hosts.length)[0] ?? {};
  const replicas = hosts.filter((host) => baseline?.replicas?.hosts.includes(host));
  const obstacles = [
    hosts.length === 1 && 'there is only one host',
    replicas.length < 2 && 'the baseline has not shown that several hosts store a key',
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
