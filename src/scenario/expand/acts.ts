/** Expands the network, the faults and the calls of a scenario file to one list of acts, ordered by time. */
import type { Act } from '../act.ts';
import { UNNUMBERED_REQUEST } from '../faults/compound/operation.ts';
import { expandFault } from '../faults/forms.ts';
import type { LinkFault } from '../faults/link-faults.ts';
import type { NetworkPlan } from '../file/network-fields.ts';
import type { ScenarioFile } from '../file/scenario-fields.ts';
import { planCalls } from './calls.ts';
import type { Expansion, UnnumberedAct } from './expansion.ts';
import { firstActNumber } from './expansion.ts';
import type { Schedule } from './schedule.ts';

/** Number of the act that ends all faults. Those of the entries of a file begin at 1000. */
export const HEAL_ACT_NUMBER = 999;

/** The faults that `network` can name. The index of each is the number of the act that installs it. */
export const NETWORK_FAULTS = ['loss', 'duplicate', 'corrupt', 'reorder', 'bandwidth'] as const;

/** All acts of a file by time; those of one tick in the order of the file, with the end of all faults last. */
export function expandActs(file: ScenarioFile, expansion: Expansion, { heal }: Schedule): readonly Act[] {
  const acts = [...createNetworkActs(file.network), ...planCalls(file, expansion)];
  file.faults.forEach((fault, index) => {
    const first = firstActNumber(fault, index);
    acts.push(
      ...expandFault(fault, first, expansion).map(
        (draft, index): Act => ({ ...draft, number: first + index }),
      ),
    );
  });
  if (heal?.play === true) acts.push({ kind: 'heal', at: heal.at, number: HEAL_ACT_NUMBER });
  return numberRequests(acts.sort((a, b) => a.at - b.at));
}

/** The latest tick of all acts in the file. */
export function findLastActTick(file: ScenarioFile, expansion: Expansion): number {
  const ticks = file.faults.flatMap((fault, index) => [
    fault.at,
    ...expandFault(fault, firstActNumber(fault, index), expansion).map(({ at }: UnnumberedAct) => at),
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
  const links = {};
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

/** Requests without a number in the file count on from those before them. */
function numberRequests(acts: readonly Act[]): readonly Act[] {
  let requestCount = 0;
  return acts.map((act) => {
    if (act.kind !== 'request') return act;
    const request = act.request === UNNUMBERED_REQUEST ? requestCount : act.request;
    requestCount += 1;
    return { ...act, request };
  });
}
