/** Adds the actions of services to a round. */

import { rotate } from '../../../base/lib/order.ts';
import type { SwarmRandom } from '../../../scenario/faults/draw/swarm-random.ts';
import type { FaultEntry } from '../../../scenario/faults/entry-types.ts';
import { FIRST_SWARM_ACT_NUMBER, NUMBERS_PER_ENTRY } from '../../../scenario/faults/expansion/expansion.ts';
import type { ScenarioFile } from '../../../scenario/file/scenario-fields.ts';
import { isStandby } from '../../../scenario/processes.ts';
import { countMinMembers, JOIN, LEAVE } from '../../plan/actions.ts';
import type { RoundLimits } from '../../plan/rounds/limits.ts';
import { ENTRIES_PER_ROUND } from './forms.ts';

/** The entries of actions are numbered after those of all rounds. */
const FIRST_NUMBER = FIRST_SWARM_ACT_NUMBER + 100 * ENTRIES_PER_ROUND * NUMBERS_PER_ENTRY;
/** How many failover times the schedule allows for stopping one host, and for its return. */
const FAILOVERS_PER_HOST = 2;
/** An action that begins at most this long before a fault is often still at work then. */
const MAX_LEAD_TICKS = 40;

export interface RoundContext {
  readonly file: ScenarioFile;
  readonly cluster: RoundLimits;
  readonly random: SwarmRandom;
  /** Whether the run belongs to a row of `grade`, which has only its own faults. */
  readonly isRow: boolean;
}

export interface DrawnAction {
  readonly at: number;
  readonly action: string;
  readonly host: readonly number[];
}

/** The actions of one round that stop or start servers, and the time that the first of them needs. */
export interface SerialActions {
  readonly actions: readonly Omit<DrawnAction, 'at'>[];
  readonly ticks: number;
}

/**
 * Returns those of each round. The first `shortCount` rounds take one host each: a slow action on all hosts would keep
 * the later actions waiting until the faults are over. In the last round, every action that can goes over all hosts.
 */
export function drawSerialActions(
  { count, shortCount, seed }: Readonly<Record<'count' | 'shortCount' | 'seed', number>>,
  { cluster, random, file, isRow }: RoundContext,
): readonly (SerialActions | undefined)[] {
  const serial = cluster.actions.filter(({ isSerial }) => isSerial);
  if (serial.length === 0) return [];
  const plans = file.system?.hosts ?? [];
  const members = new Set(cluster.servers.filter((host) => !isStandby(plans, host)));
  const joinTurn = serial.findIndex(({ name }) => name === JOIN);
  const queue = rotate(serial, isRow ? Math.max(0, joinTurn) : seed).map(({ name, hosts }) => ({
    name,
    hosts: random.shuffle(`action/${name}/hosts`, hosts),
    isRolling: name !== JOIN && name !== LEAVE,
  }));
  const listCandidates = ({ name, hosts }: (typeof queue)[number]): readonly number[] => {
    const candidates = hosts.filter((host) => members.has(host) !== (name === JOIN));
    return name === LEAVE && candidates.length <= countMinMembers(plans) ? [] : candidates;
  };
  return Array.from({ length: count }, (_, index) => {
    const possible = queue.filter((action) => listCandidates(action).length > 0);
    const isLast = index === count - 1 && shortCount > 0;
    const rolling = possible.filter(({ isRolling }) => isRolling && isLast);
    // A second leave could make the cluster too small for them.
    const [next] = index < serial.length ? possible : [...rolling, ...possible];
    const others = rolling.filter((action) => action !== next);
    if (next === undefined) return undefined;
    const host = listCandidates(next).slice(0, next.isRolling && index >= shortCount ? undefined : 1);
    if (!next.isRolling) for (const one of host) members[next.name === JOIN ? 'add' : 'delete'](one);
    queue.splice(queue.indexOf(next), 1);
    const unused = next.hosts.filter((one) => !host.includes(one));
    queue.push({ ...next, hosts: next.isRolling ? [...unused, ...host] : unused });
    return {
      actions: [
        { action: next.name, host },
        ...others.map((other) => ({ action: other.name, host: listCandidates(other) })),
      ],
      ticks: FAILOVERS_PER_HOST * cluster.failoverTicks * host.length,
    };
  });
}

export function placeActions(serial: SerialActions | undefined, at: number): readonly DrawnAction[] {
  return serial?.actions.map((action) => ({ ...action, at })) ?? [];
}

/** Starts the other actions in turn: while all is well, just before the fault, during it, and as it ends. */
export function drawQuickActions(
  turn: number,
  { from, at, until }: Readonly<Record<'from' | 'at' | 'until', number>>,
  { cluster, random }: RoundContext,
): readonly DrawnAction[] {
  const spans = [
    [(from + at) >> 1, at],
    [at - MAX_LEAD_TICKS, at],
    [at, until],
    [until - MAX_LEAD_TICKS, until],
  ] as const;
  return spans.flatMap(([min, max], index) => {
    const [action] = rotate(
      cluster.actions.filter(({ isSerial }) => !isSerial),
      turn + index,
    );
    if (action === undefined) return [];
    const tick = random.integer(`action/${index}/at`, { min: Math.max(from, min), max });
    return [{ at: tick, action: action.name, host: [random.pick(`action/${index}/host`, action.hosts)] }];
  });
}

export function toActionEntries(actions: readonly DrawnAction[]): readonly FaultEntry[] {
  return actions.map(({ at, action, host }, index) => ({
    entryKind: 'action',
    at,
    action,
    host: [...host],
    number: FIRST_NUMBER + index * NUMBERS_PER_ENTRY,
  }));
}
