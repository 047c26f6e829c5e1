import { once } from 'node:events';
import { connect } from 'node:net';
import { type Contestant, getDefaultProtocol } from './contestant.ts';
import type { LoadProcess } from './load-process.ts';
import type { Verb } from './protocols.ts';

/** Latency of a single client that sends one request after the other. Unit: milliseconds. */
export interface SingleTime {
  readonly name: string;
  readonly verb: Verb;
  readonly mean: number;
  readonly p50: number;
  readonly p99: number;
}

const OPERATIONS = 1_000;
const WATCHERS = 1_000;

/** Insertion, retrieval and deletion time: each of a thousand keys, over one connection. */
export async function measureSingleTimes(
  contestant: Contestant,
  load: LoadProcess,
): Promise<readonly SingleTime[]> {
  const times: SingleTime[] = [];
  for (const verb of ['put', 'get', 'delete'] as const)
    times.push(await measureSingleTime(contestant, load, verb));
  return times;
}

/** Insertion time while many clients watch the keys at the same node. */
export async function measureWatchedPuts(contestant: Contestant, load: LoadProcess): Promise<SingleTime> {
  const [port = 0] = contestant.ports;
  const close = await openWatches(port, WATCHERS);
  const time = await measureSingleTime({ ...contestant, ports: [port] }, load, 'put');
  close();
  return { ...time, name: `${contestant.name}, ${WATCHERS} watchers` };
}

async function measureSingleTime(contestant: Contestant, load: LoadProcess, verb: Verb): Promise<SingleTime> {
  const protocol = getDefaultProtocol(contestant);
  const plan = { protocol, verb, connections: 1, requests: OPERATIONS, warmUpMs: 0, measuredMs: 30_000 };
  const { mean, p50, p99 } = await load.measure(contestant, plan);
  return { name: contestant.name, verb, mean, p50, p99 };
}

/** Clients that watch all keys at one node, and read what they get. @returns a function that disconnects them */
async function openWatches(port: number, count: number): Promise<() => void> {
  const sockets = Array.from({ length: count }, () => connect(port, '127.0.0.1'));
  await Promise.all(
    sockets.map(async (socket) => {
      socket.write('GET /watch?after=now HTTP/1.1\r\nhost: bench\r\n\r\n');
      await once(socket, 'data');
      socket.resume();
    }),
  );
  return () => {
    for (const socket of sockets) socket.destroy();
  };
}
