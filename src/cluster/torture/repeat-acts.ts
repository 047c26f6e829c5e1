import type { Act, Action } from '../../sim/acts/act.ts';
import { endsFaultOf, isFaultEnding } from '../../sim/acts/end-acts.ts';
import { END_ACTIONS } from '../../sim/acts/host-action.ts';
import type { HostSelector } from '../../sim/acts/host-selector.ts';

export interface Repetition {
  readonly roundCount: number;
  /** The length of one round, in scenario ticks. */
  readonly roundTicks: number;
  /** How many milliseconds one scenario tick takes. */
  readonly msPerTick: number;
  /** Acts at or after this time, in milliseconds, are dropped. */
  readonly endMs: number;
}

/**
 * Repeats a scenario's acts (scripted steps, mostly faults) for several rounds, to fill a long run on real
 * processes. The times of the returned acts are in milliseconds.
 *
 * Each round gets fresh act and fault numbers, and finishes by ending any faults that are still active.
 * Scripted requests are sent in the first round only, because their values must be unique.
 */
export function repeatActs(
  acts: readonly Act[],
  { roundCount, roundTicks, msPerTick, endMs }: Repetition,
): readonly Act[] {
  // `planTorture` adds a single `heal` after the last round.
  const scriptedActs = acts.filter(({ kind }) => kind !== 'heal');
  const roundActs = [...scriptedActs, ...planCleanupActs(scriptedActs, roundTicks - 1)];
  const actNumbersPerRound = 1 + getLastActNumber(roundActs);
  const faultNumbersPerRound =
    1 + Math.max(0, ...scriptedActs.map((act) => ('fault' in act ? act.fault : 0)));
  return Array.from({ length: roundCount }, (_, roundIndex) =>
    roundActs
      .filter((act) => roundIndex === 0 || act.kind !== 'request')
      .map((act) =>
        shiftAct(act, {
          at: Math.round((roundIndex * roundTicks + act.at) * msPerTick),
          actOffset: roundIndex * actNumbersPerRound,
          faultOffset: roundIndex * faultNumbersPerRound,
        }),
      ),
  )
    .flat()
    .filter(({ at }) => at < endMs);
}

export function getLastActNumber(acts: readonly Act[]): number {
  return acts.reduce((max, { number }) => Math.max(max, number), 0);
}

/** Returns a copy of an act at a new time, with its act and fault numbers offset. */
function shiftAct(
  act: Act,
  shift: { readonly at: number; readonly actOffset: number; readonly faultOffset: number },
): Act {
  const number = act.number + shift.actOffset;
  const hosts = 'hosts' in act ? { hosts: shiftSelector(act.hosts, shift.actOffset) } : {};
  const fault = 'fault' in act ? { fault: act.fault + shift.faultOffset } : {};
  // Each field is only replaced in acts that have it, which the compiler cannot follow.
  return { ...act, at: shift.at, number, ...hosts, ...fault } as Act;
}

function shiftSelector(hosts: HostSelector, actOffset: number): HostSelector {
  return hosts.kind === 'chosen-by' ? { kind: 'chosen-by', act: hosts.act + actOffset } : hosts;
}

/** Returns acts, at tick `at`, that end every fault that `acts` leaves active. */
function planCleanupActs(acts: readonly Act[], at: number): readonly Act[] {
  const unendedActs = acts.filter(
    (act, index) => !acts.slice(index + 1).some((later) => endsFaultOf(later, act)),
  );
  // Keyed by JSON to drop duplicates.
  const endActions = new Map(
    unendedActs.flatMap(getEndAction).map((action) => [JSON.stringify(action), action]),
  );
  const lastNumber = getLastActNumber(acts);
  return [...endActions.values()].map((action, index) => ({ ...action, at, number: lastNumber + 1 + index }));
}

/** Returns the action (an act without time and number) that ends the fault started by `act`, if any. */
function getEndAction(act: Act): readonly Action[] {
  if (act.kind === 'install-fault' || act.kind === 'isolate')
    return [{ kind: 'remove-fault', fault: act.fault }];
  if (!('hosts' in act) || act.kind === 'crash-at' || isFaultEnding(act)) return [];
  const endAction = END_ACTIONS[act.kind];
  if (endAction === undefined) return [];
  // Hosts that are picked at run time are referred to through the act that picked them.
  const hosts: HostSelector =
    act.hosts.kind === 'numbers' ? act.hosts : { kind: 'chosen-by', act: act.number };
  return [{ ...endAction, hosts }];
}
