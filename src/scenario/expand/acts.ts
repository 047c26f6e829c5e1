/** Expands the `network`, `faults` and `maelstrom` sections of a scenario file into acts (single scheduled steps). */
import type { Act } from '../../sim/acts/act.ts';
import { type LinkFault, NETWORK_FAULTS } from '../../sim/acts/link-fault.ts';
import { UNNUMBERED_REQUEST } from '../faults/compound/operation.ts';
import { expandEntry, type FaultEntry } from '../faults/entry-types.ts';
import { type ExpansionContext, NUMBERS_PER_ENTRY, numberActs } from '../faults/expansion/expansion.ts';
import type { NetworkPlan } from '../fields/network-fields.ts';
import type { ScenarioFile } from '../file/scenario-fields.ts';
import { planMaelstromActs } from './calls.ts';

/** The number (see `Act`) of the final `heal` act. Acts from entries in `faults` are numbered from 1000. */
export const HEAL_ACT_NUMBER = 999;

/** Returns all acts of a file by tick. Acts of one tick keep their file order, with the final heal last. */
export function expandActs(
  file: ScenarioFile,
  context: ExpansionContext,
  heal: ScenarioFile['heal'],
): readonly Act[] {
  const acts = [
    ...createNetworkActs(file.network),
    ...planMaelstromActs(file, context),
    ...expandEntries(file, context).flatMap((expanded) => expanded.acts),
  ];
  if (heal?.play === true) acts.push({ kind: 'heal', at: heal.at, number: HEAL_ACT_NUMBER });
  return assignRequestIds(acts.sort((a, b) => a.at - b.at));
}

/** An entry of `faults`, with the acts that it stands for. */
export interface ExpandedEntry {
  readonly entry: FaultEntry;
  readonly firstActNumber: number;
  readonly acts: readonly Act[];
  /** The last tick at which the entry does something. */
  readonly lastTick: number;
}

/** Expands each entry of `faults`. Its acts are numbered from its `number` field, or else by its position. */
export function expandEntries(file: ScenarioFile, context: ExpansionContext): readonly ExpandedEntry[] {
  return file.faults.map((entry, index) => {
    const firstActNumber = entry.number ?? (index + 1) * NUMBERS_PER_ENTRY;
    const acts = numberActs(expandEntry(entry, firstActNumber, context), firstActNumber);
    const lastTick = acts.reduce((latest, { at }) => Math.max(latest, at), entry.at);
    return { entry, firstActNumber, acts, lastTick };
  });
}

function createNetworkActs(network: NetworkPlan): readonly Act[] {
  return NETWORK_FAULTS.flatMap((kind, id): readonly Act[] => {
    const linkFault = createNetworkFault(kind, network);
    return linkFault === undefined
      ? []
      : [{ kind: 'install-fault', at: 0, number: id, fault: id, linkFault }];
  });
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
      return network.reorder && { kind, links, ratio: network.reorder.share, by: network.reorder.by };
    case 'bandwidth':
      return network.bandwidth && { kind, links, ...network.bandwidth };
  }
}

/** Gives each request that the file left unnumbered its index among all requests. */
function assignRequestIds(acts: readonly Act[]): readonly Act[] {
  let requestCount = 0;
  return acts.map((act) => {
    if (act.kind !== 'request') return act;
    const request = act.request === UNNUMBERED_REQUEST ? requestCount : act.request;
    requestCount += 1;
    return { ...act, request };
  });
}
