/** Finds the crash point that has caused a failure. A run has many, and a loss shows only at its end, so this may take more runs. */

import { must } from '../../../base/lib/assert.ts';
import { formatCount } from '../../../base/lib/words.ts';
import type { TraceWitness } from '../../../check/trace/witness.ts';
import type { Act, CrashAtAct } from '../../../sim/scenario/act.ts';
import { DEFAULT_RECOVERY_TICKS } from '../../../sim/scenario/rounds/failover.ts';
import { listServerHosts, type Scenario } from '../../../sim/scenario/scenario.ts';
import { hostNumber } from '../../../sim/world/node-ids.ts';
import {
  type CrashPointEvent,
  formatCrashAtPoint,
  formatTear,
  isTear,
} from '../../explain/trail/crash-point.ts';
import type { WatchedRun } from '../../explain/trail/sighting.ts';
import { findTrail } from '../../explain/trail/trail.ts';
import { createWording } from '../../run/create-wording.ts';
import { judgeRun } from '../../run/judge-run.ts';
import { runUntilFailure } from '../../run/run-until-failure.ts';
import { sortActs } from '../../shrink/act-groups.ts';
import { findDecisiveCrash } from '../../shrink/crash-points.ts';
import { type Schedule, toSchedule } from '../explore/rounds/plan.ts';
import { examineLoss } from './last-copy.ts';
import type { Diagnosis } from './run-failure.ts';

const CHECKERS = ['acknowledged-writes', 'recovery', 'no-panic'];
/** A failing run uses all its time for recovery. So the search allows less, and only its result is confirmed with the whole time. */
const MAX_RECOVERY_FAILOVERS = 8;
/** The runs of the search, times the hosts of each. A right guess needs two runs, and two more confirm the result. */
const MAX_HOST_RUNS = 9;
/** Any crash loses such a write. */
const CLEAR_CAUSES = ['memory', 'unsynced'];
const REMOVING_CALLS = ['empty', 'truncate', 'unlink', 'rename'];

/** What any worker needs of a failed run to find its crash point. */
export interface CrashEvidence extends Pick<Scenario, 'seed' | 'expectations'> {
  readonly schedule: Schedule;
  readonly checker: string;
  readonly witness: TraceWitness;
  readonly stops: readonly CrashPointEvent[];
  /** When the harm was probably done. */
  readonly suspectTick: number | undefined;
}

export function withCrashPoint(diagnosis: Diagnosis, summary: string | undefined): Diagnosis {
  return summary ? { ...diagnosis, summary, generalSummary: diagnosis.summary } : diagnosis;
}

/** The record suffices if a host was stopped at the very call that removed the last copy of a write. */
export function examineCrashes(
  run: WatchedRun,
  checker: string,
  witness: TraceWitness | undefined,
  diagnosis: Diagnosis,
): { readonly diagnosis: Diagnosis; readonly crashes?: CrashEvidence } {
  const { scenario, events } = run;
  const stops = events.filter((event) => event.kind === 'crash-point-reached');
  const needsNoPoint = CLEAR_CAUSES.includes(diagnosis.id);
  if (!witness || stops.length === 0 || !CHECKERS.includes(checker) || needsNoPoint) return { diagnosis };
  const suspectTick =
    checker === 'acknowledged-writes'
      ? examineLoss(run, witness, []).removalTick
      : stops.findLast(({ node, tick }) => node === witness.node && tick <= (witness.events[0]?.tick ?? tick))
          ?.tick;
  const stop = stops.find(({ tick, call }) => tick === suspectTick && REMOVING_CALLS.includes(call));
  const act = scenario.acts
    .filter((one) => one.kind === 'crash-at')
    .find((one) => stop && isStopOf(one, stop));
  if (act && diagnosis.id === 'removed' && isFirstSinceWritten(run, witness, act, stops))
    return { diagnosis: withCrashPoint(diagnosis, formatBlame(scenario, act, stops, witness)) };
  // The crashes before a write have seldom lost it, unless the last one has left a torn record.
  const writtenTick = findWrittenTick(run, witness) ?? 0;
  const previous = stops.findLast(({ tick }) => tick < writtenTick);
  const next = stops.find(({ tick }) => tick >= (witness.events[0]?.tick ?? 0));
  const saved = { seed: scenario.seed, expectations: scenario.expectations, schedule: toSchedule(scenario) };
  return {
    diagnosis,
    crashes: {
      ...saved,
      checker,
      witness: { ...witness, events: [] },
      stops,
      suspectTick: suspectTick ?? (isTear(scenario, previous) ? previous : next)?.tick,
    },
  };
}

function findWrittenTick(run: WatchedRun, witness: TraceWitness): number | undefined {
  return findTrail(run, witness)?.sightings.findLast(({ kind }) => kind === 'written')?.tick;
}

/** After an earlier crash, the removed copy may have been a leftover that the store no longer read. */
function isFirstSinceWritten(
  run: WatchedRun,
  witness: TraceWitness,
  act: CrashAtAct,
  stops: readonly CrashPointEvent[],
): boolean {
  const writtenTick = findWrittenTick(run, witness) ?? Infinity;
  const first = stops.find(({ tick }) => tick >= writtenTick);
  return first !== undefined && isStopOf(act, first);
}

/** Returns undefined if another fault is decisive, if the same crash does harm at an ordinary moment too, or if the runs are used up. */
export function blameCrashPoint(
  scenario: Scenario,
  { checker, witness, stops, suspectTick }: CrashEvidence,
): string | undefined {
  const { failoverTicks = Infinity } = scenario.roundLimits ?? {};
  const recoveryTicks = Math.min(
    scenario.recoveryTicks ?? DEFAULT_RECOVERY_TICKS,
    MAX_RECOVERY_FAILOVERS * failoverTicks,
  );
  // Servers may die for several reasons in one run. Of the hosts that stay down, a witness names only the first, so
  // one that names a later host shows that this one has started.
  const toHost = (node = 1): number => hostNumber(node, scenario.hosts.length);
  const isSame = ({ kind, cause, node }: TraceWitness): boolean =>
    kind === witness.kind &&
    (checker === 'no-panic' ? `${cause}` === `${witness.cause}` : toHost(node) <= toHost(witness.node));
  const findWitness = (candidate: Scenario): TraceWitness | undefined => {
    let found: TraceWitness | undefined;
    runUntilFailure(() => {
      const { rows } = judgeRun(candidate);
      found = rows.find((row) => row.checker === checker && row.witness && isSame(row.witness))?.witness;
    });
    return found;
  };
  let [shortest, runsLeft] = [scenario, Math.max(2, MAX_HOST_RUNS / listServerHosts(scenario).length)];
  const fails = (candidate: Scenario): boolean => {
    if (--runsLeft < 0) return false;
    const found = findWitness({ ...candidate, recoveryTicks });
    if (found) shortest = candidate;
    return found !== undefined;
  };
  const act = findDecisiveCrash(scenario, fails, suspectTick);
  if (!act || runsLeft < 0 || !stops.some((stop) => isStopOf(act, stop))) return undefined;
  if (findWitness(withoutPoint(shortest, act))) return undefined;
  const confirmed = shortest === scenario ? witness : findWitness(shortest);
  return confirmed && formatBlame(scenario, act, stops, witness, confirmed);
}

function isStopOf({ at, points }: CrashAtAct, { actTick, point }: CrashPointEvent): boolean {
  return actTick === at && points.includes(point);
}

/** @param confirmed the witness of a run that ends after this crash */
function formatBlame(
  scenario: Scenario,
  act: CrashAtAct,
  allStops: readonly CrashPointEvent[],
  witness: TraceWitness,
  confirmed?: TraceWitness,
): string {
  const stops = allStops.filter((stop) => isStopOf(act, stop));
  // Later crashes may change the count, and the reader sees only the whole run.
  const { lostCount } = witness;
  const scope = lostCount === confirmed?.lostCount ? '' : ' in all';
  const listHosts = (some: typeof stops): readonly number[] =>
    [...new Set(some.map(({ node }) => hostNumber(node, scenario.hosts.length)))].sort((a, b) => a - b);
  const harm = lostCount
    ? `${formatCount(lostCount, 'acknowledged write is', 'acknowledged writes are')} lost${scope}`
    : (witness.summary ?? witness.kind);
  const wording = createWording(scenario);
  const others =
    act.hosts.kind === 'numbers' ? act.hosts.numbers.filter((host) => !listHosts(stops).includes(host)) : [];
  const formatStops = (some: typeof stops): string =>
    formatCrashAtPoint(must(some[0], 'a stop'), listHosts(some), wording);
  // The power failure of a delayed crash loses a write of the killed process, so that kill belongs to the story.
  const previous = scenario.acts.findLast(
    ({ kind, at }) => at < act.at && kind !== 'request' && kind !== 'burst',
  );
  const isDelayed = previous?.kind === 'crash-at' && previous.effect === 'kill' && act.unsynced === 'newest';
  const kills = isDelayed ? allStops.filter((stop) => isStopOf(previous, stop)) : [];
  const kill = kills.length > 0 ? `${formatStops(kills)}; after the restart, ` : '';
  const tear = formatTear(scenario, stops[0]);
  const advice = tear && lostCount ? ' (if the file is a log, a start must cut off the torn record)' : '';
  return `${kill}${formatStops(stops)}${tear}${others.length > 0 ? `, and ${wording.names(others)} then ${others.length > 1 ? 'go' : 'goes'} down too` : ''}; ${harm}${advice}`;
}

/** Lets the hosts go down just before the heal instead. */
function withoutPoint(scenario: Scenario, act: CrashAtAct): Scenario {
  const { effect: kind, number, hosts, unsynced } = act;
  const plain: Act = {
    kind,
    at: (scenario.heal?.at ?? scenario.endTick) - 1,
    number,
    hosts,
    ...(unsynced && { unsynced }),
  };
  return { ...scenario, acts: sortActs(scenario.acts.map((other) => (other === act ? plain : other))) };
}
