import { listHostNames } from '../scenario/host-names.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { rewordForServices } from '../scenario/services.ts';
import { hostNumber } from '../sim/identity.ts';
import type { RareEvent } from '../trace/event.ts';
import { isService } from './explain/format-services.ts';

/** Matches `n5` and `node 5` in human-readable text, and ranges such as `nodes 1–3 and 5`. */
const NAMES = /(?<!\\)\bn(\d+)\b|\b(nodes?) (\d+(?:\u2013\d+)?(?:(?:, | and )\d+(?:\u2013\d+)?)*)/g;

/**
 * Output calls the hosts n1, n2 …, but users and programs may use other names.
 * @returns a function that substitutes those names in a text
 */
export function createRenamer(scenario: Scenario): (text: string) => string {
  const { protocol, hosts } = scenario;
  if (protocol?.speaks !== undefined) return renameNodes(scenario);
  if (hosts[0]?.process === undefined) return (text) => text;
  const rename = renameNodes(scenario);
  return (text) => rewordForServices(rename(text), hosts);
}

/**
 * Renames the nodes of programs of Maelstrom. These know each other as n0 … n(N−1), and services have names of their own.
 */
function renameNodes(scenario: Scenario): (text: string) => string {
  const names = listHostNames(scenario);
  const getName = (node: number): string => names[hostNumber(node, names.length) - 1] ?? '';
  return (text) =>
    text.replaceAll(NAMES, (name, node?: string, _?: string, numbers?: string) => {
      if (node !== undefined) return Number(node) === 0 ? name : getName(Number(node));
      return sortNames(parseRanges(numbers ?? '').map(getName)).join(', ');
    });
}

/**
 * Whether an event belongs to a host of Maelstrom's services. Reports leave these events out, since services run from the
 * first tick to the last.
 */
export function isOfService(event: RareEvent, scenario: Scenario): boolean {
  return 'node' in event && isService(event.node, scenario);
}

function sortNames(names: readonly string[]): readonly string[] {
  return [...names].sort((a, b) => a.length - b.length || (a < b ? -1 : 1));
}

function parseRanges(ranges: string): readonly number[] {
  return ranges.split(/, | and /).flatMap((range) => {
    const [firstNumber = 0, lastNumber = firstNumber] = range.split('–').map(Number);
    return Array.from({ length: lastNumber - firstNumber + 1 }, (_, offset) => firstNumber + offset);
  });
}
