/**
 * `node --expose-gc stored-keys.ts 10000 100000`: stores so many keys in one node, by requests as a client sends them, and tells after
 * each number how much memory a key has taken.
 */
import { once } from 'node:events';
import { connect } from 'node:net';
import { readConfiguration } from '../../src/cluster/server/configuration.ts';
import { openServer } from '../../src/cluster/server/server.ts';

const CONNECTIONS = 16;
const KEY_BYTES = 20;
const VALUE = JSON.stringify({ value: 'x'.repeat(98) });
const silent = { debug: () => {}, info: () => {}, warn: () => {}, error: () => {} };

const given = { listen: '127.0.0.1:0', replicas: 1, operationTimeoutMs: 10_000 };
const server = await openServer(readConfiguration([{ formatName: (name) => name, values: given }]), silent);
const port = Number(server.address.split(':').at(-1));
const before = await usedBytes();
let stored = 0;
for (const count of process.argv.slice(2).map(Number)) {
  await Promise.all(Array.from({ length: CONNECTIONS }, () => store(count)));
  console.log(`${count} ${Math.round(((await usedBytes()) - before) / count)}`);
}
await server.close();
process.exit();

/** One connection, until so many keys are stored by all. */
async function store(count: number): Promise<void> {
  const socket = connect(port, '127.0.0.1');
  while (stored < count) {
    const key = `key-${stored}`.padEnd(KEY_BYTES, '-');
    stored += 1;
    const head = `PUT /kv/${key} HTTP/1.1\r\nhost: localhost\r\ncontent-type: application/json`;
    socket.write(`${head}\r\ncontent-length: ${VALUE.length}\r\n\r\n${VALUE}`);
    const [answer] = (await once(socket, 'data')) as [Buffer];
    if (!answer.toString().startsWith('HTTP/1.1 200')) throw new Error(answer.toString());
  }
  socket.destroy();
}

async function usedBytes(): Promise<number> {
  await new Promise((resolve) => setTimeout(resolve, 300));
  globalThis.gc?.();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}
