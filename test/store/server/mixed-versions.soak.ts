/** Run by `make soak`, since it needs the history of the repository and about a minute. */
import { readdirSync } from 'node:fs';
import test from 'ava';
import { Client } from '../../../src/store/client/client.ts';
import { application } from '../../cli/application.ts';
import { buildReleased, RELEASED_VERSION } from './build-released.ts';
import { send } from './clients.ts';
import { openManualCluster } from './manual-cluster.ts';
import { type Running, until } from './running.ts';

/** More than one window of offers. */
const KEY_COUNT = 2_500;
const CLIENTS = 32;
const LEVELS = ['quorum', 'linearizable', 'cas'] as const;

for (const version of [RELEASED_VERSION, '0.5.0'] as const)
  test(`nodes of ${version} and of this build serve in one cluster, and hand all keys to each other`, async (t) => {
    const released = buildReleased(version);
    const { address, serveProgram, get, waitForOwners, wipe } = await openManualCluster(t);
    const owners = new Map<number, Running>();
    const expected = new Map<string, unknown>();
    const listAll = async (index: number) => {
      const found = new Map<string, unknown>();
      const client = new Client({ nodes: [address(index)], timeoutMs: 30_000 });
      for await (const { key, value } of client.list({ values: true })) found.set(key, value);
      await client.close();
      return found;
    };
    const write = async (index: number, key: string, value: unknown, query = '') => {
      const url = `http://${address(index)}/kv/${key}?timeout_ms=30000${query}`;
      const { status, body } = await (value === undefined
        ? send('DELETE', url)
        : send('PUT', url, JSON.stringify({ value })));
      if (status !== 200) t.fail(`${key} at node ${index}: ${status} ${body}`);
      if (value === undefined) expected.delete(key);
      else expected.set(key, value);
    };
    let step = 0;
    /** Each owner writes at each level and deletes a key, and then each one must find all that was written. */
    const checkOwners = async () => {
      for (const index of owners.keys()) await waitForOwners(index, owners.size);
      for (const index of owners.keys()) {
        step += 1;
        for (const level of LEVELS) await write(index, `${level}-${index}`, step, `&level=${level}`);
        await write(index, `k${step}`, undefined);
      }
      for (const index of owners.keys()) {
        const found = await listAll(index);
        const wrongKeys = [...found.keys(), ...expected.keys()].filter(
          (key) => found.get(key) !== expected.get(key),
        );
        t.deepEqual(wrongKeys, [], `at node ${index} of ${[...owners.keys()]}`);
        t.truthy((await get(index, '/kv/expiring')).headers['record-expires']);
      }
    };
    const join = async (index: number, program: string) => {
      const [member = 0] = owners.keys();
      owners.set(index, await serveProgram(program, index, '--join', address(member)));
      await checkOwners();
    };
    const leave = async (index: number) => {
      t.is((await send('POST', `http://${address(index)}/cluster/leave`)).status, 202);
      t.is(await owners.get(index)?.ended, 0);
      owners.delete(index);
      wipe(index);
      await checkOwners();
    };

    owners.set(0, await serveProgram(released, 0, '--replicas', '3'));
    await until('a ready node', async () => (await get(0, '/ready')).status === 200 || undefined);
    await write(0, 'expiring', 1, '&ttl_ms=3600000');
    const fill = async (_: unknown, first: number) => {
      for (let nth = first; nth < KEY_COUNT; nth += CLIENTS) await write(0, `k${nth}`, nth);
    };
    await Promise.all(Array.from({ length: CLIENTS }, fill));
    const transact = async () => (await send('POST', `http://${address(1)}/txn`, '{"read":["a"]}')).status;

    await join(1, application);
    await join(2, released);
    await join(3, application);
    t.is(await transact(), version === '0.5.0' ? 200 : 501);
    // Only nodes of this build are left.
    for (const index of [0, 2]) await leave(index);
    t.is(await transact(), 200);
    // And then only a released node that began with nothing.
    await join(0, released);
    for (const index of [1, 3]) await leave(index);
  });

test('transactions and locks work at nodes of 0.3.0 and of this build, through an upgrade and its rollback', async (t) => {
  const released = buildReleased('0.3.0');
  const { address, data, serveProgram, get, waitForOwners } = await openManualCluster(t, {
    operationTimeoutMs: 2_000,
  });
  const indexes = [0, 1, 2];
  const nodes: Running[] = [];
  const start = async (index: number, program: string) => {
    await nodes[index]?.stop('SIGTERM');
    nodes[index] = await serveProgram(program, index, ...(index === 0 ? [] : ['--join', address(0)]));
    await until('a ready node', async () => (await get(index, '/ready')).status === 200 || undefined);
  };
  const call = async (index: number, method: string, path: string, body: object) => {
    const url = `http://${address(index)}${path}?timeout_ms=30000`;
    const reply = await ('token' in body
      ? send(method, `${url}&token=${body.token}`)
      : send(method, url, JSON.stringify(body)));
    t.is(reply.status, 200, reply.body);
    return JSON.parse(reply.body);
  };
  let [total, lastToken] = [0, 0];
  const countUnderLock = async (index: number) => {
    for (let turn = 0; turn < 5; turn += 1) {
      const { token } = await call(index, 'POST', '/locks/door', {
        holder: 'me',
        ttl_ms: 60_000,
        wait_ms: 60_000,
      });
      t.true(token > lastToken);
      lastToken = token;
      const { read } = await call(index, 'POST', '/txn', { read: ['a', 'b'] });
      t.deepEqual([read.a?.value ?? 0, read.b?.value ?? 0], [total, total]);
      total += 1;
      const put = ['a', 'b'].map((key) => ({ key, value: total }));
      await call(index, 'POST', '/txn', { check: [{ lock: 'door', token }], put });
      await call((index + turn) % 3, 'DELETE', '/locks/door', { token });
    }
  };
  const work = () => Promise.all([...indexes, ...indexes].map(countUnderLock));
  const hasFormat2 = (index: number) => readdirSync(data(index)).some((name) => name.endsWith('.log2'));
  const countReclaimed = async () => {
    const pages = await Promise.all(indexes.map((index) => get(index, '/metrics')));
    return pages.reduce(
      (sum, { body }) => sum + Number(/^orrery_locks_reclaimed_total (\d+)/m.exec(body)?.[1] ?? 0),
      0,
    );
  };

  for (const index of indexes) await start(index, released);
  await waitForOwners(0, 3);
  await call(0, 'DELETE', '/locks/old', await call(0, 'POST', '/locks/old', { holder: 'me' }));
  for (const [index, program] of [
    [0, application],
    [1, application],
    [1, released],
    [1, application],
  ] as const) {
    await start(index, program);
    await work();
    t.deepEqual([indexes.some(hasFormat2), await countReclaimed()], [false, 0]);
  }
  await start(2, application);
  await until('two reclaimed locks', async () => (await countReclaimed()) === 2 || undefined);
  await work();
  t.true(indexes.every(hasFormat2));
  for (const index of indexes) await start(index, application);
  await work();
});

test('voters of 0.5.0 end an abstention, replace an owner, and decide the actions of this build', async (t) => {
  const released = buildReleased('0.5.0');
  const { address, serve, serveProgram, get, put, waitForOwners, wipe } = await openManualCluster(t);
  const flags = (id: number) => ['--node', `${id}`, '--join', address(0)];
  const getRing = async () => JSON.parse((await get(2, '/ring')).body);
  const waitUntilWell = (index: number) =>
    until('a ready node without a warning', async () => {
      const { status, body } = await get(index, '/ready');
      return (status === 200 && !body.includes('warning')) || undefined;
    });
  await serveProgram(released, 0, '--node', '1');
  const second = await serveProgram(released, 1, ...flags(2));
  const third = await serve(2, ...flags(3));
  await waitForOwners(2, 3);
  for (let nth = 0; nth < 50; nth += 1)
    t.is((await put(0, `k${nth}`, `"${'x'.repeat(100_000)}"`)).status, 200);

  const { epoch } = await getRing();
  await third.stop();
  wipe(2);
  await serve(2, ...flags(3));
  await waitUntilWell(2);
  t.is((await getRing()).epoch, epoch + 2);

  await second.stop();
  wipe(1);
  await serve(1, ...flags(4));
  await waitUntilWell(1);
  await waitForOwners(2, 3);
  t.is((await send('DELETE', `http://${address(2)}/cluster/nodes/1?permanent=true`)).status, 400);

  // This node has no room for its keys, so the change stays pending.
  await serve(3, ...flags(5), '--max-memory', '1MB');
  await until('a pending change', async () => (await getRing()).pending ?? undefined);
  for (const [action, halted] of [
    ['halt', true],
    ['go-on', false],
    ['cancel', undefined],
  ] as const) {
    t.is((await send('POST', `http://${address(2)}/cluster/change`, JSON.stringify({ action }))).status, 202);
    await until(
      action,
      async () => JSON.parse((await get(0, '/ring')).body).pending?.halted === halted || undefined,
    );
  }
});
