/** Tells in which roles the hosts of a run were silent in the end, and from which roles a host has come to serve. */

import { listAnsweringHosts } from '../../../check/recovery/hosts.ts';
import type { TraceIndex } from '../../../check/trace/trace-index.ts';
import type { WatchedRun } from '../../../runner/explain/explainer.ts';
import type { JudgedRow } from '../../../runner/run/judged-row.ts';
import { listAccesses } from '../../../runner/run/recovery/judge-recovery.ts';
import { listTargetHosts } from '../../../scenario/scenario.ts';
import { findServer } from '../../../sim/trace/event.ts';
import { listFaultPeriods } from '../../../sim/trace/fault-periods.ts';
import { hostNumber } from '../../../sim/world/node-ids.ts';

/** The number of a host that has not served yet, or what has happened to a former primary of a service. */
type Role = number | `${'restarted' | 'demoted'} ${string}`;

/** `silent` is empty unless those hosts alone have left `recovery` undecided. */
export type HostRoles = Readonly<Record<'serving' | 'silent', readonly Role[]>>;

export function findHostRoles(
  trace: TraceIndex,
  { scenario, events }: WatchedRun,
  rows: readonly JudgedRow[],
): HostRoles {
  const { hosts, baseline } = scenario;
  const { answering = Infinity } = baseline?.norm ?? {};
  if (answering >= listTargetHosts(scenario).length) return { serving: [], silent: [] };
  const stops = listFaultPeriods(events, (node) => hostNumber(node, hosts.length)).filter(
    ({ kind }) => kind === 'down' || kind === 'stopped',
  );
  const [servedAt, answeredAt] = [new Map<number, number>(), new Map<number, number>()];
  const findRole = (host: number, tick: number): Role => {
    const since = servedAt.get(host);
    if (since === undefined) return host;
    const hasStopped = stops.some(
      (stop) => stop.host === host && since <= stop.from.tick && stop.from.tick < tick,
    );
    return `${hasStopped ? 'restarted' : 'demoted'} ${hosts[host - 1]?.process?.service}`;
  };
  const serving = new Set<Role>();
  for (const access of listAccesses(trace, scenario)) {
    const { tick } = access.call.event;
    for (const host of listAnsweringHosts([access])) answeredAt.set(host, tick);
    const host = findServer(access.end?.event);
    if (host === undefined || access.outcome !== 'ok') continue;
    const since = servedAt.get(host);
    // A former primary has only come back if other hosts had taken all the places meanwhile.
    if (
      since === undefined ||
      [...answeredAt].filter(([other, at]) => other !== host && at > since).length >= answering
    )
      serving.add(findRole(host, tick));
    servedAt.set(host, tick);
  }
  return {
    serving: [...serving],
    silent: rows.flatMap(({ silentHosts = [] }) => silentHosts.map((host) => findRole(host, Infinity))),
  };
}
