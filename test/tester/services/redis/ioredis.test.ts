import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import type { ExecutionContext } from 'ava';
import test from 'ava';
import { Redis } from 'ioredis';
import { createRedis } from '../../../../src/tester/services/redis/create-redis.ts';

/** A simulated Redis on a real socket, and ways to connect to it. */
async function startRedis(t: ExecutionContext): Promise<() => Redis> {
  const server = createRedis().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const clients: Redis[] = [];
  t.teardown(() => {
    for (const client of clients) client.disconnect();
    server.close();
  });
  return () => {
    const client = new Redis(port, '127.0.0.1');
    clients.push(client);
    return client;
  };
}

test('ioredis stores strings, counts, and lets keys expire', async (t) => {
  const redis = (await startRedis(t))();
  t.is(await redis.set('name', 'Zoë'), 'OK');
  t.is(await redis.get('name'), 'Zoë');
  t.deepEqual(await redis.getBuffer('name'), Buffer.from('Zoë'));
  t.is(await redis.incrby('count', 5), 5);
  t.deepEqual(await redis.mget('count', 'nothing'), ['5', null]);
  t.is(await redis.set('lock', 'me', 'EX', 60, 'NX'), 'OK');
  t.is(await redis.set('lock', 'you', 'EX', 60, 'NX'), null);
  await redis.pexpire('lock', 10);
  await new Promise((resolve) => setTimeout(resolve, 20));
  t.is(await redis.set('lock', 'you', 'EX', 60, 'NX'), 'OK');
  t.deepEqual((await redis.keys('n*')).sort(), ['name']);
  t.is(await redis.del('name', 'count'), 2);
  await t.throwsAsync(redis.call('get'), { message: "ERR wrong number of arguments for 'get' command" });
  await t.throwsAsync(redis.eval('return 1', 0), { message: /a real server knows it/ });
});

test('ioredis waits for lists, and hears what is published', async (t) => {
  const connect = await startRedis(t);
  const [worker, subscriber, redis] = [connect(), connect(), connect()];
  const job = worker.blpop('jobs', 5);
  t.is(await redis.blpop('nothing', 0.01), null);
  await redis.rpush('jobs', 'first');
  t.deepEqual(await job, ['jobs', 'first']);
  await subscriber.subscribe('news');
  const heard = once(subscriber, 'message');
  t.is(await redis.publish('news', 'hello'), 1);
  t.deepEqual(await heard, ['news', 'hello']);
});

test('ioredis runs transactions, and stops them when a watched key has changed', async (t) => {
  const connect = await startRedis(t);
  const [redis, other] = [connect(), connect()];
  t.deepEqual(await redis.multi().hset('cart', { apples: 2 }).hgetall('cart').exec(), [
    [null, 1],
    [null, { apples: '2' }],
  ]);
  await redis.watch('stock');
  await other.set('stock', 1);
  t.is(await redis.multi().set('stock', 2).exec(), null);
});

test('a subscriber that is gone hears nothing more', async (t) => {
  const connect = await startRedis(t);
  const [subscriber, redis] = [connect(), connect()];
  await subscriber.subscribe('news');
  subscriber.disconnect();
  await once(subscriber, 'end');
  t.is(await redis.publish('news', 'hello'), 0);
});

test('a subscriber that does not read is cut off, and nobody else', async (t) => {
  const connect = await startRedis(t);
  const [subscriber, redis] = [connect(), connect()];
  await subscriber.subscribe('news');
  subscriber.stream.pause();
  const message = Buffer.alloc(8 * 1024 * 1024, 'x');
  let sent = 0;
  while ((await redis.publish('news', message)) === 1 && sent < 20) sent += 1;
  t.true(sent >= 4 && sent < 20, `${sent} messages of 8 MB`);
  t.is(await redis.ping(), 'PONG');
});
