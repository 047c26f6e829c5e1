/**
 * Each entry in a scenario file's `faults` list expands into acts: single scheduled steps, such as "install
 * this fault" and "remove it". This file has the types and functions that all kinds of entries use for that.
 */
import type { Action } from '../act.ts';
import type { LinkFault } from '../faults/link-faults.ts';

/** An act that has not been assigned its number yet. */
export type UnnumberedAct = { readonly at: number } & Action;

/** The context that is needed to expand an entry into acts. */
export interface ExpansionContext {
  readonly seed: number;
  /** The number of hosts, which are numbered from 1. */
  readonly hostCount: number;
}

/** The size of the range of act numbers reserved for each entry. */
export const NUMBERS_PER_ENTRY = 1000;

/**
 * Returns an entry's first act number: its explicit `number`, or else the start of the range for its
 * position. Act numbers key random choices, so separate ranges keep the entries independent.
 */
export function getFirstActNumber(entry: { readonly number?: number }, index: number): number {
  return entry.number ?? (index + 1) * NUMBERS_PER_ENTRY;
}

/** When a network fault starts and ends, and optionally the ID that the file gives it. */
interface FaultPeriod {
  readonly at: number;
  readonly until?: number;
  readonly fault?: number;
}

/**
 * Returns the acts that install network faults at `entry.at` and, if `entry.until` is set, remove them again.
 * A fault's ID is the number of the act that installs it, except that `entry.fault` overrides the entry's
 * first ID.
 * @param usedNumbers how many act numbers the entry has already used, counting from `firstNumber`
 */
export function installFaults(
  entry: FaultPeriod,
  firstNumber: number,
  faults: readonly LinkFault[],
  usedNumbers = 0,
): readonly UnnumberedAct[] {
  const numbersPerFault = entry.until === undefined ? 1 : 2;
  return faults.flatMap((linkFault, index): readonly UnnumberedAct[] => {
    const offset = usedNumbers + index * numbersPerFault;
    const faultId = offset === 0 ? (entry.fault ?? firstNumber) : firstNumber + offset;
    const install: UnnumberedAct = { kind: 'install-fault', at: entry.at, fault: faultId, linkFault };
    return entry.until === undefined
      ? [install]
      : [install, { kind: 'remove-fault', at: entry.until, fault: faultId }];
  });
}
