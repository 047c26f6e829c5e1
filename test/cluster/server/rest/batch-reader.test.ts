import type { ServerResponse } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import test from 'ava';
import { handleMultiKeyRead } from '../../../../src/cluster/server/rest/multi-key.ts';
import type { RequestQueue } from '../../../../src/cluster/server/runtime/request-queue.ts';
import { createKeys, createQueue, MIB } from './scripted-replicas.ts';

const LONG = '&timeout_ms=60000';

/** @param takePart resolves when the client has read a part of the response */
function read(queue: RequestQueue, keys: string[], query = '', takePart = async () => {}) {
  let body = '';
  const response = {
    destroyed: false,
    headersSent: false,
    setTimeout: () => {},
    writeHead: () => Object.assign(response, { headersSent: true }),
    write: (part: string, onRead: () => void) => {
      body += part;
      void takePart().then(onRead);
    },
    end: (part = '') => {
      body += part;
    },
  };
  const path = `key=${keys.join('&key=')}${query}`;
  const ended = handleMultiKeyRead(queue, response as unknown as ServerResponse, path, () => {}).then(() => {
    const results = response.destroyed ? {} : JSON.parse(body).results;
    return { keys: Object.keys(results), found: keys.filter((key) => results[key]?.found) };
  });
  return Object.assign(ended, { leave: () => Object.assign(response, { destroyed: true }) });
}

test('1 000 small values take one round trip, even with the smallest budget', async (t) => {
  const { queue, batches } = createQueue({ limitBytes: MIB });
  const keys = createKeys('up', 1_000);
  t.deepEqual((await read(queue, keys)).found, keys);
  t.is(batches.length, 1);
});

for (const count of [1, 2, 500])
  test(`keys are read in order behind ${count} without a quorum, which take one timeout`, async (t) => {
    const { queue, batches, openBatches } = createQueue();
    const found = [...createKeys('large', 5), ...createKeys('up', 17)];
    const keys = [...createKeys('silent', count), ...found, 'silent/last'];
    t.deepEqual(await read(queue, keys), { keys, found });
    t.is(batches.filter((batch) => /silent/.test(batch.join())).length, 1);
    t.deepEqual([queue.readBudget.spareBytes, openBatches.size], [4 * MIB, 0]);
  });

test(`a slow client fails no key, holds no budget, and is not read ahead of`, async (t) => {
  const { queue, batches } = createQueue();
  const keys = createKeys('large', 10);
  const { found } = await read(queue, keys, '&timeout_ms=5', async () => {
    const before = batches.length;
    await sleep(20);
    t.deepEqual([batches.length, queue.readBudget.spareBytes], [before, 4 * MIB]);
  });
  t.deepEqual(found, keys);
  t.is(Math.max(...batches.slice(1).map(({ length }) => length)), 3);
});

test(`many requests that wait for silent keys leave room for another`, async (t) => {
  const { queue } = createQueue();
  const waiting = Array.from({ length: 12 }, () => read(queue, createKeys('silent', 100), LONG));
  t.is((await read(queue, createKeys('large', 3), '&timeout_ms=30000')).found.length, 3);
  for (const { leave } of waiting) leave();
  await Promise.all(waiting);
});

test('a value that keeps growing is read at the third attempt', async (t) => {
  const { queue, batches } = createQueue();
  t.deepEqual((await read(queue, ['growing'])).found, ['growing']);
  t.is(batches.length, 3);
});

test('a silent key holds only its own share, and only until its client leaves', async (t) => {
  const { queue, openBatches } = createQueue();
  const reading = read(queue, [...createKeys('up', 60), 'silent'], LONG);
  await sleep(1);
  t.is(queue.readBudget.spareBytes, 4 * MIB - 16 * 1024);
  reading.leave();
  await Promise.race([reading, sleep(30_000, undefined, { ref: false })]);
  t.deepEqual([queue.readBudget.spareBytes, openBatches.size], [4 * MIB, 0]);
});

test('nothing is fetched for a client that left while it waited', async (t) => {
  const { queue, batches } = createQueue({ limitBytes: 1 });
  await queue.readBudget.reserve(1, 0, undefined);
  const reads = [read(queue, ['up/0']), read(queue, ['up/1'])];
  reads[0]?.leave();
  queue.readBudget.release(1);
  await Promise.all(reads);
  t.is(batches.join(), 'up/1');
});

for (const [event, change] of [
  ['they stop', { largeAt: 0 }],
  ['the connection is lost', { connectedAt: Infinity }],
] as const)
  test(`a read waits while large messages arrive, until ${event}`, async (t) => {
    const { queue, openBatches } = createQueue();
    const arrivals = { connectedAt: 0, anyAt: Infinity, largeAt: Infinity };
    queue.peers.getArrivals = () => arrivals;
    const reading = read(queue, ['silent']);
    await sleep(15 * queue.defaultTimeoutMs);
    t.is(openBatches.size, 1);
    Object.assign(arrivals, change);
    t.like(await Promise.race([reading, sleep(30_000, {}, { ref: false })]), { keys: ['silent'] });
  });

test('a replica that has reported a large value may take longer than the default timeout', async (t) => {
  const { queue, runtime, batches } = createQueue();
  const { readMany } = runtime;
  queue.peers.getArrivals = () => ({ connectedAt: 0, anyAt: 0, largeAt: 0 });
  runtime.readMany = (...call) => {
    if (batches.length === 0) return readMany(...call);
    const timer = setTimeout(() => readMany(...call), 2 * queue.defaultTimeoutMs);
    return () => clearTimeout(timer);
  };
  t.deepEqual((await read(queue, ['large'])).found, ['large']);
});

test('a closing queue waits for a read that has begun, and fails a new one', async (t) => {
  const { queue, batches } = createQueue();
  const running = read(queue, createKeys('large', 9), '', () => sleep(30));
  await queue.close(60_000);
  t.is(batches.length, 4);
  t.is((await running).found.length, 9);
  t.deepEqual((await read(queue, ['up'])).found, []);
});
