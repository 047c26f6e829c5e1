import { getNodeName } from './maelstrom/node-names.ts';
import type { Scenario } from './scenario.ts';
import { formatHostNames } from './services.ts';

/**
 * The names of a scenario's hosts for display and programs, in order: n1 …, shop1 …, or n0 … and lin-kv for
 * programs.
 */
export function listHostNames({ hosts, protocol }: Pick<Scenario, 'hosts' | 'protocol'>): readonly string[] {
  if (protocol?.speaks === undefined) return formatHostNames(hosts);
  const programs = hosts.filter(({ service }) => service === undefined).length;
  return hosts.map(({ number, service }) => service ?? getNodeName(number, programs));
}
