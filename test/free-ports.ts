import { randomInt } from 'node:crypto';
import { createServer } from 'node:net';
import { until } from './until.ts';

/**
 * Below the ports that the system assigns, since a connection of another test could take one of those at any
 * time.
 */
const FIRST_PORT = 10_000;
const LAST_PORT = 30_000;

/** The first of this many consecutive free ports. */
export async function freePorts(count: number): Promise<number> {
  return until('free ports', async () => {
    const first = randomInt(FIRST_PORT, LAST_PORT - count);
    const held = await Promise.all(Array.from({ length: count }, (_, index) => holdPort(first + index)));
    await Promise.all(held.map((release) => release?.()));
    return held.every((release) => release !== undefined) ? first : undefined;
  });
}

/** @returns a function that releases the port; undefined if it is in use */
function holdPort(port: number): Promise<(() => Promise<void>) | undefined> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(undefined));
    server.listen(port, '127.0.0.1', () => resolve(() => new Promise((done) => server.close(() => done()))));
  });
}
