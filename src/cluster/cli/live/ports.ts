import { createServer } from 'node:net';
import { formatRanges } from '../../../base/lib/words.ts';
import { isSystemError } from '../../../base/os/system-error.ts';
import { badInput } from '../../../base/os/user-error.ts';

/** How long to wait for the nodes of a killed cluster, which hold their ports until they have exited. */
const TIMEOUT_MS = 2_000;
const POLL_INTERVAL_MS = 100;

/** Waits until all `ports` can be bound, before `cluster` starts. Throws if any stays unavailable. */
export async function waitForPorts(host: string, ports: readonly number[]): Promise<void> {
  const deadline = performance.now() + TIMEOUT_MS;
  for (;;) {
    const errorCodes = await Promise.all(ports.map((port) => tryToListen(host, port)));
    const unavailablePorts = ports.filter((_, index) => errorCodes[index] !== undefined);
    if (unavailablePorts.length === 0) return;
    const code = errorCodes.find((candidate) => candidate !== undefined);
    if (code !== 'EADDRINUSE' || performance.now() > deadline)
      throw badInput(
        `cannot listen on ${host}, port ${formatRanges(unavailablePorts)}: ${formatAdvice(code)}`,
      );
    await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS));
  }
}

/** Binds a port and releases it again. Resolves to the error code, or to `undefined` if the port is free. */
function tryToListen(host: string, port: number): Promise<string | undefined> {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.once('error', (error) => (isSystemError(error) ? resolve(error.code) : reject(error)));
    server.listen({ host, port }, () => server.close(() => resolve(undefined)));
  });
}

function formatAdvice(code: string | undefined): string {
  switch (code) {
    case 'EADDRINUSE':
      return 'in use by another program; stop it, or choose other ports with --port';
    case 'EACCES':
      return 'not allowed by the system; choose ports above 1023 with --port';
    case 'EADDRNOTAVAIL':
    case 'ENOTFOUND':
      return 'not an address of this machine; choose one with --host';
    default:
      return `${code}; choose others with --host and --port`;
  }
}
