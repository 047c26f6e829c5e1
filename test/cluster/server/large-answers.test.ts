import { once } from 'node:events';
import { connect } from 'node:net';
import test, { type ExecutionContext } from 'ava';
import { freePorts } from '../../free-ports.ts';
import { send } from './clients.ts';
import { Running } from './running.ts';
import { StoreClient } from './store-client.ts';

/** Almost a megabyte of JSON, and twenty megabytes once it is parsed. */
const WIDE = `[${'{},'.repeat(330_000)}{}]`;

/** Starts a node that has memory for 32 MB of data. */
async function start(t: ExecutionContext, ...more: string[]) {
  const address = `127.0.0.1:${await freePorts(1)}`;
  const flags = ['--storage', 'memory', '--compat', '--operation-timeout-ms', '10000', ...more];
  const node = new Running(['serve', '--listen', address, ...flags], {
    NODE_OPTIONS: '--max-old-space-size=128',
  });
  t.teardown(() => node.stop('SIGKILL'));
  await node.says('listening');
  const call = async (method: string, path: string, body?: string) => {
    const reply = await send(method, `http://${address}${path}`, body);
    t.is(reply.status, 200, `${method} ${path}: ${reply.body.slice(0, 200)} ${node.output.slice(-2_000)}`);
    return reply.body;
  };
  return { address, call };
}

test.serial('a node that is almost full serves several dumps at once', async (t) => {
  const { call } = await start(t);
  for (let index = 0; index < 28; index += 1)
    await call('PUT', `/kv/${index}`, `{"value":"${'x'.repeat(1e6)}"}`);
  for (const body of await Promise.all(
    ['/debug/dump', '/debug/dump', '/getData'].map((path) => call('GET', path)),
  ))
    t.is(Object.keys(JSON.parse(body).data).length, 28);
});

test.serial('a node with a small heap stores and returns values that are deep and wide', async (t) => {
  const { address, call } = await start(t);
  const deep = `${'{"0":'.repeat(9_000)}[${'0,'.repeat(490_000)}0]${'}'.repeat(9_000)}`;
  const keys = Array.from({ length: 10 }, (_, index) => `k${index}`);
  for (const path of ['/kv', '/txn/kv']) {
    await call('PUT', `${path}/deep`, `{"value":${deep}}`);
    t.true((await call('GET', `${path}/deep`)).includes(deep));
    for (const key of keys) await call('PUT', `${path}/${key}`, `{"value":${WIDE}}`);
  }
  t.true((await call('POST', '/txn', JSON.stringify({ read: keys }))).length > 10 * WIDE.length);
  for (const path of ['/debug/dump', '/txn/kv?prefix=k', '/kv?prefix=k&values=true'])
    t.true((await call('GET', path)).includes(WIDE));

  const maxBytes = 64e6;
  const [store, atomic] = [
    new StoreClient(address, { maxBytes }),
    new StoreClient(address, { maxBytes, service: 'Atomic' }),
  ];
  t.teardown(() => Promise.all([store.close(), atomic.close()]));
  type Entries = Record<'entries' | 'reads', readonly { readonly value: string }[]>;
  t.true(((await store.call('List', { prefix: 'k', values: true })) as Entries).entries[3]?.value === WIDE);
  t.true(((await atomic.call('Transact', { reads: keys })) as Entries).reads[9]?.value === WIDE);
});

test.serial(
  'a value that is too wide for the heap is refused, and a text of its size is stored',
  async (t) => {
    const { address, call } = await start(t, '--max-value-bytes', '9000000');
    const value = `[${Array(8).fill(WIDE)}]`;
    t.regex(
      (await send('PUT', `http://${address}/kv/k`, `{"value":${value}}`)).body,
      /413.*write it as a text/,
    );
    await call('PUT', '/kv/k', JSON.stringify({ value }));
  },
);

test.serial(
  'pipelined requests for a large value do not exhaust the heap, and all get their response',
  async (t) => {
    const { address, call } = await start(t);
    for (const path of ['/kv/k', '/txn/kv/k']) {
      await call('PUT', path, `{"value":"${'x'.repeat(1e6)}"}`);
      const socket = connect(Number(address.split(':')[1]), '127.0.0.1').on('error', () => {});
      socket.write(`GET ${path} HTTP/1.1\r\nhost: localhost\r\n\r\n`.repeat(200));
      await once(socket, 'readable');
      await call('GET', `${path}?timeout_ms=25000`);
      let count = 0;
      for await (const part of socket) {
        count += String(part).split('{').length - 1;
        if (count === 200) break;
      }
      t.is(count, 200);
    }
  },
);
