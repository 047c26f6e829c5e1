/**
 * A shrinking pass for runs with dozens of faults. Without any early fault, such a run elects other leaders, so that all
 * later faults miss, and delta debugging gets nowhere. But mostly the early faults have only dealt the roles. So this pass
 * plays the last few faults right after the start, with each host in each role. Such runs are short, too.
 */

import { must } from '../../base/lib/assert.ts';
import { rotate } from '../../base/lib/order.ts';
import { withTick } from '../../scenario/faults/hosts/crash-point.ts';
import { isStandby } from '../../scenario/processes.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { type Act, isBusyAct } from '../../sim/acts/act.ts';
import { groupActs, isHealing } from './act-groups.ts';
import { changeHosts } from './act-hosts.ts';
import { getInterval, withFaults } from './rounds.ts';
import type { ShrinkSearch } from './search.ts';

/** How many of the last faults a candidate has. */
const FAULT_COUNTS = [3, 5, 8, 13];
const TRIES_PER_COUNT = 12;

export function moveLastFaults(search: ShrinkSearch): void {
  const scenario = search.best;
  const faults = groupActs(scenario).filter(
    (group) => !isHealing(group) && !group.some(isBusyAct) && group[0]?.kind !== 'request',
  );
  for (let attempt = 0; attempt < TRIES_PER_COUNT; attempt += 1)
    for (const count of FAULT_COUNTS) {
      const fromTick = faults.at(-count)?.[0]?.at ?? 0;
      // Many faults may begin in one tick.
      if (
        2 * faults.filter(([act]) => (act?.at ?? 0) >= fromTick).length > faults.length ||
        count > faults.length
      )
        continue;
      if (search.keepIfFails(moveToStart(scenario, fromTick, attempt))) return moveLastFaults(search);
    }
}

/** Keeps what begins from this tick on. Each attempt has other roles, and other ticks and so other latencies. */
function moveToStart(scenario: Scenario, fromTick: number, attempt: number): Scenario {
  const interval = getInterval(scenario);
  // Some clusters need longer to elect their first leader, or need more data.
  const leadTicks = (attempt % 2 === 0 ? 2 * interval : 0) + (interval >> 2);
  const spareTicks = Math.max(0, fromTick - (scenario.workload?.startTick ?? 0) - leadTicks);
  const cutTicks = Math.max(0, spareTicks - (spareTicks % interval) - attempt);
  const kept = new Set(
    groupActs(scenario)
      .filter((group) => !isHealing(group) && group.every(({ at }) => at >= fromTick))
      .flat(),
  );
  const rotateHost = (host: number): number => {
    const service = scenario.hosts[host - 1]?.process?.service;
    const peers = scenario.hosts.flatMap(({ number, process }) =>
      process?.service === service && isStandby(scenario.hosts, number) === isStandby(scenario.hosts, host)
        ? [number]
        : [],
    );
    return must(rotate(peers, attempt)[peers.indexOf(host)], 'a peer');
  };
  const acts = scenario.acts
    .filter((act) => kept.has(act))
    .map((act): Act => {
      const moved = withTick(act, act.at - cutTicks);
      if (moved.kind === 'request' && moved.by !== undefined) return { ...moved, by: rotateHost(moved.by) };
      return changeHosts(moved, (hosts) => hosts.map(rotateHost).sort((a, b) => a - b)) ?? moved;
    });
  return withFaults(scenario, acts);
}
