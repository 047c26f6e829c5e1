import { joinWithAnd } from '../../base/lib/words.ts';
import { listHostNames } from '../../sim/scenario/host-names.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { hasAdapter, hasOwnClient } from '../../sim/scenario/scenario.ts';
import { NODE_WORDING, type Wording } from '../../sim/trace/format/wording.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';
import { runsMaelstrom, runsServices } from './scenario-kind.ts';

/**
 * Returns the wording that the user knows: numbered nodes, Maelstrom's names (n0, n1, ..., `seq-kv`), or the hosts of
 * services, whose times are in milliseconds.
 */
export function createWording(scenario: Scenario): Wording {
  const isOfServices = runsServices(scenario);
  if (!isOfServices && !runsMaelstrom(scenario)) return NODE_WORDING;
  const hostNames = listHostNames(scenario);
  const name = (node: number): string => hostNames[hostNumber(node, hostNames.length) - 1] ?? '';
  return {
    isOfServices,
    ...(hasOwnClient(scenario) && { ownClient: hasAdapter(scenario) ? 'the adapter' : 'the command' }),
    name,
    names: (nodes) => joinWithAnd(nodes.map(name)),
    label: name,
    labels: (nodes) => nodes.map(name).sort(compareNames).join(', '),
    time: isOfServices ? formatMs : NODE_WORDING.time,
    duration: isOfServices ? formatMs : NODE_WORDING.duration,
  };
}

function formatMs(ticks: number | string): string {
  return `${ticks} ms`;
}

/** Shorter names come first, so that n2 comes before n10. */
function compareNames(a: string, b: string): number {
  return a.length - b.length || (a < b ? -1 : 1);
}
