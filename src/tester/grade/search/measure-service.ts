/** Measures how well a cluster has served its clients during the faults of a run, and how soon after them. */

import { must } from '../../../base/lib/assert.ts';
import type { Access } from '../../../check/recovery/accesses.ts';
import { isAccepted } from '../../../check/recovery/hosts.ts';
import type { TraceIndex } from '../../../check/trace/trace-index.ts';
import type { WatchedRun } from '../../../runner/explain/explainer.ts';
import { listAccesses } from '../../../runner/run/recovery/judge-recovery.ts';
import { FIRST_PROBE_ID, getRequestInterval } from '../../../sim/workloads/workload-plan.ts';
import type { Round } from '../../plan/rounds/scripts.ts';
import { listPeriods } from '../../services/explain/trail/periods.ts';

export interface Service {
  /** How many turns the clients had while a fault lasted, and how many operations succeeded in them. */
  readonly turns: number;
  readonly successes: number;
  /** The longest time from the end of a fault until the cluster served as in its baseline. */
  readonly recoveryMs: number | undefined;
}

/** @param isCalm whether the whole load counts, as the measure for the runs with faults */
export function measureService(run: WatchedRun, trace: TraceIndex, isCalm: boolean, first?: Round): Service {
  const { scenario } = run;
  const intervalTicks = getRequestInterval(must(scenario.workload, 'a workload'));
  const loadEnd = trace.healed?.event.tick ?? 0;
  const accesses = [
    ...new Map(listAccesses(trace, scenario).map((one) => [one.call.position, one])).values(),
  ];
  const load = accesses.filter(
    ({ call: { event } }) => event.kind === 'called' || event.request < FIRST_PROBE_ID,
  );
  const firstTick = load[0]?.call.event.tick ?? 0;
  const countTurnsBefore = (tick: number): number => Math.ceil((tick - firstTick) / intervalTicks);
  const outages = isCalm ? [] : listOutages(run);
  // The later steps of a row for all hosts leave some of them up.
  const measured = first?.target === 'all' ? outages.slice(0, 1) : outages;
  const counts = (isCalm ? [{ from: firstTick, to: loadEnd }] : measured).map(({ from, to }) => {
    // The requests of the last turn may have had no time for their responses.
    const end = Math.max(from, Math.min(to, loadEnd) - intervalTicks);
    const sent = load.filter(({ call: { event } }) => from <= event.tick && event.tick < end);
    return {
      turns: countTurnsBefore(end) - countTurnsBefore(from),
      successes: sent.filter((access) => isServed(access) && getEndTick(access) <= to).length,
    };
  });
  const served = accesses.filter(isServed).sort((a, b) => getEndTick(a) - getEndTick(b));
  const waits = outages.flatMap(({ to }, index) => {
    const wait = measureWait(served, to, scenario.baseline?.norm?.reading ?? 1);
    return wait === undefined ? [] : Math.min(wait, (outages[index + 1]?.from ?? Infinity) - to);
  });
  return {
    turns: counts.reduce((sum, { turns }) => sum + turns, 0),
    successes: counts.reduce((sum, { successes }) => sum + successes, 0),
    recoveryMs: waits.length === 0 ? undefined : Math.max(...waits),
  };
}

/** Joins the faults that overlap. */
function listOutages(run: WatchedRun): readonly { readonly from: number; readonly to: number }[] {
  const servers = must(run.scenario.roundLimits, 'rounds').servers;
  const outages: { from: number; to: number }[] = [];
  for (const { condition, hosts, from, to: { tick: to } = { tick: Infinity } } of listPeriods(run)) {
    if (condition === 'leading' || hosts.some((host) => !servers.includes(host))) continue;
    // What the field `network` states is there from the start.
    if (hosts.length === 0 && from.tick === 0) continue;
    const last = outages.at(-1);
    if (last !== undefined && from.tick <= last.to) last.to = Math.max(last.to, to);
    else outages.push({ from: from.tick, to });
  }
  return outages;
}

function measureWait(served: readonly Access[], from: number, hostCount: number): number | undefined {
  const hosts = new Set<number>();
  let hasWritten = false;
  for (const access of served.filter((one) => getEndTick(one) > from)) {
    hosts.add(access.call.event.node);
    hasWritten ||= isAccepted(access);
    if (hasWritten && hosts.size >= hostCount) return getEndTick(access) - from;
  }
  return undefined;
}

function isServed(access: Access): boolean {
  return access.outcome === 'ok' || isAccepted(access);
}

function getEndTick({ end }: Access): number {
  return end?.event.tick ?? Infinity;
}
