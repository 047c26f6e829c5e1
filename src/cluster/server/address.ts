import type { NetworkInterfaceInfo } from 'node:os';

/** Parses `host:port`. An IPv6 host is written in brackets, as in `[::1]:5001`. */
export function splitAddress(text: string): { readonly host: string; readonly port: number } {
  const colonIndex = text.lastIndexOf(':');
  return {
    host: text.slice(0, colonIndex).replace(/^\[|\]$/g, ''),
    port: Number(text.slice(colonIndex + 1)),
  };
}

/** Whether a host can only be reached from this machine. */
export function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || /^127\./.test(host);
}

type Interfaces = Readonly<Record<string, readonly NetworkInterfaceInfo[] | undefined>>;

/** Hosts that mean "listen on all interfaces". They are useless as an address for other machines. */
const WILDCARD_HOSTS: readonly string[] = ['0.0.0.0', '::', '::0'];

/**
 * Returns the address that a node announces to peers when `--advertise` is not set: its listen address or,
 * for a wildcard host, the machine's first external address.
 */
export function getAdvertisedAddress(host: string, port: number, interfaces: Interfaces): string {
  return formatAddress(WILDCARD_HOSTS.includes(host) ? findExternalHost(host, interfaces) : host, port);
}

/** Returns the address at which a process on the same machine can reach a server listening on `host`. */
export function getLocalAddress(host: string, port: number): string {
  return formatAddress(WILDCARD_HOSTS.includes(host) ? toLoopback(host) : host, port);
}

function findExternalHost(wildcard: string, interfaces: Interfaces): string {
  const externalAddresses = Object.values(interfaces).flatMap((addresses = []) =>
    addresses.filter(({ internal }) => !internal),
  );
  const ipv4 = externalAddresses.find(({ family }) => family === 'IPv4');
  // Skip link-local IPv6 addresses: they only work with an interface name, which differs between machines.
  const ipv6 = externalAddresses.find(({ family, scopeid }) => family === 'IPv6' && scopeid === 0);
  // A server on 0.0.0.0 listens on IPv4 only.
  const external = wildcard === '0.0.0.0' ? ipv4 : (ipv4 ?? ipv6);
  return external?.address ?? toLoopback(wildcard);
}

function toLoopback(wildcard: string): string {
  return wildcard === '0.0.0.0' ? '127.0.0.1' : '::1';
}

function formatAddress(host: string, port: number): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}
