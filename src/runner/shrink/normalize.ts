/** Shrinking passes that reset values to their defaults, so that the resulting scenario file is shorter. */

import { NUMBERS_PER_ENTRY } from '../../scenario/faults/expansion/expansion.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Act } from '../../sim/acts/act.ts';
import type { HostSelector } from '../../sim/acts/host-selector.ts';
import { NETWORK_FAULTS } from '../../sim/acts/link-fault.ts';
import { groupActs, isHealing, sortActs } from './act-groups.ts';
import type { ShrinkSearch } from './search.ts';

/** The default startup rate, for scenarios that give no start times. */
const HOSTS_STARTED_PER_TICK = 4;

/** Resets the hosts' start ticks to the default, and drops the scenario's remarks. */
export function resetStartTicksAndRemarks(search: ShrinkSearch): void {
  const { best } = search;
  // Maelstrom's built-in services keep their start ticks.
  const hosts = best.hosts.map((host, index) =>
    host.service === undefined ? { ...host, startTick: Math.floor(index / HOSTS_STARTED_PER_TICK) } : host,
  );
  search.keepIfFails({ ...best, hosts, remarks: [] });
}

/**
 * Gives the acts (scheduled faults and requests) their default, position-based numbers, so that the file can
 * omit them. An act's random choices depend on its number, so the old numbers stay if the failure needs them.
 */
export function resetActNumbers(search: ShrinkSearch): void {
  if (search.best.acts.length > 0) search.keepIfFails(renumberActs(search.best));
}

/** Returns the numbers that the acts get from their position in a file, and the new link fault IDs. */
function assignNumbers(scenario: Scenario) {
  const numberByAct = new Map<Act, number>();
  const newFaultIds = new Map<number, number>();
  // A file lists neither the final heal nor the permanent network faults among its entries.
  const entries = groupActs(scenario).filter((group) => !isHealing(group) && !group.some(isPermanent));
  for (const [entryIndex, group] of entries.entries())
    for (const [actIndex, act] of group.entries()) {
      // Each entry of the file owns a block of numbers. Block 0 is that of the permanent network faults.
      const number = (entryIndex + 1) * NUMBERS_PER_ENTRY + actIndex;
      numberByAct.set(act, number);
      // A link fault's ID is the number of the act that installs it.
      if (actIndex === 0 && 'fault' in act) newFaultIds.set(act.fault, number);
    }
  return { numberByAct, newFaultIds };
}

/** Renumbers the acts and requests, and updates the references to them. */
export function renumberActs(scenario: Scenario): Scenario {
  const { numberByAct, newFaultIds } = assignNumbers(scenario);
  const newNumberByOld = new Map([...numberByAct].map(([act, number]) => [act.number, number]));
  let requestCount = 0;
  const acts = scenario.acts.map((act): Act => {
    const renumbered = { ...act, number: numberByAct.get(act) ?? act.number };
    if (renumbered.kind === 'request') {
      requestCount += 1;
      return { ...renumbered, request: requestCount - 1 };
    }
    if ('fault' in renumbered)
      return { ...renumbered, fault: newFaultIds.get(renumbered.fault) ?? renumbered.fault };
    return 'hosts' in renumbered
      ? { ...renumbered, hosts: renumberSelector(renumbered.hosts, newNumberByOld) }
      : renumbered;
  });
  return { ...scenario, acts: sortActs(acts) };
}

/** Whether the act installs one of the scenario's permanent network faults, which have reserved numbers. */
function isPermanent(act: Act): boolean {
  return act.kind === 'install-fault' && act.at === 0 && act.number < NETWORK_FAULTS.length;
}

/** A `chosen-by` selector refers by number to the act whose hosts it reuses. */
function renumberSelector(selector: HostSelector, newNumberByOld: ReadonlyMap<number, number>): HostSelector {
  if (selector.kind !== 'chosen-by') return selector;
  return { kind: 'chosen-by', act: newNumberByOld.get(selector.act) ?? selector.act };
}
