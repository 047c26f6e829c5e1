import { joinWithAnd } from '../../base/lib/words.ts';
import { listHostNames } from '../../scenario/host-names.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { NODE_WORDING, type Wording } from '../../sim/trace/format/wording.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';
import { runsMaelstrom } from './scenario-kind.ts';

/** Returns the wording that the user knows: numbered nodes, Maelstrom's names (n0, n1, ..., `seq-kv`), or the system's own. */
export function createWording(scenario: Scenario): Wording {
  return (
    scenario.system?.createWording(scenario) ?? (runsMaelstrom(scenario) ? nameHosts(scenario) : NODE_WORDING)
  );
}

/** Calls each host by its name. */
export function nameHosts(scenario: Scenario): Wording {
  const hostNames = listHostNames(scenario);
  const name = (node: number): string => hostNames[hostNumber(node, hostNames.length) - 1] ?? '';
  return {
    ...NODE_WORDING,
    name,
    names: (nodes) => joinWithAnd(nodes.map(name)),
    label: name,
    labels: (nodes) => nodes.map(name).sort(compareNames).join(', '),
  };
}

/** Shorter names come first, so that n2 comes before n10. */
function compareNames(a: string, b: string): number {
  return a.length - b.length || (a < b ? -1 : 1);
}
