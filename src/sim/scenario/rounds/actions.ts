/** Adds the actions of services to a round. */

import { rotate } from '../../../base/lib/order.ts';
import { isStandby, JOIN, LEAVE } from '../actions.ts';
import { FIRST_SWARM_ACT_NUMBER, NUMBERS_PER_ENTRY } from '../expand/expansion.ts';
import { planServices } from '../expand/services.ts';
import type { FaultEntry } from '../faults/entry-types.ts';
import type { RoundContext } from './faults.ts';
import { ENTRIES_PER_ROUND } from './faults.ts';

/** The entries of actions are numbered after those of all rounds. */
const FIRST_NUMBER = FIRST_SWARM_ACT_NUMBER + 100 * ENTRIES_PER_ROUND * NUMBERS_PER_ENTRY;
/** How many failover times the schedule allows for stopping one host, and for its return. */
const FAILOVERS_PER_HOST = 2;
/** An action that begins at most this long before a fault is often still at work then. */
const MAX_LEAD_TICKS = 40;

export interface DrawnAction {
  readonly at: number;
  readonly action: string;
  readonly host: readonly number[];
}

/** Returns the action that stops or starts servers in a round, if there is one, and the time that it needs. */
export function drawSerialAction(
  turn: number,
  failoverTicks: number,
  { cluster, random, file }: RoundContext,
): (Omit<DrawnAction, 'at'> & { readonly ticks: number }) | undefined {
  const [action] = rotate(
    cluster.actions.filter(({ isSerial }) => isSerial),
    turn,
  );
  if (action === undefined) return undefined;
  const { name } = action;
  // A standby host may not have joined by then.
  const plans = planServices(file);
  const candidates = action.hosts.filter((one) => name !== LEAVE || !isStandby(plans, one));
  const host = random
    .shuffle('action/hosts', candidates)
    .slice(0, name === JOIN || name === LEAVE ? 1 : undefined);
  return { action: name, host, ticks: FAILOVERS_PER_HOST * failoverTicks * host.length };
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
