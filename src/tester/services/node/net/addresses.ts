import { isIP } from 'node:net';
import { LOOPBACK_ADDRESS } from '../../../plan/addresses.ts';
import type { ServiceProcess } from '../process/service-process.ts';
import { createNodeError, createSystemError } from './system-error.ts';

/**
 * Resolves a name to IP addresses, like `dns.lookup`. An IP address resolves to itself. The addresses of a
 * service are rotated at random, as with round-robin DNS.
 */
export function resolveName(process: ServiceProcess, name: string): readonly string[] {
  if (isIP(name) !== 0) return [name];
  if (name === 'localhost' || name === '') return [LOOPBACK_ADDRESS];
  const addresses = process.kernel.lookUp(name);
  const rotation = addresses.length > 1 ? process.randomBelow(addresses.length) : 0;
  return [...addresses.slice(rotation), ...addresses.slice(0, rotation)];
}

/** Like `resolveName`, for the `family` that a program asks for. Only loopback has an IPv6 address. */
export function resolveInFamily(process: ServiceProcess, name: string, family: unknown): readonly string[] {
  if (isIP(name) !== 0 || (family !== 6 && family !== 'IPv6')) return resolveName(process, name);
  return name === 'localhost' ? ['::1'] : [];
}

/** Resolves the name that a socket is to be bound to. The name of the host's own service means this host. */
export function resolveLocalName(process: ServiceProcess, name: string): string | undefined {
  const addresses = resolveName(process, name);
  return addresses.find((address) => isLocalAddress(process, address)) ?? addresses[0];
}

/** Whether a socket of this host can be bound to an IP address. */
export function isLocalAddress({ kernel }: ServiceProcess, address: string): boolean {
  return kernel.findRoute(address)?.host === kernel.host;
}

/** A replacement for `dns.lookup`, as the option `lookup` takes it. */
export type Lookup = (
  name: string,
  options: object | number,
  callback: (error: Error | null, result: string | readonly { readonly address: string }[]) => void,
) => void;

interface LookupOptions {
  readonly lookup?: Lookup | undefined;
  readonly family?: number | string | undefined;
  readonly hints?: number | undefined;
  /** Whether all addresses are wanted, or only the first. */
  readonly all: boolean;
}

/** Finds the addresses to send to, at least one. As in Node, the result comes later than the call. */
export function lookUp(
  process: ServiceProcess,
  hostname: string,
  { lookup, family, hints = 0, all }: LookupOptions,
  onResult: (result: readonly string[] | Error) => void,
): void {
  const finish = (error: Error | null, addresses: readonly string[]): void =>
    process.addImmediate(() => {
      if (error) onResult(error);
      else if (addresses.length === 0) onResult(createSystemError('ENOTFOUND', 'getaddrinfo', { hostname }));
      else onResult(all ? addresses : addresses.slice(0, 1));
    });
  if (!lookup || isIP(hostname) !== 0) return finish(null, resolveInFamily(process, hostname, family));
  lookup(hostname, all ? { family, hints, all } : { family, hints }, (error, result) => {
    if (error) return finish(error, []);
    // With `all`, Node accepts only a list.
    const addresses = typeof result === 'string' ? [all ? '' : result] : result.map(({ address }) => address);
    const isValid = addresses.every((address) => isIP(address) !== 0);
    finish(isValid ? null : createNodeError('ERR_INVALID_IP_ADDRESS', 'Invalid IP address'), addresses);
  });
}
