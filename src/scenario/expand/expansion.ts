/** An entry of `faults` in a file expands into acts. These are the parts that all kinds of entries share. */
import type { Action } from '../act.ts';
import type { LinkFault } from '../faults/link-faults.ts';

/** An act without a number. */
export type UnnumberedAct = { readonly at: number } & Action;

/** The data on which the expansion of a fault to acts depends, besides the fault itself. */
export interface Expansion {
  readonly seed: number;
  /** Number of hosts, 1 … N. */
  readonly nodes: number;
}

/** Each entry of a file has this many act numbers of its own. */
export const NUMBERS_PER_ENTRY = 1000;

/**
 * The first act number of an entry, by default from its position, so that its random choices do not depend on
 * other entries.
 */
export function firstActNumber(entry: { readonly number?: number }, index: number): number {
  return entry.number ?? (index + 1) * NUMBERS_PER_ENTRY;
}

/** A fault of links, with its end. */
interface FaultPeriod {
  readonly at: number;
  readonly until?: number;
  readonly fault?: number;
}

/**
 * The acts that install faults of links, and remove each at `until`. A fault is named by the number of the act that
 * installs it, unless the entry names the first one.
 * @param usedNumbers how many act numbers from `firstNumber` on the entry has used already
 */
export function installFaults(
  entry: FaultPeriod,
  firstNumber: number,
  faults: readonly LinkFault[],
  usedNumbers = 0,
): readonly UnnumberedAct[] {
  return faults.flatMap((linkFault, index): readonly UnnumberedAct[] => {
    const numbersPerFault = entry.until === undefined ? 1 : 2;
    const fault =
      index === 0 && usedNumbers === 0 && entry.fault !== undefined
        ? entry.fault
        : firstNumber + usedNumbers + index * numbersPerFault;
    const install: UnnumberedAct = { kind: 'install-fault', at: entry.at, fault, linkFault };
    return entry.until === undefined
      ? [install]
      : [install, { kind: 'remove-fault', at: entry.until, fault }];
  });
}
