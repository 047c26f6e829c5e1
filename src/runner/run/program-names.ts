import { listHostNames } from '../../sim/scenario/host-names.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { rewordForServices } from '../../sim/scenario/services.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';
import { isService, runsMaelstrom, runsServices } from './scenario-kind.ts';

/** Matches `n5` (but not in an escaped newline before a digit), `node 5`, and `nodes 1–3 and 5`. */
const NODE_REFERENCE =
  /(?<!\\)\bn(?<digits>\d+)\b|\bnodes? (?<ranges>\d+(?:\u2013\d+)?(?:(?:, | and )\d+(?:\u2013\d+)?)*)/g;

/**
 * Returns a function that replaces the default node names in a text (n1, n2, ...) with those that the user
 * knows: Maelstrom's (n0, n1, ..., `seq-kv`), or the names of the hosts that run the user's services.
 */
export function createRenamer(scenario: Scenario): (text: string) => string {
  const names = listHostNames(scenario);
  if (runsMaelstrom(scenario)) return (text) => replaceNodeReferences(text, names);
  if (!runsServices(scenario)) return (text) => text;
  return (text) => rewordForServices(replaceNodeReferences(text, names), scenario.hosts);
}

function replaceNodeReferences(text: string, hostNames: readonly string[]): string {
  const getName = (node: number): string => hostNames[hostNumber(node, hostNames.length) - 1] ?? '';
  return text.replaceAll(NODE_REFERENCE, (match, digits?: string, ranges?: string) => {
    // Node IDs start at 1, so `n0` is already one of Maelstrom's names.
    if (digits !== undefined) return Number(digits) === 0 ? match : getName(Number(digits));
    return sortNames(parseRanges(ranges ?? '').map(getName)).join(', ');
  });
}

/** Whether an event is on the host of a built-in Maelstrom service, which reports leave out. */
export function isServiceHostEvent(event: RareEvent, scenario: Scenario): boolean {
  return 'node' in event && isService(event.node, scenario);
}

/** Sorts shorter names first, so that n2 comes before n10. */
function sortNames(names: readonly string[]): readonly string[] {
  return [...names].sort((a, b) => a.length - b.length || (a < b ? -1 : 1));
}

/** Parses `1–3 and 5` into `[1, 2, 3, 5]`. */
function parseRanges(ranges: string): readonly number[] {
  return ranges.split(/, | and /).flatMap((range) => {
    const [firstNumber = 0, lastNumber = firstNumber] = range.split('–').map(Number);
    return Array.from({ length: lastNumber - firstNumber + 1 }, (_, offset) => firstNumber + offset);
  });
}
