import { getNodeName } from './maelstrom/node-names.ts';
import { nameServiceHosts } from './processes.ts';
import type { Scenario } from './scenario.ts';

/**
 * Returns the display names of a scenario's hosts, in order. `nameServiceHosts` gives n1, n2, … to ordinary
 * hosts and shop1, shop2, … to those of a user's service `shop`. Maelstrom has its own: n0, n1, …, lin-kv.
 */
export function listHostNames({ hosts, protocol }: Pick<Scenario, 'hosts' | 'protocol'>): readonly string[] {
  if (protocol?.speaks !== 'maelstrom') return nameServiceHosts(hosts);
  // A host's `service` is not a user's service, but one that is built into Maelstrom, such as lin-kv.
  const nodeCount = hosts.filter(({ service }) => service === undefined).length;
  return hosts.map(({ number, service }) => service ?? getNodeName(number, nodeCount, protocol.firstNode));
}
