import { isIP } from 'node:net';
import { getAddress, LOOPBACK_ADDRESS } from '../../../sim/kernel/addresses.ts';
import type { ServiceProcess } from '../process/service-process.ts';

/**
 * Resolves a name to IP addresses, like `dns.lookup`. An IP address resolves to itself. The addresses of a
 * service are rotated at random, as with round-robin DNS.
 */
export function resolveName(process: ServiceProcess, name: string): readonly string[] {
  if (isIP(name) !== 0) return [name];
  if (name === 'localhost' || name === '') return [LOOPBACK_ADDRESS];
  const addresses = process.kernel.names.findHosts(name).map(getAddress);
  const rotation = addresses.length > 1 ? process.randomBelow(addresses.length) : 0;
  return [...addresses.slice(rotation), ...addresses.slice(0, rotation)];
}
