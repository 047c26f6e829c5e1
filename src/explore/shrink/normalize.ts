/** Shrinking passes that reset values to their defaults, so that the resulting scenario file is shorter. */
import type { Act } from '../../scenario/act.ts';
import { NETWORK_FAULTS } from '../../scenario/expand/acts.ts';
import { NUMBERS_PER_ENTRY } from '../../scenario/expand/expansion.ts';
import type { HostSelector } from '../../scenario/host-selector.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { groupActs, isHealing, sortActs } from './act-groups.ts';
import type { ShrinkSearch } from './search.ts';

/** The default startup rate, for scenarios that give no start times. */
const HOSTS_STARTED_PER_TICK = 4;

/** Resets the hosts' start ticks to the default, and drops the scenario's remarks. */
export function startHostsTogether(search: ShrinkSearch): void {
  const { best } = search;
  if (best.hosts[0]?.process !== undefined) return;
  const hosts = best.hosts.map((host, index) =>
    host.service === undefined ? { ...host, startTick: Math.floor(index / HOSTS_STARTED_PER_TICK) } : host,
  );
  search.keepIfFails({ ...best, hosts, remarks: [] });
}

/**
 * Gives the acts (scheduled faults and requests) their default, position-based numbers, so that the file can
 * omit them. An act's random choices depend on its number, so the old numbers stay if the failure needs them.
 */
export function simplifyNumbers(search: ShrinkSearch): void {
  if (search.best.acts.length > 0) search.keepIfFails(renumberActs(search.best));
}

function renumberActs(scenario: Scenario): Scenario {
  const numberByAct = new Map<Act, number>();
  const newFaultIds = new Map<number, number>();
  groupActs(scenario)
    .filter((group) => !isHealing(group) && !group.some(isPermanent))
    .forEach((group, groupIndex) => {
      group.forEach((act, actIndex) => {
        const number = (groupIndex + 1) * NUMBERS_PER_ENTRY + actIndex;
        numberByAct.set(act, number);
        if (actIndex === 0 && 'fault' in act) newFaultIds.set(act.fault, number);
      });
    });
  const newNumbers = new Map([...numberByAct].map(([act, number]) => [act.number, number]));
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
      ? { ...renumbered, hosts: renumberSelector(renumbered.hosts, newNumbers) }
      : renumbered;
  });
  return { ...scenario, acts: sortActs(acts) };
}

/** Whether the act installs one of the scenario's permanent network faults, which have reserved numbers. */
function isPermanent(act: Act): boolean {
  return act.kind === 'install-fault' && act.at === 0 && act.number < NETWORK_FAULTS.length;
}

function renumberSelector(selector: HostSelector, newNumbers: ReadonlyMap<number, number>): HostSelector {
  if (selector.kind !== 'chosen-by') return selector;
  return { kind: 'chosen-by', act: newNumbers.get(selector.act) ?? selector.act };
}
