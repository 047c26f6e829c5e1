import type { Act } from '../../scenario/act.ts';
import { isEndOf } from '../../scenario/faults/end-acts.ts';
import { isTopology } from '../../scenario/maelstrom/topology.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { changeHosts, listHosts } from './act-hosts.ts';
import { ddmin } from './ddmin.ts';
import type { Trial } from './trial.ts';

/** Acts that are removed together: a fault and its end, or a single act. */
export type Part = readonly Act[];

/** The acts of a scenario by parts, in the order of their beginnings. */
export function splitIntoParts({ acts }: Pick<Scenario, 'acts'>): readonly Part[] {
  const ends = new Set<Act>();
  const parts: Part[] = [];
  acts.forEach((act, index) => {
    if (ends.has(act)) return;
    if (act.kind === 'call') {
      parts.push([act]);
      return;
    }
    const end = acts.slice(index + 1).find((later) => !ends.has(later) && isEndOf(later, act));
    if (end !== undefined) ends.add(end);
    parts.push(end === undefined ? [act] : [act, end]);
  });
  return parts;
}

/** The same scenario with only these parts. */
function keepParts(scenario: Scenario, parts: readonly Part[]): Scenario {
  const remainingActs = new Set(parts.flat());
  return { ...scenario, acts: scenario.acts.filter((act) => remainingActs.has(act)) };
}

/** The same scenario with some acts changed. Acts of one tick keep their order. */
export function changeActs(scenario: Scenario, change: (act: Act) => Act): Scenario {
  return { ...scenario, acts: sortActs(scenario.acts.map(change)) };
}

export function sortActs(acts: readonly Act[]): readonly Act[] {
  return [...acts].sort((a, b) => a.at - b.at);
}

/** Whether a run needs the part: the end of all faults, and the topology of programs. */
function isRequired(part: Part): boolean {
  const [act] = part;
  return isHealing(part) || (act?.kind === 'call' && isTopology(act));
}

/** Whether the part ends all faults. */
export function isHealing(part: Part): boolean {
  return part[0]?.kind === 'heal';
}

/** Removes faults with their ends, and requests, until all that remain are needed. */
export function removeParts(trial: Trial): void {
  const scenario = trial.best;
  const parts = splitIntoParts(scenario);
  const requiredParts = parts.filter(isRequired);
  const optionalParts = parts.filter((part) => !isRequired(part));
  ddmin(optionalParts, (remaining) => trial.adopt(keepParts(scenario, [...remaining, ...requiredParts])));
}

/** Reduces the hosts and links of each remaining fault. */
export function removeHostsFromFaults(trial: Trial): void {
  for (const part of splitIntoParts(trial.best)) {
    let current = part;
    for (const host of part.slice(0, 1).flatMap(listHosts)) {
      const reduced = current.flatMap(
        (act) => changeHosts(act, (hosts) => hosts.filter((other) => other !== host)) ?? [],
      );
      if (reduced.length < current.length) continue;
      if (trial.adopt(replacePart(trial.best, current, reduced))) current = reduced;
    }
  }
}

function replacePart(scenario: Scenario, previousPart: Part, newPart: Part): Scenario {
  return changeActs(scenario, (act) => newPart[previousPart.indexOf(act)] ?? act);
}
