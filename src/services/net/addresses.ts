import { isIP } from 'node:net';
import type { ServiceProcess } from '../process/service-process.ts';

const LOOPBACK = new Set(['localhost', '127.0.0.1', '::1', '0.0.0.0', '::']);

/** The address of a host: 10.0.0.1 for host 1. */
export function getAddress(host: number): string {
  return `10.${(host >> 16) & 0xff}.${(host >> 8) & 0xff}.${host & 0xff}`;
}

/** The hosts with a name or an address: one for `shop2`, and all hosts of the service for `shop`. */
export function findHosts({ names, hosts, node }: ServiceProcess, name: string): readonly number[] {
  if (LOOPBACK.has(name) || name === '') return [node.id];
  const requested = name.toLowerCase();
  return hosts
    .filter(
      ({ number, process }, index) =>
        names[index]?.toLowerCase() === requested ||
        process?.service.toLowerCase() === requested ||
        getAddress(number) === name,
    )
    .map(({ number }) => number);
}

/**
 * The addresses for a name, like `lookup` of `dns`. An address is returned unchanged. Any host of a service may be
 * the first, as with round-robin DNS.
 */
export function resolveName(process: ServiceProcess, name: string): readonly string[] {
  if (isIP(name) !== 0) return [name];
  if (name === 'localhost') return ['127.0.0.1'];
  const addresses = findHosts(process, name).map(getAddress);
  const first = addresses.length > 1 ? process.node.random(addresses.length) : 0;
  return [...addresses.slice(first), ...addresses.slice(0, first)];
}

/** The names of all hosts and services, in the format of `/etc/hosts`. */
export function formatHostsFile({ names, hosts }: ServiceProcess): string {
  const lines = hosts.map(({ number, process }, index) =>
    [getAddress(number), names[index], process?.service].join(' '),
  );
  return ['127.0.0.1 localhost', ...lines, ''].join('\n');
}
