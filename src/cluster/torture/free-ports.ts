import { createServer } from 'node:net';
import { TortureError } from './torture-error.ts';

/** Stay below the ephemeral port range, or an outgoing connection could take the port of a crashed node. */
const FIRST_PORT = 12_000;
const LAST_PORT = 31_000;
/** How far apart two processes with consecutive PIDs start their search. */
const PORTS_PER_PROCESS = 100;
const HOST = '127.0.0.1';

/**
 * Finds `count` consecutive free ports on loopback for a torture run. The search starts at an offset derived
 * from the PID, so that parallel runs rarely collide.
 * @throws TortureError if there is no such range
 */
export async function findFreePorts(count: number): Promise<readonly number[]> {
  const rangeSize = LAST_PORT - FIRST_PORT;
  const startOffset = (process.pid * PORTS_PER_PROCESS) % rangeSize;
  for (let offset = 0; offset < rangeSize; offset += count) {
    const firstPort = FIRST_PORT + ((startOffset + offset) % rangeSize);
    const ports = Array.from({ length: count }, (_, index) => firstPort + index);
    const areFree = await Promise.all(ports.map(isFree));
    if (areFree.every(Boolean)) return ports;
  }
  throw new TortureError(
    `no ${count} ports in a row are free from ${FIRST_PORT} to ${LAST_PORT}: stop what uses them`,
  );
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(false));
    server.listen(port, HOST, () => server.close(() => resolve(true)));
  });
}
