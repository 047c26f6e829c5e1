import type { ExecutionContext } from 'ava';
import test from 'ava';
import { Client } from '../../../src/cluster/client/client.ts';
import { UnreachableError } from '../../../src/cluster/client/errors.ts';
import { LIMITS } from '../../../src/cluster/server/limits.ts';
import { until } from '../../until.ts';
import { measureWaiting } from '../../waiting-time.ts';
import { listen } from '../server/clients.ts';
import { openLoneServer } from '../server/lone-server.ts';
import { failInTime } from '../server/running.ts';

/**
 * A node that sends this text to each watch and then nothing more. `begun` has the positions at which watches
 * began.
 */
async function openWatchedNode(t: ExecutionContext, events: string) {
  const begun: (string | null)[] = [];
  const address = await listen(t, ({ url = '' }, response) => {
    if (!url.startsWith('/watch')) return void response.writeHead(404).end();
    begun.push(new URL(url, 'http://node').searchParams.get('after'));
    response.writeHead(200, { 'content-type': 'text/event-stream' }).write(events);
  });
  return { address, begun };
}

const formatChange = (value: number) => `event: changed\ndata: {"key":"k","value":${value}}\n\n`;

test('a watch continues from its last position at another node when its own becomes silent', async (t) => {
  const first = await openWatchedNode(t, `${formatChange(1)}event: reached\nid: here\ndata: {}\n\n`);
  const second = await openWatchedNode(t, formatChange(2));
  const client = new Client({ nodes: [first.address, second.address] });
  t.teardown(() => client.close());
  const changes = client.watch({ key: 'k' });
  t.like(await changes.next(), { value: { value: 1 } });
  const waitedMs = await measureWaiting(async () => t.like(await changes.next(), { value: { value: 2 } }));
  t.true(waitedMs < 15_000, `${waitedMs} ms`);
  t.deepEqual([first.begun, second.begun], [[null], ['here']]);
});

test.serial('a client can watch as many keys as a node allows, and still send requests', async (t) => {
  const { address, node } = await openLoneServer(t);
  const client = new Client({ nodes: [address], connections: 2, timeoutMs: 60_000 });
  t.teardown(() => client.close());
  const keys = Array.from({ length: LIMITS.watchers }, (_, nth) => `k${nth}`);
  const watchAll = (some: readonly string[]) => some.map((key) => client.watch({ key }).next());
  const watches: ReturnType<typeof watchAll> = [];
  // In groups, since on a busy machine a thousand at once time out, and all begin again.
  while (watches.length < keys.length) {
    watches.push(...watchAll(keys.slice(watches.length, watches.length + 50)));
    await until('the watches', async () => node.watchers.count === watches.length || undefined);
  }
  // The timeout of a request includes its wait for one of the two connections.
  for (let first = 0; first < keys.length; first += 50) {
    const written = await Promise.all(
      keys.slice(first, first + 50).map((key, nth) => client.put(key, first + nth)),
    );
    t.true(written.every(({ status }) => status === 200));
  }
  const changes = await Promise.all(watches);
  t.deepEqual(
    changes.map(({ value }) => value.value),
    keys.map((_, nth) => nth),
  );
  const message = /this node has 1000 watches, the most that it allows/;
  const refusal = failInTime(200, message, (timeoutMs) => {
    const latecomer = new Client({ nodes: [address], timeoutMs });
    t.teardown(() => latecomer.close());
    return latecomer.watch({ key: 'k' }).next();
  });
  await t.throwsAsync(refusal, { instanceOf: UnreachableError, message });
});

test('a watch continues at another node if a proxy does not reach its own', async (t) => {
  const proxy = await listen(t, (_, response) => response.writeHead(502).end('<h1>Bad Gateway</h1>'));
  const { address } = await openWatchedNode(t, formatChange(1));
  const client = new Client({ nodes: [proxy, address] });
  t.teardown(() => client.close());
  t.like(await client.watch({ key: 'k' }).next(), { value: { value: 1 } });
});

test('a watch without changes does not take its node for unresponsive', async (t) => {
  const [{ address }, other] = await Promise.all([openLoneServer(t), openWatchedNode(t, '')]);
  const client = new Client({ nodes: [address, other.address] });
  t.teardown(() => client.close());
  const changes = client.watch({ key: 'k' });
  const next = changes.next();
  await new Promise((resolve) => setTimeout(resolve, 8_000));
  t.deepEqual(other.begun, []);
  t.is((await client.put('k', 1)).status, 200);
  t.like(await next, { value: { value: 1 } });
});

test('a watch outlasts an outage only with the option wait, which its error names', async (t) => {
  let state: 'before' | 'down' | 'after' = 'before';
  const address = await listen(t, ({ url = '' }, response) => {
    if (!url.startsWith('/watch')) return void response.writeHead(404).end();
    if (state === 'down') return void response.destroy();
    response.end(url.includes('after=here') ? formatChange(2) : `id: here\n${formatChange(1)}`);
  });
  const [client, slower] = [
    new Client({ nodes: [address], timeoutMs: 1, strict: true }),
    new Client({ nodes: [address], timeoutMs: 500 }),
  ];
  t.teardown(() => Promise.all([client.close(), slower.close()]));
  const [waiting, ending] = [client.watch({ key: 'k' }, { wait: true }), slower.watch({ key: 'k' })];
  await Promise.all([waiting.next(), ending.next()]);
  state = 'down';
  const resumed = waiting.next();
  await t.throwsAsync(ending.next(), { instanceOf: UnreachableError, message: /the option wait/ });
  state = 'after';
  t.like(await resumed, { value: { value: 2 } });
});

test('a signal or return() ends one quiet watch, and leaves the others open', async (t) => {
  const { address, node } = await openLoneServer(t);
  const client = new Client({ nodes: [address], strict: true, timeoutMs: 60_000 });
  t.teardown(() => client.close());
  const abort = new AbortController();
  const { signal } = abort;
  const [returned, observed] = [client.watch({ key: 'k' }), client.observe('lock')];
  await observed.next();
  const [aborted, kept] = [client.watch({ key: 'k' }, { signal }).next(), client.watch({ key: 'k' }).next()];
  const pending = [returned.next(), observed.next()];
  await until('the watches', async () => node.watchers.count === 4 || undefined);
  await Promise.all([returned.return(undefined), observed.return(undefined)]);
  for (const next of pending) t.like(await next, { done: true });
  abort.abort(new Error('enough'));
  await t.throwsAsync(aborted, { message: 'enough' });
  await t.throwsAsync(client.watch({ key: 'k' }, { signal }).next(), { message: 'enough' });
  await until('one watch', async () => node.watchers.count === 1 || undefined);
  await client.put('k', 1);
  t.like(await kept, { value: { value: 1 } });
});

test('a signal ends a watch whose loop is busy, without the changes that have arrived', async (t) => {
  const { address } = await openWatchedNode(t, formatChange(1) + formatChange(2));
  const client = new Client({ nodes: [address] });
  t.teardown(() => client.close());
  const abort = new AbortController();
  const changes = client.watch({ key: 'k' }, { signal: abort.signal });
  await changes.next();
  abort.abort(new Error('enough'));
  await t.throwsAsync(changes.next(), { message: 'enough' });
});
