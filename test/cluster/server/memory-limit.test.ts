import { join } from 'node:path';
import test from 'ava';
import { key, nodeId, requestId } from '../../../src/base/model/ids.ts';
import { RESERVED_PREFIX } from '../../../src/base/model/reserved-keys.ts';
import { getMemoryLimit } from '../../../src/cluster/server/memory-limit.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { freePorts } from '../../free-ports.ts';
import { until } from '../../until.ts';
import { send } from './clients.ts';
import { createRecordingLog, openLoneServer } from './lone-server.ts';
import { Running, TestCluster } from './running.ts';

const MEGABYTE = 1024 * 1024;
const VALUE = JSON.stringify({ value: 'x'.repeat(100_000) });

/** Repeats writes that time out on a busy machine. */
function put(url: string, body = VALUE): ReturnType<typeof send> {
  return until(`an answer for ${url}`, async () => {
    const answer = await send('PUT', url, body);
    return answer.status === 503 ? undefined : answer;
  });
}

/** Writes keys until one is refused. */
async function fill(
  address: string,
  value = VALUE,
): Promise<{ written: readonly string[]; status: number; body: string }> {
  const written: string[] = [];
  for (;;) {
    const key = `k${written.length}`;
    const { status, body } = await put(`http://${address}/kv/${key}`, value);
    if (status !== 200) return { written, status, body };
    written.push(key);
  }
}

test('a node without memory refuses only writes that add data, and restarts with all its data', async (t) => {
  const address = `127.0.0.1:${await freePorts(1)}`;
  const args = ['serve', '--listen', address, '--replicas', '1', '--data', join(temporaryFolder(t), 'n1')];
  // With this heap, a node has memory for 24 MB of data by default.
  const environment = { NODE_OPTIONS: '--max-old-space-size=80' };
  const start = async () => {
    const node = new Running(args, environment);
    t.teardown(() => node.stop('SIGKILL'));
    await node.says('listening');
    return node;
  };
  const url = (key: string) => `http://${address}/kv/${key}`;
  const node = await start();
  const { written, status, body } = await fill(address);
  t.is(status, 507);
  t.regex(body, /has no memory left; nothing was changed: delete keys, add nodes/);
  const ready = await send('GET', `http://${address}/ready`);
  t.is(ready.status, 200);
  t.regex(ready.body, /"warning":"the data takes \d+ MB of the \d+ MB allowed by --max-memory/);
  // The same values again, so that the log becomes many times larger than the data.
  for (let index = 0; index < 6 * written.length; index += 10) {
    const keys = Array.from({ length: 10 }, (_, ahead) => written[(index + ahead) % written.length] ?? '');
    const answers = await Promise.all(keys.map((key) => put(url(key))));
    t.deepEqual(new Set(answers.map(({ status: answered }) => answered)), new Set([200]));
  }
  await node.stop('SIGKILL');
  await start();
  for (const key of written) t.is((await send('GET', url(key))).status, 200);
  t.is((await put(url('new'))).status, 507);
  for (const key of written.slice(0, 20)) t.is((await send('DELETE', url(key))).status, 200);
  t.is((await put(url('new'))).status, 200);
});

test.serial('a node that deleted keys have filled says that waiting helps', async (t) => {
  const { address, node } = await openLoneServer(t, { maxMemory: '1MB' });
  await until('a ready node', async () => node.unreadyReason === undefined || undefined);
  const url = (index: number) => `http://${address}/kv/${'k'.repeat(900)}${index}`;
  for (let index = 0; (await send('PUT', url(index), '{"value":1}')).status === 200; index += 1)
    await send('DELETE', url(index));
  const { body } = await send('GET', `http://${address}/ready`);
  t.regex(
    body,
    /Live keys take only 0 % of the limit, and deleted ones are purged once they are 10 minutes old/,
  );
});

test('every node refuses a write that a full replica would have to store', async (t) => {
  const cluster = await TestCluster.start(3, ['--storage', 'memory', '--max-memory', '4MB']);
  t.teardown(() => cluster.stop());
  t.is((await fill(cluster.node(1))).status, 507);
  await until('all nodes to refuse', async () => {
    const answers = await Promise.all(
      cluster.nodes.map((node) => send('PUT', `http://${node}/kv/another`, VALUE)),
    );
    return answers.every(({ status }) => status === 507) ? true : undefined;
  });
  t.is((await send('GET', `http://${cluster.node(2)}/kv/k0`)).status, 200);
});

test.serial('a full node accepts those of several records that fit', async (t) => {
  const { address, node } = await openLoneServer(t, { maxMemory: '1MB' });
  t.is((await send('PUT', `http://${address}/kv/held`, '{"value":"as long"}')).status, 200);
  // The fourth write is accepted below the limit, and exceeds it.
  const large = JSON.stringify({ value: 'x'.repeat(300_000) });
  for (const name of ['a', 'b', 'c', 'd'])
    t.is((await send('PUT', `http://${address}/kv/${name}`, large)).status, 200);
  const version = { counter: 9_999, writer: nodeId(2), incarnation: 1 };
  const newer = { key: key('held'), value: '"shorter"', version };
  const added = { key: key('added'), value: '"x"', version };
  const store = { kind: 'store', request: undefined, records: [newer, added] } as const;
  t.deepEqual(node.mesh.filterMessage(store), { ...store, records: [newer] });
  t.deepEqual(node.mesh.filterMessage({ kind: 'bundle', messages: [store] }), {
    kind: 'bundle',
    messages: [{ ...store, records: [newer] }],
  });
  // Without this replica, the read would have no quorum.
  const readRepair = { ...store, request: requestId(1) };
  t.deepEqual(node.mesh.filterMessage(readRepair), readRepair);
});

test.serial(
  'a full node has some more room for the intents that deleting in a transaction needs',
  async (t) => {
    const { address, node } = await openLoneServer(t, { maxMemory: '1MB' });
    const version = { counter: 9_999, writer: nodeId(2), incarnation: 1 };
    const isAccepted = (name: string) => {
      const records = [{ key: key(name), value: '"x"', version }];
      return node.mesh.filterMessage({ kind: 'store', request: undefined, records }) !== undefined;
    };
    const write = (name: string, length: number) =>
      send('PUT', `http://${address}/kv/${name}`, JSON.stringify({ value: 'x'.repeat(length) }));
    for (const name of ['a', 'b', 'c', 'd']) await write(name, 270_000);
    t.deepEqual([isAccepted('plain'), isAccepted(`${RESERVED_PREFIX}txn/a`)], [false, true]);
    await send('DELETE', `http://${address}/kv/d`);
    await write('d', 400_000);
    t.false(isAccepted(`${RESERVED_PREFIX}txn/a`));
  },
);

test.serial('a node whose disk is stuck takes no more writes than it has memory for', async (t) => {
  const { address, node, faultInjection } = await openLoneServer(t, { maxMemory: '1MB', drill: '{}' });
  const url = (name: string) => `http://${address}/kv/${name}`;
  t.is((await send('PUT', url('held'), '{"value":"as long"}')).status, 200);
  const version = { counter: 9_999, writer: nodeId(2), incarnation: 1 };
  const record = { key: key('held'), value: '"shorter"', version };
  const store = { kind: 'store', request: undefined, records: [record] } as const;
  t.is(node.mesh.filterMessage(store), store);
  const heal = () => faultInjection?.apply({ kind: 'hurt-disk', disk: { kind: 'sound' } });
  t.teardown(heal);
  faultInjection?.apply({ kind: 'hurt-disk', disk: { kind: 'stall' } });
  const pending = ['a', 'b', 'c'].map((name) => send('PUT', url(name), VALUE));
  await until('writes to be refused', async () =>
    node.mesh.filterMessage(store) === undefined ? true : undefined,
  );
  t.is(node.mesh.filterMessage({ kind: 'offer', entries: [] }), undefined);
  const refused = await send('PUT', url('held'), '{"value":1}');
  t.is(refused.status, 503);
  t.regex(
    refused.body,
    /too many writes wait for the disk of node \d+; nothing was changed: retry at another/,
  );
  t.is((await send('DELETE', url('held'))).status, 503);
  heal();
  await Promise.all(pending);
  t.is((await put(url('held'))).status, 200);
  t.is(node.mesh.filterMessage(store), store);
});

test('a node holds more data than its heap, and restarts with it', async (t) => {
  const address = `127.0.0.1:${await freePorts(1)}`;
  const args = ['serve', '--listen', address, '--replicas', '1', '--data', join(temporaryFolder(t), 'n1')];
  const start = async () => {
    const node = new Running([...args, '--max-memory', '80MB'], { NODE_OPTIONS: '--max-old-space-size=64' });
    t.teardown(() => node.stop('SIGKILL'));
    await node.says('listening');
    return node;
  };
  const node = await start();
  const { written, status, body } = await fill(address, JSON.stringify({ value: 'x'.repeat(1_000_000) }));
  t.is(status, 507);
  t.regex(body, /a higher --max-memory\./);
  t.true(written.length * 1_000_000 > 64 * MEGABYTE);
  await node.stop('SIGKILL');
  await start();
  for (const key of [written[0], written.at(-1)])
    t.is((await send('GET', `http://${address}/kv/${key}`)).status, 200);
  t.is((await put(`http://${address}/kv/new`)).status, 507);
});

const SMALL_HEAP = { drill: JSON.stringify({ settings: { maxHeapBytes: 20_000 } }) };

test.serial('locks that fill the heap stop further ones, and can be released', async (t) => {
  const { address } = await openLoneServer(t, SMALL_HEAP);
  const url = (name: number) => `http://${address}/locks/${name}`;
  const tokens: number[] = [];
  for (;;) {
    const { status, body } = await send('POST', url(tokens.length), '{"holder":"h","ttl_ms":600000}');
    if (status !== 200) {
      t.regex(`${status} ${body}`, /^507 .*no room left in its heap.*release locks.*--max-old-space-size/);
      break;
    }
    t.true(tokens.push(JSON.parse(body).token) < 30);
  }
  t.regex(
    (await send('GET', `http://${address}/ready`)).body,
    /that the heap allows them.*--max-old-space-size/,
  );
  for (const [name, token] of tokens.entries())
    t.is((await send('DELETE', `${url(name)}?token=${token}`)).status, 200);
});

test.serial(
  'promises for missing keys count toward the heap with their keys, and values do not',
  async (t) => {
    const { address } = await openLoneServer(t, SMALL_HEAP);
    t.is((await send('PUT', `http://${address}/kv/large`, VALUE)).status, 200);
    const update = (index: number) =>
      send('PUT', `http://${address}/kv/${'k'.repeat(900)}${index}`, '{"value":1}', { 'if-match': '*' });
    let count = 0;
    while (count < 100 && (await update(count)).status === 404) count += 1;
    t.is(count, 19);
    t.regex((await update(count)).body, /no room left in its heap/);
    t.is((await send('DELETE', `http://${address}/kv/large`)).status, 200);
  },
);

test('a node with a small heap refuses a megabyte of nested lists', async (t) => {
  const address = `127.0.0.1:${await freePorts(1)}`;
  const node = new Running(['serve', '--listen', address, '--replicas', '1', '--storage', 'memory'], {
    NODE_OPTIONS: '--max-old-space-size=48',
  });
  t.teardown(() => node.stop('SIGKILL'));
  await node.says('listening');
  const value = `${'['.repeat(500_000)}${']'.repeat(500_000)}`;
  for (const path of ['kv', 'txn/kv']) {
    const { status, body } = await send('PUT', `http://${address}/${path}/k`, `{"value":${value}}`);
    t.regex(`${status} ${body}`, /^400 .*nested too deeply/);
  }
});

test('a --max-memory beyond the memory of the machine is refused with what to do', async (t) => {
  const node = new Running(['serve', '--max-memory', '9000GB']);
  t.is(await node.ended, 3);
  t.regex(
    node.output,
    /--max-memory is 9216000 MB, but this machine or container has \d+ MB of memory: lower it to \d+MB/,
  );
});

test('a --max-memory above half of the memory gets a warning, and so does one beyond it that fits the heap', (t) => {
  const countWarnings = (limitMegabytes: number, machineMegabytes: number): number => {
    const log = createRecordingLog();
    t.is(
      getMemoryLimit(limitMegabytes * MEGABYTE, log, machineMegabytes * MEGABYTE),
      limitMegabytes * MEGABYTE,
    );
    return log.lines.length;
  };
  t.deepEqual(
    [countWarnings(400_000, 1_000_000), countWarnings(600_000, 1_000_000), countWarnings(90, 80)],
    [0, 1, 1],
  );
  t.throws(() => getMemoryLimit(400_000 * MEGABYTE, createRecordingLog(), 1_000_000 * MEGABYTE, 3), {
    message: /for each of 3 nodes.*lower it to 166626MB/,
  });
});

test.serial(
  'beyond its reserve, a node refuses a transaction that reads missing keys, and stores no lineage',
  async (t) => {
    const { address, node } = await openLoneServer(t, { maxMemory: '1MB' });
    await send('PUT', `http://${address}/kv/held`, '{"value":1}');
    for (const name of ['a', 'b'])
      await send('PUT', `http://${address}/kv/${name}`, JSON.stringify({ value: 'x'.repeat(600_000) }));
    const read = async (...keys: string[]) =>
      (await send('POST', `http://${address}/txn`, JSON.stringify({ read: keys }))).status;
    t.deepEqual([await read('x'), await read('x', 'y')], [200, 507]);
    const version = { counter: 9_999, writer: nodeId(2), incarnation: 1 };
    const record = {
      key: key('held'),
      value: '2',
      version,
      lineage: { recent: [{ id: 'my-token', version }] },
    };
    t.deepEqual(
      node.mesh.filterMessage({ kind: 'store', request: requestId(1), records: [record] }).records,
      [{ ...record, lineage: { recent: [], forgotten: version } }],
    );
  },
);

test.serial(
  'a retry that a full node refuses has the outcome unknown, since its first attempt may have happened',
  async (t) => {
    const { address } = await openLoneServer(t, { maxMemory: '1MB' });
    await send('PUT', `http://${address}/kv/a`, JSON.stringify({ value: 'x'.repeat(1_000_000) }));
    for (const path of ['kv/b?level=cas', 'txn/kv/b'])
      for (const [repeated, outcome] of [
        ['false', undefined],
        ['true', 'unknown'],
      ]) {
        const headers = { 'idempotency-key': 'my-token', 'idempotency-repeated': repeated };
        const { status, body } = await send('PUT', `http://${address}/${path}`, '{"value":1}', headers);
        t.deepEqual([status, JSON.parse(body).outcome], [507, outcome]);
      }
  },
);

test.serial('a deletion by prefix refuses an Idempotency-Key, which would not protect it', async (t) => {
  const { address } = await openLoneServer(t);
  const headers = { 'idempotency-key': 'my-token' };
  t.is((await send('DELETE', `http://${address}/kv?prefix=a`, undefined, headers)).status, 400);
});
