/**
 * Each entry in a scenario file's `faults` list expands into acts: single scheduled steps, such as "install
 * this fault" and "remove it". This file has the types and functions that all kinds of entries use for that.
 */
import type { Act, Action, UnnumberedAct } from '../../../sim/acts/act.ts';
import type { LinkFault } from '../../../sim/acts/link-fault.ts';

/** The context that is needed to expand an entry into acts. */
export interface ExpansionContext {
  readonly seed: number;
  /** The number of hosts, which are numbered from 1. */
  readonly hostCount: number;
  /** How many hosts of a workload follow those. Only their names choose them for a fault. */
  readonly workloadHostCount?: number;
}

/** Each entry has a range of act numbers of its own, so that its random choices are independent of others. */
export const NUMBERS_PER_ENTRY = 1000;

/** The acts that a swarm generates have numbers from here on, far beyond those in a file. */
export const FIRST_SWARM_ACT_NUMBER = 1_000_000 * NUMBERS_PER_ENTRY;

/** Numbers the acts consecutively. */
export function numberActs(acts: readonly UnnumberedAct[], firstActNumber: number): readonly Act[] {
  return acts.map((act, offset) => ({ ...act, number: firstActNumber + offset }));
}

/** When a fault starts and, unless it lasts until `heal`, when it ends. */
export interface Period {
  readonly at: number;
  readonly until?: number;
}

/** A fault of known links, or the isolation of hosts that are only selected during the run. */
export type NetworkFault = LinkFault | Omit<Extract<Action, { readonly kind: 'isolate' }>, 'fault'>;

/**
 * Returns the acts that install network faults at the start of each period and remove them at its end. A
 * fault's ID is the number that `numberActs` will give its installing act; `entry.fault` overrides the first.
 */
export function createFaultActs(
  entry: Period & { readonly fault?: number },
  firstActNumber: number,
  faults: readonly NetworkFault[],
  periods: readonly Period[] = [entry],
): readonly UnnumberedAct[] {
  const acts: UnnumberedAct[] = [];
  for (const { at, until } of periods)
    for (const fault of faults) {
      const faultId = acts.length === 0 ? (entry.fault ?? firstActNumber) : firstActNumber + acts.length;
      if (fault.kind === 'isolate') acts.push({ ...fault, at, fault: faultId });
      else acts.push({ kind: 'install-fault', at, fault: faultId, linkFault: fault });
      if (until !== undefined) acts.push({ kind: 'remove-fault', at: until, fault: faultId });
    }
  return acts;
}
