/** The field `point` of the entries `kill` and `crash`, which turns them into the act `crash-at`. */

import type { Act, CrashAtAct } from '../../../sim/acts/act.ts';
import type { HostSelector } from '../../../sim/acts/host-selector.ts';
import type { FieldValues } from '../../fields/field-kit.ts';
import type { CommonEntryFields } from '../compound/compound-fault.ts';
import { DEFAULTS, type defineCrashPointFields } from './crash-point-fields.ts';

/** How long a default `heal` leaves an entry without `until` to reach its point. */
const USUAL_WINDOW_TICKS = 3000;

type Entry = CommonEntryFields &
  FieldValues<ReturnType<typeof defineCrashPointFields>> &
  Pick<CrashAtAct, 'unsynced'>;

export function createCrashAt(
  effect: CrashAtAct['effect'],
  entry: Entry,
  hosts: HostSelector,
): Omit<CrashAtAct, 'number'> {
  const { at, point = [], unsynced, until, wait: waitTicks, for: downTicks } = { ...DEFAULTS, ...entry };
  const points = [point].flat();
  return {
    kind: 'crash-at',
    at,
    hosts,
    points,
    effect,
    ...(unsynced && { unsynced }),
    until,
    waitTicks,
    downTicks,
    ...(entry.lag ? { lagTicks: entry.lag } : {}),
  };
}

export function toCrashPointFields(act: CrashAtAct, hosts: unknown): Readonly<Record<string, unknown>> {
  const { effect, points, unsynced, until, waitTicks, downTicks, lagTicks } = act;
  return {
    [effect]: hosts,
    point: points.length === 1 ? points[0] : points,
    ...(unsynced && { unsynced }),
    ...(waitTicks !== DEFAULTS.wait && { wait: waitTicks }),
    ...(downTicks !== DEFAULTS.for && { for: downTicks }),
    ...(lagTicks ? { lag: lagTicks } : {}),
    ...(until < DEFAULTS.until && { until }),
  };
}

/** Returns the tick up to which a plan must leave room for an act. */
export function getLastTick(act: Act): number {
  if (act.kind !== 'crash-at') return act.at;
  const until = act.until < DEFAULTS.until ? act.until : act.at + USUAL_WINDOW_TICKS;
  return until + act.waitTicks + act.downTicks + (act.lagTicks ?? 0);
}

/** Returns the act at another tick. A crash waits for its point as long as before. */
export function withTick(act: Act, at: number): Act {
  return act.kind === 'crash-at' && act.until < DEFAULTS.until
    ? { ...act, at, until: act.until - act.at + at }
    : { ...act, at };
}
