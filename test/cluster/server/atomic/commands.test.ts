import { once } from 'node:events';
import { mkdirSync, readFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import test from 'ava';
import { temporaryFolder } from '../../../cli/application.ts';
import { follow } from '../../../cli/follow.ts';
import { until } from '../../../until.ts';
import { send } from '../clients.ts';
import { openLoneServer } from '../lone-server.ts';
import { Running } from '../running.ts';

function openShell(t: ExecutionContext) {
  const folder = temporaryFolder(t);
  return { folder, store: (...args: string[]) => follow(['store', ...args], folder) };
}

const get = async (address: string, path: string) =>
  JSON.parse((await send('GET', `http://${address}${path}`)).body);

test.serial(
  'keys of transactions go through snapshots of running and stopped nodes, in format 2',
  async (t) => {
    const { folder, store } = openShell(t);
    const data = join(folder, 'first');
    const first = await openLoneServer(t, { data });
    const readLines = (file: string) => readFileSync(join(folder, file), 'utf8').trim().split('\n');
    await send('PUT', `http://${first.address}/kv/a`, '{"value":"plain"}');
    const { token } = JSON.parse(
      (await send('POST', `http://${first.address}/locks/door`, '{"holder":"me"}')).body,
    );
    await store('snapshot', 'plain', '--at', first.address);
    t.regex(readLines('plain')[0] ?? '', /"format":1/);
    const put = '{"put":[{"key":"a","value":[1]},{"key":"b","value":2,"ttl_ms":600000}]}';
    t.like(await store('txn', put, '--at', first.address), { status: 0 });
    await store('snapshot', 'running', '--at', first.address);
    await first.close();
    await store('snapshot', 'stopped', '--data', data);
    t.deepEqual(readLines('stopped'), readLines('running'));
    t.regex(readLines('running')[0] ?? '', /"format":2/);

    await store('restore', 'stopped', '--data', join(folder, 'second'));
    const second = await openLoneServer(t, { data: join(folder, 'second') });
    const third = await openLoneServer(t);
    t.like(await store('restore', 'plain', '--at', third.address), { status: 0, stderr: '' });
    const restored = await store('restore', 'running', '--at', third.address);
    t.is(restored.stdout, 'running: 3 keys written\n');
    t.regex(restored.stderr, /^warning: .* part of a transaction until .*\n$/);
    const mixed = await store('restore', 'running', '--only-absent', '--at', third.address);
    t.regex(mixed.stderr, /^warning: .* part of a transaction, also afterward\n$/);
    for (const { address } of [second, third]) {
      const { entries } = await get(address, '/txn/kv');
      t.like(entries, [
        { key: 'a', value: [1] },
        { key: 'b', value: 2 },
      ]);
      t.true(entries[1].expires > Date.now());
      t.like(await get(address, '/kv/a'), { value: 'plain' });
      t.true(
        JSON.parse((await send('POST', `http://${address}/locks/door`, '{"holder":"me"}')).body).token >
          token,
      );
    }
  },
);

test.serial(
  'store lock passes on the token and the status, and stops what the command has started',
  async (t) => {
    const { store } = openShell(t);
    const server = await openLoneServer(t);
    const at = ['--at', server.address];
    const done = new Running([
      'store',
      'lock',
      'job',
      ...at,
      '--',
      'sh',
      '-c',
      'echo $ORRERY_LOCK_TOKEN; exit 7',
    ]);
    t.is(await done.ended, 7);
    t.regex(done.output, /^\d{13}\n$/);
    // The output stays open for as long as sleep lives.
    const script = 'trap "" TERM; echo started; sleep 600 & wait';
    const holder = new Running([
      'store',
      'lock',
      'job',
      ...at,
      '--ttl',
      '4s',
      '--holder',
      'ann',
      '--',
      'sh',
      '-c',
      script,
    ]);
    await holder.says('started');
    t.regex((await store('locks', ...at)).stdout, /job +ann +\d{13}/);
    t.like(await store('lock', 'job', ...at, '--wait', '0', '--', 'echo', 'ran'), { status: 1, stdout: '' });
    await server.close();
    t.is(await holder.ended, 1);
    t.regex(holder.output, /the lock job is lost/);
  },
);

test.serial('the command of store lock does not go on alone after Ctrl-Z or SIGQUIT', async (t) => {
  const { address } = await openLoneServer(t);
  const script = 'ulimit -c 0; trap "exit 9" QUIT; echo started; for i in $(seq 60); do sleep 1; done';
  const holder = new Running(['store', 'lock', 'job', '--at', address, '--', 'sh', '-c', script]);
  t.teardown(() => void holder.process.kill('SIGCONT'));
  await holder.says('started');
  holder.process.kill('SIGTSTP');
  await holder.says('is not suspended');
  t.is(await holder.stop('SIGQUIT'), 9);
});

/** Runs `store bench` for longer and longer, until it has measured `count` requests of each kind. */
async function benchUntil(t, count: number, flags: readonly string[]) {
  const { store } = openShell(t);
  for (let ms = 500; ; ms *= 2) {
    const { status, stdout, stderr } = await store('bench', ...flags, '--time', `${ms}ms`, '--json');
    t.is(status, 0, stderr);
    const { results } = JSON.parse(stdout) as {
      results: { verb: string; requests: number; latency_ms: { p50: number } }[];
    };
    const isEnough = results.every(({ requests }) => requests >= count);
    if (!isEnough && ms < 60_000) continue;
    t.true(isEnough, stdout);
    return { results, stderr };
  }
}

test.serial('store bench measures each kind of request, and removes its keys', async (t) => {
  const { store } = openShell(t);
  const { address } = await openLoneServer(t);
  const flags = ['--at', address, '--keys', '20', '--clients', '4'];
  const { results } = await benchUntil(t, 1, [...flags, '--mix', 'read,write,delete,cas,txn']);
  t.deepEqual(
    results.map(({ verb }) => verb),
    ['read', 'write', 'delete', 'cas', 'txn'],
  );
  t.true(results.every(({ latency_ms }) => latency_ms.p50 > 0));
  t.deepEqual([await get(address, '/kv'), await get(address, '/txn/kv')], [{ keys: [] }, { entries: [] }]);
  t.like(await store('bench', ...flags, '--mix', 'scan'), { status: 64 });
});

test.serial(
  'no compare-and-set of store bench ends as unknown because of its own plain writes',
  async (t) => {
    const { address } = await openLoneServer(t);
    const flags = ['--at', address, '--keys', '3', '--clients', '8', '--mix', 'write,cas'];
    t.is((await benchUntil(t, 50, flags)).stderr, '');
    t.deepEqual(await get(address, '/kv'), { keys: [] });
  },
);

test.serial('a write without an answer exits as unknown, and a read as unreachable', async (t) => {
  const server = createServer((socket) => socket.once('data', () => socket.destroy())).listen(0, '127.0.0.1');
  t.teardown(() => server.close());
  await once(server, 'listening');
  const at = ['--at', `127.0.0.1:${(server.address() as AddressInfo).port}`];
  const { store } = openShell(t);
  const ends = await Promise.all([
    store('txn', '{"delete":["a"]}', ...at),
    store('put', 'a', '1', ...at),
    store('get', 'a', ...at),
  ]);
  t.deepEqual(
    ends.map(({ status }) => status),
    [2, 2, 3],
  );
});

test.serial('a snapshot of stopped nodes warns if it may lack a part of a transaction', async (t) => {
  const { folder, store } = openShell(t);
  mkdirSync(join(folder, 'all'));
  const first = await openLoneServer(t, { data: join(folder, 'all/first'), replicas: 2 });
  const second = await openLoneServer(t, {
    data: join(folder, 'all/second'),
    replicas: 2,
    join: first.address,
  });
  await until('two owners', async () =>
    (await get(second.address, '/ring')).members.filter(({ state }: { state: string }) => state === 'owner')
      .length === 2
      ? true
      : undefined,
  );
  t.like(await store('txn', '{"put":[{"key":"a","value":1}]}', '--at', first.address), { status: 0 });
  await Promise.all([first.close(), second.close()]);
  t.like(await store('snapshot', 'whole', '--data', 'all'), { status: 0, stderr: '' });
  t.regex(
    (await store('snapshot', 'part', '--data', 'all/first')).stderr,
    /^warning: .* lacks the data of node \d+/,
  );
});
