import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import test from 'ava';
import { writeSnapshot } from '../../../src/cluster/cli/backup/snapshot-file.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { follow } from '../../cli/follow.ts';
import { send } from './clients.ts';
import { openLoneServer } from './lone-server.ts';

test.serial('a snapshot retries reads that time out', async (t) => {
  let reads = 0;
  const server = createServer(({ url = '' }, response) => {
    if (url === '/kv/k') reads += 1;
    if (reads === 1) return;
    response.statusCode = url === '/ring/arcs' ? 404 : 200;
    response.setHeader('content-type', 'application/json');
    const page = url === '/txn/backup' ? { empty: true } : { results: { k: { outcome: 'failed' } } };
    response.end(JSON.stringify(url === '/kv/k' ? { found: true, value: 'late' } : page));
  }).listen(0, '127.0.0.1');
  t.teardown(() => server.close());
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const folder = temporaryFolder(t);
  const { status, stdout } = await follow(['snapshot', 'saved', '--at', `127.0.0.1:${port}`], folder);
  t.deepEqual([status, stdout], [0, 'saved: 1 key\n']);
  t.regex(readFileSync(join(folder, 'saved'), 'utf8'), /"late"/);
});

const get = async (address: string, path: string) => (await send('GET', `http://${address}${path}`)).body;

test.serial('a snapshot of a running or stopped node can be restored to another node', async (t) => {
  const folder = temporaryFolder(t);
  const run = async (...args: string[]) => {
    const { status, stdout, stderr } = await follow(args, folder);
    return `${status}: ${stdout}${stderr}`;
  };
  const data = join(folder, 'n1');
  const first = await openLoneServer(t, { data, storage: 'json' });
  const url = `http://${first.address}/kv`;
  for (const [method, path, body] of [
    ['PUT', 'a%20b', '{"value":{"n":1}}'],
    ['PUT', 'ends?ttl_ms=600000', '{"value":"ü"}'],
    ['PUT', 'gone', '{"value":0}'],
    ['DELETE', 'gone'],
  ] as const)
    t.is((await send(method, `${url}/${path}`, body)).status, 200, path);
  const saved = await run('snapshot', 'running', '--at', first.address);
  t.is(saved, '0: running: 2 keys\n', readFileSync(join(folder, 'running'), 'utf8'));
  t.regex(readFileSync(join(folder, 'running'), 'utf8'), /"key":"ends","value":"ü","expires":\d+/);
  t.regex(await run('snapshot', 'running', '--at', first.address), /^3: running exists already/);
  t.regex(await run('snapshot', 'x', '--data', data), /^3: .*n1 is in use by process/);
  await first.close();
  t.is(await run('snapshot', 'stopped', '--data', data), '0: stopped: 2 keys of 1 stopped node\n');
  t.regex(readFileSync(join(folder, 'stopped'), 'utf8'), /"key":"ends","value":"ü","expires":\d+/);

  // The data folder of a new first node, and a cluster that is already running.
  t.regex(await run('restore', 'stopped', '--data', 'n2', '--storage', 'json'), /^0: n2: 2 keys/);
  t.regex(await run('restore', 'stopped', '--data', 'n2'), /^3: n2 already belongs to a node/);
  const second = await openLoneServer(t, { data: join(folder, 'n2') });
  t.regex(await get(second.address, '/kv/a%20b'), /^\{"found":true,"value":\{"n":1\}/);
  await send('PUT', `http://${second.address}/kv/ends`, '{"value":"changed"}');
  const restore = ['restore', 'stopped', '--at', second.address];
  t.is(await run(...restore, '--only-absent'), '0: stopped: 0 keys written, 2 existed and are unchanged\n');
  t.regex(await get(second.address, '/kv/ends'), /"changed"/);
  t.is(await run(...restore), '0: stopped: 2 keys written\n');
  t.regex(await get(second.address, '/kv/ends'), /"ü"/);

  const whole = readFileSync(join(folder, 'stopped'), 'utf8');
  for (const [what, text, why] of [
    ['changed', whole.replace('"n":1', '"n":2'), /changed:4: wrong checksum/],
    ['cut', whole.slice(0, -10), /cut: the end is missing: the file was cut off/],
    ['torn', whole.replace('"n":1}', ''), /torn:2: not a key with a value: the file was changed/],
    ['ended', whole.split('\n').slice(0, 2).join('\n'), /ended: the end is missing/],
    ['later', whole.replace('"format":1', '"format":3'), /later has format 3; .* reads formats 1 and 2/],
    ['other', 'hello\n', /other is not a snapshot/],
  ] as const) {
    writeFileSync(join(folder, what), text);
    const output = await run('restore', what, '--data', 'n3');
    t.regex(output, /^3: /, what);
    t.regex(output, why, what);
  }
  t.regex(await run('restore', 'nowhere', '--at', second.address), /^3: nowhere: /);
  t.regex(await run('snapshot', 'x', '--data', 'n3'), /^3: n3 holds no data of a node/);
});

test.serial('the deepest value can be restored to a running node, and saved again', async (t) => {
  const folder = temporaryFolder(t);
  const json = `${'{"0":'.repeat(10_000)}1${'}'.repeat(10_000)}`;
  const key = { key: 'k', value: JSON.parse(json) };
  await writeSnapshot(join(folder, 'saved'), [[key, { ...key, txn: true }]], () => {}, 2);
  const { address } = await openLoneServer(t);
  for (const words of ['restore saved --only-absent', 'restore saved', 'snapshot again']) {
    const { status, stdout, stderr } = await follow([...words.split(' '), '--at', address], folder);
    t.regex(`${status} ${stdout}`, /^0 \w+: 2 keys/, stderr);
  }
  t.is(readFileSync(join(folder, 'again'), 'utf8').split(json).length, 3);
});

test.serial('a restore that fails on one key reports the reason, and how many keys it wrote', async (t) => {
  const folder = temporaryFolder(t);
  const smallKeys = Array.from({ length: 99 }, (_, index) => ({ key: `k${index}`, value: index }));
  await writeSnapshot(join(folder, 'saved'), [[{ key: 'large', value: 'x'.repeat(2_000) }], smallKeys]);
  const { address } = await openLoneServer(t, { maxValueBytes: 100, data: join(folder, 'n1') });
  const { status, stderr } = await follow(['restore', 'saved', '--at', address], folder);
  t.is(status, 3);
  t.regex(stderr, /^large could not be written: the [^{]* 100 bytes; --max-value-bytes allows more\n/);
  t.regex(stderr, /\nsaved: stopped with 63 of 100 keys written; fix the cause/);
  t.is((JSON.parse(await get(address, '/kv?limit=100')) as { keys: string[] }).keys.length, 63);
});

test('a snapshot that cannot be moved into place reports why, and leaves no partial file', async (t) => {
  const folder = temporaryFolder(t);
  const path = join(folder, 'saved');
  const blockPath = () => mkdirSync(path);
  await t.throwsAsync(writeSnapshot(path, [[{ key: 'k', value: 1 }]], blockPath), {
    message: /saved: .*folder/,
  });
  t.deepEqual(readdirSync(folder), ['saved']);
});
