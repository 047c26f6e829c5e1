import { execFile } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import test from 'ava';
import { parseValueArgument } from '../../../src/cluster/cli/client/request.ts';
import { application } from '../../cli/application.ts';
import { until } from '../../until.ts';
import { send } from './clients.ts';
import { Running, TestCluster } from './running.ts';

let cluster: TestCluster;

test.before(async () => {
  cluster = await TestCluster.start(3, ['--storage', 'memory']);
});

test.after.always(async () => {
  await cluster?.stop();
});

/** Runs a command. @returns its exit status, and its output on both streams */
async function run(address: string, ...args: string[]): Promise<readonly [number | null, string]> {
  const running = new Running([...args, '--at', address]);
  return [await running.ended, running.output];
}

test.serial('the shell prints at the end how long insertions, retrievals and deletions took', async (t) => {
  const shell = promisify(execFile)(application, ['shell', '--at', cluster.node(1)]);
  shell.child.stdin?.end('insert s 1\nget s\nget s\ndelete s\ninfo\nexit\n');
  const { stdout } = await shell;
  t.regex(stdout, /\nnode 1 of \S+: ready, storage memory\n/);
  t.regex(stdout, /times +mean +median +slowest\ninsertion +1 .*\nretrieval +2 .*\ndeletion +1 /);
  t.regex(stdout, /\nretrieval +2 +(\S+) ms +\1 ms/, 'the median of two times is their mean');
});

test.serial('a watch ends when its reader has exited', async (t) => {
  const command = `watch --prefix read/ --at ${cluster.node(1)}`;
  const watching = promisify(execFile)('/bin/sh', [
    '-c',
    `"$0" ${command} 2>/dev/null | head -n 1`,
    application,
  ]);
  let isOver = false;
  void watching.then(() => {
    isOver = true;
  });
  await until('its end', async () => {
    await send('PUT', `http://${cluster.node(1)}/kv/read%2Fk`, '{"value":1}');
    return isOver || undefined;
  });
  t.is((await watching).stdout, 'read/k = 1\n');
});

test.serial('a number in JSON that would change as a 64-bit float is not sent', async (t) => {
  const [status, output] = await run(cluster.node(1), 'put', 'big', '[12345678901234567890]');
  t.is(status, 3);
  t.regex(output, /write it as a string, "12345678901234567890"/);
});

const readValue = async (key: string): Promise<unknown> =>
  JSON.parse((await send('GET', `http://${cluster.node(1)}/kv/${key}`)).body).value;

test('a number that would not read back as typed is text, and other JSON stays JSON', (t) => {
  for (const text of [
    '1.10',
    '1e3',
    '123456e7',
    '12345678901234567890',
    '-0',
    '1e400',
    ' 1',
    '1.10\n',
    '007',
    '',
  ])
    t.is(parseValueArgument(text), text);
  for (const text of ['1', '1\n', '-1.5', 'true', 'null', '"1"', '{"a":[1.10]}'])
    t.deepEqual(parseValueArgument(text), JSON.parse(text));
});

test.serial('put stores what was typed, and reads standard input for -', async (t) => {
  await run(cluster.node(1), 'put', '-', '1.10');
  t.is(await readValue('-'), '1.10');
  const piping = promisify(execFile)(application, [
    'store',
    'put',
    'piped',
    '-',
    '--text',
    '--at',
    cluster.node(1),
  ]);
  piping.child.stdin?.end('{"ü":  1}\n');
  await piping;
  t.is(await readValue('piped'), '{"ü":  1}\n');
});

test.serial('after --, a - is the value itself', async (t) => {
  const putting = promisify(execFile)(application, ['put', '--at', cluster.node(1), '--', 'dash', '-']);
  putting.child.stdin?.end();
  await putting;
  t.is(await readValue('dash'), '-');
});

test.serial('put and delete take conditions, and put a time to live', async (t) => {
  const statusOf = async (...args: string[]) => (await run(cluster.node(1), ...args))[0];
  t.is(await statusOf('put', 'lock', 'me', '--if-present'), 1);
  t.is(await statusOf('put', 'lock', '{"id": 1}', '--if-absent', '--ttl', '1h'), 0);
  t.is(await statusOf('put', 'lock', 'you', '--if-absent'), 1);
  t.is(await statusOf('put', 'lock', 'you', '--if-value', '{"id":1}', '--keep-ttl'), 0);
  t.is(await statusOf('delete', 'lock', '--if-value', 'me'), 1);
  t.like(await send('GET', `http://${cluster.node(1)}/kv/lock`), { status: 200 });
  t.truthy((await send('GET', `http://${cluster.node(1)}/kv/lock`)).headers['record-expires']);
});

test.serial('list prints a range backwards, and delete takes a prefix at the controller', async (t) => {
  for (const name of ['a', 'b', 'c'])
    await send('PUT', `http://${cluster.node(1)}/kv/l-${name}`, '{"value":1}');
  const listed = await run(
    cluster.node(2),
    'list',
    '--prefix',
    'l-',
    '--start',
    'l-b',
    '--reverse',
    '--values',
  );
  t.deepEqual(listed, [0, 'l-c = 1\nl-b = 1\n']);
  const deleted = await run(cluster.controller.replace('http://', ''), 'delete', '--prefix', 'l-');
  t.deepEqual(deleted, [0, '{"status":"success","deleted":3}\n']);
});

test.serial('a flag that a node would refuse is a usage error that names the flag', async (t) => {
  const long = 'x'.repeat(1_025);
  for (const [args, message] of [
    [['list', '--start', 'b', '--end', 'a'], /--start is after --end: .* --reverse/],
    [['list', '--start', ''], /--start is empty/],
    [['list', '--end', long], /--end has 1025 bytes/],
    [['delete', '--prefix', ''], /--prefix is empty/],
    [['store', 'lock', 'door', 'true', '--ttl', '5ms'], /--ttl is '5ms'; allowed: 100ms to 24h/],
    [['store', 'lock', 'door', 'true', '--holder', ''], /--holder is empty/],
    [['store', 'lock', 'door', 'true', '--value', long.repeat(16)], /--value has 16402 bytes/],
  ] as const) {
    const [status, output] = await run(cluster.node(1), ...args);
    t.is(status, 64, output);
    t.regex(output, message);
  }
});

test.serial('a paused owner is listed as down by each command that lists nodes', async (t) => {
  const isDown = async (): Promise<boolean> => {
    // One command after another would keep a core busy.
    await sleep(1_000);
    return (await run(cluster.node(1), 'nodes'))[1].includes(' down ');
  };
  await send('POST', `${cluster.controller}/cluster/nodes/3/pause`);
  await until('its neighbours to give it up', async () => (await isDown()) || undefined);
  t.regex((await run(cluster.node(1), 'status'))[1], /\n {2}3 +\S+ +down +yes\n/);
  await send('POST', `${cluster.controller}/cluster/nodes/3/continue`);
  await until('its return', async () => !(await isDown()) || undefined);
});

test.serial('remove-node --dead on a live node prints only the refusal, which names the flag', async (t) => {
  for (const address of [cluster.node(1), cluster.controller.replace('http://', '')]) {
    const [status, output] = await run(address, 'remove-node', '2', '--dead');
    t.is(status, 1);
    t.regex(output, /^node 2 [^\n]*: leave out --dead [^\n]*\n$/);
  }
});

test.serial('remove-node warns if fewer nodes are left than the replication factor', async (t) => {
  const controller = cluster.controller.replace('http://', '');
  const none = await run(controller, 'remove-node', '9');
  t.deepEqual(none, [1, 'no process runs node 9; orrery nodes lists all nodes\n']);
  const [status, output] = await run(controller, 'remove-node', '2');
  t.is(status, 0, output);
  t.regex(output, /^2 nodes will be left for 3 copies of each key: start another one with add-node\n/);
  t.regex((await run(controller, 'status'))[1], /, 2 copies of each key \(3 with more nodes\)\n/);
});

test.serial('the controller removes a lost node with --force', async (t) => {
  await send('POST', `${cluster.controller}/cluster/nodes/3/pause`);
  const controller = cluster.controller.replace('http://', '');
  const [status, output] = await run(controller, 'remove-node', '3', '--dead', '--force');
  t.is(status, 0, output);
  const { body } = await send('GET', `http://${cluster.node(1)}/ring`);
  const { members } = JSON.parse(body) as { readonly members: readonly { readonly node_id: number }[] };
  t.deepEqual(
    members.map(({ node_id: id }) => id),
    [1],
  );
});

test.serial('remove-node succeeds at the very node that leaves', async (t) => {
  const own = await TestCluster.start(3, ['--storage', 'memory']);
  t.teardown(() => own.stop());
  const [status, output] = await run(own.node(3), 'remove-node', '3');
  t.is(status, 0, output);
});
