/** Shrinking passes that change values to their defaults, so that the file of the result is shorter. */
import type { Act } from '../../scenario/act.ts';
import { NETWORK_FAULTS } from '../../scenario/expand/acts.ts';
import { NUMBERS_PER_ENTRY } from '../../scenario/expand/expansion.ts';
import type { HostSelector } from '../../scenario/host-selector.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { groupActs, isHealing, sortActs } from './act-groups.ts';
import type { ShrinkSearch } from './search.ts';

/** Starts all hosts at once, and removes remarks. Settings are kept, since they are what the scenario tests. */
export function startHostsTogether(search: ShrinkSearch): void {
  const { best } = search;
  if (best.hosts[0]?.process !== undefined) return;
  // Four hosts start in each tick, as in scenarios without start times.
  const hosts = best.hosts.map((host, index) =>
    host.service === undefined ? { ...host, startTick: Math.floor(index / 4) } : host,
  );
  search.keepIfFails({ ...best, hosts, remarks: [] });
}

/**
 * Numbers acts by their position, so that the file need not contain their numbers. The random choices of an act
 * depend on its number: if that matters, it is kept.
 */
export function simplifyNumbers(search: ShrinkSearch): void {
  if (search.best.acts.length > 0) search.keepIfFails(renumberActs(search.best));
}

function renumberActs(scenario: Scenario): Scenario {
  const numbers = new Map<Act, number>();
  const faults = new Map<number, number>();
  groupActs(scenario)
    .filter((group) => !isHealing(group) && !group.some(isPermanent))
    .forEach((group, groupIndex) => {
      group.forEach((act, actIndex) => {
        const number = (groupIndex + 1) * NUMBERS_PER_ENTRY + actIndex;
        numbers.set(act, number);
        if (actIndex === 0 && 'fault' in act) faults.set(act.fault, number);
      });
    });
  const newNumbers = new Map([...numbers].map(([act, number]) => [act.number, number]));
  let requests = 0;
  const acts = scenario.acts.map((act): Act => {
    const renumbered = { ...act, number: numbers.get(act) ?? act.number };
    if (renumbered.kind === 'request') {
      requests += 1;
      return { ...renumbered, request: requests - 1 };
    }
    if ('fault' in renumbered)
      return { ...renumbered, fault: faults.get(renumbered.fault) ?? renumbered.fault };
    return 'hosts' in renumbered
      ? { ...renumbered, hosts: renumberSelector(renumbered.hosts, newNumbers) }
      : renumbered;
  });
  return { ...scenario, acts: sortActs(acts) };
}

/** Permanent properties of the network have fixed numbers. */
function isPermanent(act: Act): boolean {
  return act.kind === 'install-fault' && act.at === 0 && act.number < NETWORK_FAULTS.length;
}

function renumberSelector(selector: HostSelector, numbers: ReadonlyMap<number, number>): HostSelector {
  if (selector.kind !== 'chosen-by') return selector;
  return { kind: 'chosen-by', act: numbers.get(selector.act) ?? selector.act };
}
