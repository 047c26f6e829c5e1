/** IP addresses and names on the simulated network. Hosts are identified by numbers from 1. */

import { nameServiceHosts } from '../../scenario/processes.ts';
import type { ServiceHost } from './services.ts';

export const LOOPBACK_ADDRESS = '127.0.0.1';

/** Returns the IP address of a host without a fixed one: 10.0.0.1 for host 1. */
function getDefaultAddress(host: number): string {
  return `10.${(host >> 16) & 0xff}.${(host >> 8) & 0xff}.${host & 0xff}`;
}

export function isLoopback(address: string): boolean {
  return address === 'localhost' || address === '::1' || /^(::ffff:)?127\.[\d.]+$/.test(address);
}

/** Whether a socket that is bound to this address accepts packets for all addresses of its host. */
export function isWildcard(address: string): boolean {
  return address === '' || address === '0.0.0.0' || address === '::';
}

/** The names of the hosts of one run. */
export class HostNames {
  readonly plans: readonly ServiceHost[];
  readonly #names: readonly string[];
  readonly #addresses: readonly string[];
  readonly #hostsByName = new Map<string, number[]>();
  readonly #askedNames: readonly string[];

  /** @param askedNames beginnings of the names for which programs must ask the name server */
  constructor(plans: readonly ServiceHost[], askedNames: readonly string[] = []) {
    this.#askedNames = askedNames;
    this.plans = plans;
    this.#names = nameServiceHosts(plans);
    const fixed = new Set(plans.map(({ process }) => process?.address));
    this.#addresses = plans.map(({ number, process }) => {
      let free = number;
      while (fixed.has(getDefaultAddress(free))) free += 0x1_0000;
      return process?.address ?? getDefaultAddress(free);
    });
    for (const plan of plans)
      for (const name of new Set([...this.#listNames(plan), this.getAddress(plan.number)]))
        this.#hostsByName.set(name, [...this.findHosts(name), plan.number]);
  }

  getName(host: number): string {
    return this.#names[host - 1] ?? '';
  }

  getAddress(host: number): string {
    return this.#addresses[host - 1] ?? getDefaultAddress(host);
  }

  /** Returns the hosts that match a host name (`shop2`), a service name (`shop`), an alias or an IP address. */
  findHosts(name: string): readonly number[] {
    return this.#hostsByName.get(name.toLowerCase()) ?? [];
  }

  #listNames({ number, process }: ServiceHost): readonly string[] {
    const aliases = process?.aliases?.map((alias) => alias.toLowerCase()) ?? [];
    const own = process?.hostname === undefined ? [] : [process.hostname.toLowerCase()];
    return [...own, this.getName(number), process?.service ?? '', ...aliases];
  }

  /** Formats the `/etc/hosts` of a host. It lists all hosts and services but those that faults wait for. */
  formatHostsFile(host: number): string {
    const isListed = (name: string): boolean => !this.#askedNames.some((start) => name.startsWith(start));
    const lines = this.plans.map((plan) =>
      [
        this.getAddress(plan.number),
        ...this.#listNames(plan).filter((name) => plan.number === host || isListed(name)),
      ].join(' '),
    );
    return [`${LOOPBACK_ADDRESS} localhost`, ...lines, ''].join('\n');
  }
}
