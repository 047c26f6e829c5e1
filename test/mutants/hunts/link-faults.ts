import type { Dice } from '../../../src/base/lib/random.ts';
import type { LinkFault } from '../../../src/sim/acts/link-fault.ts';
import type { FaultPeriod } from './host-faults.ts';
import { share, type TimedAction } from './hunt-plan.ts';

/** Creates faults of single links, and numbers them. */
export class LinkFaults {
  #next: number;

  /** @param first no other fault of the scenario has this number or a higher one */
  constructor(first: number) {
    this.#next = first;
  }

  /** Packets that are sent from `at` until `until` are lost. */
  cut(from: readonly number[], to: readonly number[], at: number, until: number): readonly TimedAction[] {
    return this.#install({ kind: 'loss', links: { from, to }, ratio: share(1, 1) }, at, until);
  }

  /** Packets that are sent from `at` until `until` take `by` ticks. */
  slow(
    from: readonly number[],
    to: readonly number[],
    { at, until, by }: { readonly at: number; readonly until: number; readonly by: number },
  ): readonly TimedAction[] {
    const shape = { kind: 'uniform', min: by, max: by } as const;
    return this.#install({ kind: 'latency', links: { from, to }, shape }, at, until);
  }

  /** Packets that are sent from `at` until `until` wait until then. */
  hold(from: readonly number[], to: readonly number[], at: number, until: number): readonly TimedAction[] {
    return this.#install({ kind: 'hold', links: { from, to } }, at, until);
  }

  #install(linkFault: LinkFault, at: number, until: number): readonly TimedAction[] {
    const fault = this.#next;
    this.#next += 1;
    return [
      { kind: 'install-fault', at, fault, linkFault },
      { kind: 'remove-fault', at: until, fault },
    ];
  }
}

/** Loss, duplication and reordering on all links, each for a random share from `least` to `most` percent. */
export function packetFaults(dice: Dice, [least, most]: readonly [number, number]): readonly TimedAction[] {
  const ratio = () => share(least + dice.below(most - least + 1), 100);
  const links = {};
  return [
    { kind: 'install-fault', at: 0, fault: 1, linkFault: { kind: 'loss', links, ratio: ratio() } },
    { kind: 'install-fault', at: 0, fault: 2, linkFault: { kind: 'duplicate', links, ratio: ratio() } },
    { kind: 'install-fault', at: 0, fault: 3, linkFault: { kind: 'reorder', links, ratio: ratio(), by: 30 } },
  ];
}

/** Cuts one host off from all others. */
export function isolate(of: {
  readonly host: number;
  readonly hosts: number;
  readonly fault: number;
  readonly at: number;
  readonly until: number;
  readonly oneWay?: boolean;
}): readonly TimedAction[] {
  const { host, hosts, fault, at, until, oneWay = false } = of;
  const others = Array.from({ length: hosts }, (_, index) => index + 1).filter((one) => one !== host);
  const groups = [[host], others];
  return [
    { kind: 'install-fault', at, fault, linkFault: { kind: 'partition', groups, oneWay } },
    { kind: 'remove-fault', at: until, fault },
  ];
}

/** Random hosts are cut off from the others for a while, one in each fault. */
export function isolations(
  dice: Dice,
  { hosts, count, from, within, longest }: FaultPeriod,
): readonly TimedAction[] {
  return Array.from({ length: count }, (_, nth) => {
    const host = 1 + dice.below(hosts);
    const at = from + dice.below(within);
    const oneWay = dice.below(3) === 0;
    return isolate({ host, hosts, fault: 10 + nth, at, until: at + 1 + dice.below(longest), oneWay });
  }).flat();
}
