import type { Act } from '../../scenario/act.ts';
import { withoutNode } from '../../scenario/maelstrom/topology.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { changeHosts } from './act-hosts.ts';
import type { ShrinkSearch } from './search.ts';

/** The replication factor of a store without the setting `replicas`. */
const DEFAULT_REPLICAS = 3;

/**
 * Removes hosts one by one, starting with the last, and renumbers the higher ones. Keeps at least as many hosts as
 * the replication factor, since a smaller store would behave differently.
 */
export function removeHosts(search: ShrinkSearch): void {
  const runsPrograms =
    search.best.protocol?.speaks !== undefined || search.best.hosts[0]?.process !== undefined;
  const minHosts = runsPrograms ? 1 : (search.best.settings.replicas ?? DEFAULT_REPLICAS);
  for (let host = countNodes(search.best); host >= 1 && countNodes(search.best) > minHosts; host -= 1) {
    const smaller = removeHost(search.best, host);
    if (smaller !== undefined) tryWithSeveralSeeds(search, smaller);
  }
}

/** Number of other seeds that are tried with a smaller group of services. */
const OTHER_SEEDS = 8;

/**
 * Tries a scenario with one host less, for services also with other seeds: the random numbers of a process depend on the
 * number of its host, so the same failure may need another seed.
 */
function tryWithSeveralSeeds(search: ShrinkSearch, smaller: Scenario): void {
  const otherSeeds = smaller.hosts[0]?.process === undefined ? 0 : OTHER_SEEDS;
  for (let seedOffset = 0; seedOffset <= otherSeeds; seedOffset += 1)
    if (search.keepIfFails({ ...smaller, seed: smaller.seed + seedOffset })) return;
}

/** Number of hosts without those of Maelstrom's services, which come last. */
function countNodes({ hosts }: Scenario): number {
  return hosts.filter(({ service }) => service === undefined).length;
}

/** @returns undefined if an act needs the host, or no introducer would be left */
function removeHost(scenario: Scenario, host: number): Scenario | undefined {
  const hosts = scenario.hosts
    .filter(({ number }) => number !== host)
    .map((plan) => ({ ...plan, number: renumber(plan.number, host) }));
  const [firstHost] = hosts;
  if (firstHost?.process !== undefined) hosts[0] = { ...firstHost, introducer: true };
  if (!hosts.some(({ introducer }) => introducer)) return undefined;
  const nodes = countNodes(scenario);
  const acts = scenario.acts
    .filter((act) => act.kind !== 'call' || act.by !== host)
    .map((act) =>
      act.kind === 'call'
        ? { ...act, by: renumber(act.by, host), body: withoutNode(act.body, host, nodes) }
        : removeHostFromAct(act, host),
    );
  return acts.includes(undefined)
    ? undefined
    : { ...scenario, hosts, acts: acts.filter((act) => act !== undefined) };
}

function renumber(number: number, removed: number): number {
  return number > removed ? number - 1 : number;
}

function removeHostFromAct(act: Act, removed: number): Act | undefined {
  if (act.kind === 'request') {
    if (act.by === undefined) return act;
    return act.by === removed ? undefined : { ...act, by: renumber(act.by, removed) };
  }
  const changed = changeHosts(act, (hosts) =>
    hosts.filter((host) => host !== removed).map((host) => renumber(host, removed)),
  );
  if (changed?.kind !== 'restart' || changed.disk.kind !== 'swapped') return changed;
  if (changed.disk.with === removed) return undefined;
  return { ...changed, disk: { kind: 'swapped', with: renumber(changed.disk.with, removed) } };
}
