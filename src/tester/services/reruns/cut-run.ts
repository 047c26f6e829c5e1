/**
 * Cuts a failing run after the last fault that its failure needs. A run repeats, so each candidate is the very run that
 * has failed, until it heals early.
 */

import { catchError } from '../../../base/lib/attempt.ts';
import type { TraceWitness } from '../../../check/trace/witness.ts';
import type { WatchedRun } from '../../../runner/explain/explainer.ts';
import { endsSetUp } from '../../../runner/explain/steps/describe-fault.ts';
import type { JudgedRow } from '../../../runner/run/judge.ts';
import { runUntilFailure } from '../../../runner/run/run-until-failure.ts';
import { groupActs } from '../../../runner/shrink/act-groups.ts';
import { CRASH_KINDS, findLastNeededFault } from '../../../runner/shrink/crash-points.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { Act } from '../../../sim/acts/act.ts';
import type { TraceEvent } from '../../../sim/trace/event.ts';
import { hostNumber } from '../../../sim/world/node-ids.ts';
import { TracerError } from '../../../systems/sandbox/tracer-error.ts';
import { chooseCrashes } from '../explain/trail/choose-crashes.ts';
import { isStop, listPeriods, type Period } from '../explain/trail/periods.ts';

/** What another run must show to count as the same failure. It is plain data, since another worker may cut the run. */
export interface Symptom {
  readonly checker: string;
  readonly kind: string;
  readonly cause: string;
  readonly host: number;
  /** When the first lost write was sent, or 0. */
  readonly writeTick: number;
}

export function toSymptom({ hosts }: Scenario, checker: string, witness: TraceWitness): Symptom {
  const { kind, cause, node = 1, lostCount, events } = witness;
  const writeTick = lostCount ? (events[0]?.tick ?? 0) : 0;
  return { checker, kind, cause: `${cause}`, host: hostNumber(node, hosts.length), writeTick };
}

/**
 * Servers may die for several reasons in one run. Of the hosts that stay down, a witness names only the first, so one that
 * names a later host shows that this one has started. A later write may be lost to another bug, but a shorter run can
 * show the loss of an earlier one, whose key it no longer overwrites.
 */
export function showsSymptom(scenario: Scenario, { checker, witness }: JudgedRow, symptom: Symptom): boolean {
  if (checker !== symptom.checker || witness?.kind !== symptom.kind) return false;
  const { cause, host, writeTick } = toSymptom(scenario, checker, witness);
  return (
    writeTick <= symptom.writeTick &&
    (checker === 'no-panic' ? cause === symptom.cause : host <= symptom.host)
  );
}

/** Returns when the harm was probably done, as the scenario counts, or undefined if the run cannot be cut. */
export function findSuspectTick(run: WatchedRun, checker: string, witness: TraceWitness): number | undefined {
  if (witness.isOfBaseline || !run.scenario.heal) return undefined;
  const stops = listPeriods(run).filter(isStop);
  const [first, last] = [witness.events[0]?.tick ?? 0, witness.events.at(-1)?.tick ?? 0];
  const toPlanned = (tick: number): number => tick - (run.events.find(endsSetUp)?.tick ?? 0);
  // A failure that shows before the heal needs no later fault.
  if (toPlanned(last) < run.scenario.heal.at) return toPlanned(last);
  const suspect =
    chooseCrashes(run, checker, witness).at(-1)?.period ??
    stops.find(({ from }) => from.tick >= Math.min(first, findLastWriteTick(run)));
  const fault = suspect && findFault(run, suspect)?.[0];
  // Many stores fail after any crash, so the first one is the default suspect.
  const firstCrash = run.scenario.acts.find(({ kind }) => CRASH_KINDS.includes(kind));
  return (fault ?? firstCrash)?.at ?? (toPlanned(first) < run.scenario.heal.at ? toPlanned(first) : 0);
}

/** A store that accepts no write any more was probably ruined by the next crash. */
function findLastWriteTick({ events }: WatchedRun): number {
  const writes = new Set(
    events.flatMap((one) => (one.kind === 'requested' && one.operation.kind !== 'read' ? one.request : [])),
  );
  const isWritten = (one: TraceEvent): boolean =>
    one.kind === 'replied' && one.outcome.kind === 'ok' && writes.has(one.request);
  return events.findLast(isWritten)?.tick ?? Infinity;
}

/**
 * Returns the shortest run that was seen to fail, or undefined if no shorter run has failed.
 * @param replay returns its run only if that fails in the same way
 * @param mayRun is asked before each run
 */
export function cutRun<Run>(
  scenario: Scenario,
  suspectTick: number,
  replay: (candidate: Scenario) => Run | undefined,
  mayRun: () => boolean,
): Run | undefined {
  let shortest: Run | undefined;
  const fails = (candidate: Scenario): boolean => {
    const run = mayRun() ? attemptRerun(() => replay(candidate)) : undefined;
    shortest = run ?? shortest;
    return run !== undefined;
  };
  const suspectsCrash = scenario.acts.some(({ kind, at }) => CRASH_KINDS.includes(kind) && at <= suspectTick);
  const kinds = suspectsCrash ? CRASH_KINDS : scenario.acts.map(({ kind }) => kind);
  findLastNeededFault(scenario, fails, suspectTick, kinds);
  return shortest;
}

/** An error in a rerun must not cost the report of the run itself. */
export function attemptRerun<Run>(play: () => Run): Run | undefined {
  let run: Run | undefined;
  catchError(TracerError, () => runUntilFailure(() => (run = play())));
  return run;
}

/** Returns the acts of the fault with which a period begins. A process that ends by itself has none. */
export function findFault(
  { scenario, events }: WatchedRun,
  { halt, from, condition }: Period,
): readonly Act[] | undefined {
  const tick = from.tick - (events.find(endsSetUp)?.tick ?? 0);
  return groupActs(scenario).find(([act]) =>
    halt
      ? act?.kind === 'crash-at' && act.at === halt.actTick
      : act?.at === tick &&
        condition !== 'leading' &&
        !['request', 'burst', 'heal', 'crash-at'].includes(act.kind),
  );
}
