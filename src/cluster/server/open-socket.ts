import { connect, isIP, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { splitAddress } from './address.ts';
import type { Tls } from './tls.ts';

/** Connects to a node, with TLS if `tls` is given. */
export function openSocket(address: string, tls: Tls | undefined): Socket {
  const { host, port } = splitAddress(address);
  if (tls === undefined) return connect({ host, port, noDelay: true });
  // SNI allows only host names (RFC 6066, §3). The certificate is verified against the host either way.
  const isHostName = isIP(host) === 0;
  const serverName = isHostName ? { servername: host } : {};
  return connectTls({ host, port, ...tls, ...serverName }).setNoDelay();
}
