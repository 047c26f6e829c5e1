import { listHostNames } from '../scenario/host-names.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { rewordForServices } from '../scenario/services.ts';
import { hostNumber } from '../sim/node-ids.ts';
import type { RareEvent } from '../trace/event.ts';
import { isService } from './explain/format-services.ts';

/**
 * Matches `n5` and `node 5` in human-readable text, and ranges such as `nodes 1–3 and 5`. It skips the `n5`
 * in an escaped newline that precedes a digit. The groups are the number after `n`, the noun, and the ranges.
 */
const NODE_REFERENCE = /(?<!\\)\bn(\d+)\b|\b(nodes?) (\d+(?:\u2013\d+)?(?:(?:, | and )\d+(?:\u2013\d+)?)*)/g;

/**
 * Returns a function that replaces the default node names in a text (n1, n2, ...) with the names that the
 * user knows: Maelstrom's node names, or the host names of a scenario that runs services.
 */
export function createRenamer(scenario: Scenario): (text: string) => string {
  const { protocol, hosts } = scenario;
  if (protocol?.speaks !== undefined) return createNodeRenamer(scenario);
  if (hosts[0]?.process === undefined) return (text) => text;
  const rename = createNodeRenamer(scenario);
  return (text) => rewordForServices(rename(text), hosts);
}

/**
 * Returns a function that replaces each node reference with its host's name. Maelstrom programs, for example,
 * are called n0 to n(N-1), and Maelstrom's built-in services have names such as `seq-kv`.
 */
function createNodeRenamer(scenario: Scenario): (text: string) => string {
  const names = listHostNames(scenario);
  const getName = (node: number): string => names[hostNumber(node, names.length) - 1] ?? '';
  return (text) =>
    text.replaceAll(NODE_REFERENCE, (match, digits?: string, _noun?: string, ranges?: string) => {
      // Node IDs start at 1, so `n0` is already one of Maelstrom's names.
      if (digits !== undefined) return Number(digits) === 0 ? match : getName(Number(digits));
      return sortNames(parseRanges(ranges ?? '').map(getName)).join(', ');
    });
}

/**
 * Whether an event happened on the host of a built-in Maelstrom service. Reports omit these events, since the
 * services simply run from the first tick to the last.
 */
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
