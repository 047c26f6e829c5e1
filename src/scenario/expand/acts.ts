/** Expands the `network`, `faults` and `maelstrom` sections of a scenario file into acts (single scheduled steps). */
import type { Act } from '../act.ts';
import { UNNUMBERED_REQUEST } from '../faults/compound/operation.ts';
import { expandFault } from '../faults/forms.ts';
import type { LinkFault } from '../faults/link-faults.ts';
import type { NetworkPlan } from '../file/network-fields.ts';
import type { ScenarioFile } from '../file/scenario-fields.ts';
import { planCalls } from './calls.ts';
import type { ExpansionContext, UnnumberedAct } from './expansion.ts';
import { getFirstActNumber } from './expansion.ts';
import type { Schedule } from './schedule.ts';

/** The number of the final `heal` act. Acts from entries in `faults` are numbered from 1000. */
export const HEAL_ACT_NUMBER = 999;

/** The faults that the `network` section can enable. A fault's index is the number of the act that installs it. */
export const NETWORK_FAULTS = ['loss', 'duplicate', 'corrupt', 'reorder', 'bandwidth'] as const;

/**
 * Returns all acts of a file, sorted by tick. Acts of the same tick keep their file order, with the final
 * heal last.
 */
export function expandActs(
  file: ScenarioFile,
  context: ExpansionContext,
  { heal }: Schedule,
): readonly Act[] {
  const acts = [...createNetworkActs(file.network), ...planCalls(file, context)];
  file.faults.forEach((fault, index) => {
    const firstNumber = getFirstActNumber(fault, index);
    const faultActs = expandFault(fault, firstNumber, context);
    acts.push(...faultActs.map((act, offset): Act => ({ ...act, number: firstNumber + offset })));
  });
  if (heal?.play === true) acts.push({ kind: 'heal', at: heal.at, number: HEAL_ACT_NUMBER });
  return numberRequests(acts.sort((a, b) => a.at - b.at));
}

/** Returns the last tick at which any entry in `faults` does something, or 0 if there are none. */
export function findLastActTick(file: ScenarioFile, context: ExpansionContext): number {
  const ticks = file.faults.flatMap((fault, index) => [
    fault.at,
    ...expandFault(fault, getFirstActNumber(fault, index), context).map(({ at }: UnnumberedAct) => at),
  ]);
  return ticks.reduce((last, at) => Math.max(last, at), 0);
}

function createNetworkActs(network: NetworkPlan): readonly Act[] {
  const acts: Act[] = [];
  NETWORK_FAULTS.forEach((kind, number) => {
    const linkFault = createNetworkFault(kind, network);
    if (linkFault !== undefined)
      acts.push({ kind: 'install-fault', at: 0, number, fault: number, linkFault });
  });
  return acts;
}

function createNetworkFault(
  kind: (typeof NETWORK_FAULTS)[number],
  network: NetworkPlan,
): LinkFault | undefined {
  const links = {}; // No `from` or `to`: all links.
  switch (kind) {
    case 'loss':
    case 'duplicate':
    case 'corrupt': {
      const ratio = network[kind];
      return ratio === undefined ? undefined : { kind, links, ratio };
    }
    case 'reorder':
      return network.reorder === undefined
        ? undefined
        : { kind, links, ratio: network.reorder.share, by: network.reorder.by };
    case 'bandwidth':
      return network.bandwidth === undefined ? undefined : { kind, links, ...network.bandwidth };
  }
}

/** Gives each request that the file left unnumbered its index among all requests. */
function numberRequests(acts: readonly Act[]): readonly Act[] {
  let requestCount = 0;
  return acts.map((act) => {
    if (act.kind !== 'request') return act;
    const request = act.request === UNNUMBERED_REQUEST ? requestCount : act.request;
    requestCount += 1;
    return { ...act, request };
  });
}
