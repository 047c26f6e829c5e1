import { isTraced } from '../../scenario/processes.ts';
import type { LoadedCode } from '../../scenario/protocol-program.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';

/** Whether the hosts run external programs that speak Maelstrom's protocol. */
export function runsMaelstrom({ protocol }: Scenario): boolean {
  return protocol?.speaks !== undefined;
}

/** Whether the hosts run ordinary programs, which have no ring and no replication factor. */
export function runsPrograms(scenario: Scenario): boolean {
  return runsMaelstrom(scenario) || scenario.hosts.some(({ process }) => process !== undefined);
}

/** Whether any host runs a real program, as a Maelstrom node or as a service. */
export function runsCommands(scenario: Scenario): boolean {
  return (
    runsMaelstrom(scenario) ||
    scenario.hosts.some(({ process }) => process && (isTraced(process) || 'cli' in process))
  );
}

/** Whether a node is one of Maelstrom's built-in services, such as `seq-kv`. */
export function isService(node: number, { hosts }: Scenario): boolean {
  const host = hostNumber(node, hosts.length);
  return hosts[host - 1]?.service !== undefined;
}

/** Returns the user's code that the hosts run, once it is loaded. */
export function findCode({ protocol, system }: Scenario): LoadedCode | undefined {
  return protocol?.program ?? system?.code;
}
