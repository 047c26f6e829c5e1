import type { Dice } from '../../../src/base/lib/random.ts';
import type { TimedAction } from './hunt-plan.ts';

/** One host, by its number. */
export const only = (host: number) => ({ kind: 'numbers', numbers: [host] }) as const;

/**
 * `count` faults among `hosts` hosts, from tick `from` on and spread over `within` ticks, each up to `longest` ticks
 * long.
 */
export interface FaultPeriod {
  readonly hosts: number;
  readonly count: number;
  readonly from: number;
  readonly within: number;
  readonly longest: number;
}

/** A host crashes and comes back with its disk. */
export function away(host: number, at: number, until: number): readonly TimedAction[] {
  return [
    { kind: 'crash', at, hosts: only(host) },
    { kind: 'restart', at: until, hosts: only(host), disk: { kind: 'kept' } },
  ];
}

/** Hosts that crash one at a time and come back with their disks; never the introducer. */
export function outages(
  dice: Dice,
  { hosts, count, from, within, longest }: FaultPeriod,
): readonly TimedAction[] {
  const each = Math.floor(within / Math.max(1, count));
  return Array.from({ length: count }, (_, nth) => {
    const host = 2 + dice.below(hosts - 1);
    const at = from + nth * (each + longest) + dice.below(each);
    return away(host, at, at + 1 + dice.below(longest));
  }).flat();
}

/** Sets the clock of each host ahead by a random offset. */
export function skewedClocks(dice: Dice, hosts: number): readonly TimedAction[] {
  return Array.from({ length: hosts }, (_, index): TimedAction => {
    const clock = { kind: 'offset', ticks: 400 * dice.below(4) } as const;
    return { kind: 'set-clock', at: 1 + index, hosts: only(index + 1), clock };
  });
}

/** Selects all hosts. */
export const allHosts = (hosts: number) =>
  ({ kind: 'numbers', numbers: Array.from({ length: hosts }, (_, index) => index + 1) }) as const;

/** Makes the disks of all hosts slow. */
export function slowDisks(dice: Dice, hosts: number): readonly TimedAction[] {
  const disk = { kind: 'slow', ticks: 1 + dice.below(25) } as const;
  return [{ kind: 'set-disk', at: 100, hosts: allHosts(hosts), disk }];
}

/** Short crashes of one host or, one time in four, of all hosts. */
export function powerCuts(
  dice: Dice,
  { hosts, count, from, within, longest }: FaultPeriod,
): readonly TimedAction[] {
  const each = Math.floor(within / count);
  return Array.from({ length: count }, (_, nth) => {
    const hit = dice.below(4) === 0 ? allHosts(hosts) : only(1 + dice.below(hosts));
    const at = from + nth * (each + longest) + dice.below(each);
    return [
      { kind: 'crash', at, hosts: hit },
      { kind: 'restart', at: at + 1 + dice.below(longest), hosts: hit, disk: { kind: 'kept' } },
    ] as const;
  }).flat();
}
