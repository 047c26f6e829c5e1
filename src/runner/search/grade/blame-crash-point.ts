/** Finds the crash point that has caused a failure. A run has many, and a loss shows only at its end, so this takes more runs. */

import { formatCount } from '../../../base/lib/words.ts';
import type { TraceWitness } from '../../../check/trace/witness.ts';
import type { Act, CrashAtAct } from '../../../sim/scenario/act.ts';
import { DEFAULT_RECOVERY_TICKS } from '../../../sim/scenario/rounds/failover.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { hostNumber } from '../../../sim/world/node-ids.ts';
import { formatCrashAtPoint } from '../../explain/trail/crash-point.ts';
import type { WatchedRun } from '../../explain/trail/sighting.ts';
import { createWording } from '../../run/create-wording.ts';
import { judgeRun } from '../../run/judge-run.ts';
import type { JudgedRow } from '../../run/judged-row.ts';
import { runUntilFailure } from '../../run/run-until-failure.ts';
import { sortActs } from '../../shrink/act-groups.ts';
import { findDecisiveCrash } from '../../shrink/crash-points.ts';

const CHECKERS = ['acknowledged-writes', 'recovery', 'no-panic'];
/** A failing run uses all its time for recovery. So the search allows less, and only its result is confirmed with the whole time. */
const MAX_RECOVERY_FAILOVERS = 8;

const rowsByRun = new WeakMap<Scenario, Map<string, readonly JudgedRow[]>>();

/** Returns undefined if another fault is decisive, or if the same crash does harm at an ordinary moment too. */
export function blameCrashPoint(
  { scenario, events }: WatchedRun,
  checker: string,
  witness: TraceWitness,
  suspectTick: number | undefined,
): string | undefined {
  const allStops = events.filter((event) => event.kind === 'crash-point-reached');
  if (allStops.length === 0 || !CHECKERS.includes(checker)) return undefined;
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
  const findWitness = (candidate: Scenario): TraceWitness | undefined =>
    judgeOnce(scenario, candidate).find(
      (row) => row.checker === checker && row.witness && isSame(row.witness),
    )?.witness;
  let shortest = scenario;
  const fails = (candidate: Scenario): boolean => {
    const found = findWitness({ ...candidate, recoveryTicks });
    if (found) shortest = candidate;
    return found !== undefined;
  };
  const act = findDecisiveCrash(scenario, fails, suspectTick);
  if (act === undefined) return undefined;
  const stops = allStops.filter(({ actTick, point }) => actTick === act.at && act.points.includes(point));
  if (stops[0] === undefined || findWitness(withoutPoint(shortest, act))) return undefined;
  const confirmed = shortest === scenario ? witness : findWitness(shortest);
  if (confirmed === undefined) return undefined;
  // Later crashes may change the count, and the reader sees only the whole run.
  const { lostCount } = witness;
  const scope = lostCount === confirmed.lostCount ? '' : ' in all';
  const hosts = new Set(stops.map(({ node }) => toHost(node)));
  const harm = lostCount
    ? `${formatCount(lostCount, 'acknowledged write is', 'acknowledged writes are')} lost${scope}`
    : (witness.summary ?? witness.kind);
  const wording = createWording(scenario);
  const others = act.hosts.kind === 'numbers' ? act.hosts.numbers.filter((host) => !hosts.has(host)) : [];
  const crash = formatCrashAtPoint(
    stops[0],
    [...hosts].sort((a, b) => a - b),
    wording,
  );
  return `${crash}${others.length > 0 ? `, and ${wording.names(others)} then ${others.length > 1 ? 'go' : 'goes'} down too` : ''}; ${harm}`;
}

/** The failures of one run mostly ask for the same shorter runs. */
function judgeOnce(scenario: Scenario, candidate: Scenario): readonly JudgedRow[] {
  const known = rowsByRun.get(scenario) ?? new Map<string, readonly JudgedRow[]>();
  rowsByRun.set(scenario, known);
  const key = JSON.stringify([candidate.recoveryTicks, candidate.acts]);
  if (!known.has(key)) runUntilFailure(() => void known.set(key, judgeRun(candidate).rows));
  return known.get(key) ?? [];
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
