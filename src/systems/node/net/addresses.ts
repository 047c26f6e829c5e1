/** IP addresses and name resolution on the simulated network. Hosts are identified by numbers from 1. */
import { isIP } from 'node:net';
import type { ServiceProcess } from '../process/service-process.ts';

const LOOPBACK = new Set(['localhost', '127.0.0.1', '::1', '0.0.0.0', '::']);

/** Returns a host's IP address: 10.0.0.1 for host 1. */
export function getAddress(host: number): string {
  return `10.${(host >> 16) & 0xff}.${(host >> 8) & 0xff}.${host & 0xff}`;
}

/** Returns the hosts that match a host name (`shop2`), a service name (`shop`) or an IP address. */
export function findHosts({ hostNames, hosts, node }: ServiceProcess, name: string): readonly number[] {
  if (LOOPBACK.has(name) || name === '') return [node.id];
  const requested = name.toLowerCase();
  return hosts
    .filter(
      ({ number, process }, index) =>
        hostNames[index]?.toLowerCase() === requested ||
        process?.service.toLowerCase() === requested ||
        getAddress(number) === name,
    )
    .map(({ number }) => number);
}

/**
 * Resolves a name to IP addresses, like `dns.lookup`. An IP address resolves to itself. The addresses of a
 * service are rotated at random, as with round-robin DNS.
 */
export function resolveName(process: ServiceProcess, name: string): readonly string[] {
  if (isIP(name) !== 0) return [name];
  if (name === 'localhost') return ['127.0.0.1'];
  const addresses = findHosts(process, name).map(getAddress);
  const rotation = addresses.length > 1 ? process.randomBelow(addresses.length) : 0;
  return [...addresses.slice(rotation), ...addresses.slice(0, rotation)];
}

/** Formats an `/etc/hosts` file that lists all hosts and services. */
export function formatHostsFile({ hostNames, hosts }: ServiceProcess): string {
  const lines = hosts.map(({ number, process }, index) =>
    [getAddress(number), hostNames[index], process?.service].join(' '),
  );
  return ['127.0.0.1 localhost', ...lines, ''].join('\n');
}
