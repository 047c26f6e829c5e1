import { getNodeName } from './maelstrom/node-names.ts';
import type { Scenario } from './scenario.ts';
import { nameServiceHosts } from './services.ts';

/**
 * Returns the display names of a scenario's hosts, in order: n1, n2, … by default, shop1, shop2, … for a
 * service named `shop`, and Maelstrom's names (such as n0 and lin-kv) for Maelstrom programs.
 */
export function listHostNames({ hosts, protocol }: Pick<Scenario, 'hosts' | 'protocol'>): readonly string[] {
  const isMaelstromProgram = protocol?.speaks !== undefined;
  if (!isMaelstromProgram) return nameServiceHosts(hosts);
  // Here `service` is one of Maelstrom's built-in services, which have their own names.
  const nodeCount = hosts.filter(({ service }) => service === undefined).length;
  return hosts.map(({ number, service }) => service ?? getNodeName(number, nodeCount));
}
