import test from 'ava';
import { freePorts } from '../../free-ports.ts';
import { listen } from './clients.ts';
import { Running } from './running.ts';

const JSON_TYPE = { 'content-type': 'application/json' };

test('the commands show the advice of a node that is stuck', async (t) => {
  const ring = {
    epoch: 3,
    pending: null,
    members: [{ node_id: 2, address: 'a:1', state: 'owner', share: 1 }],
  };
  const replies: Readonly<Record<string, readonly [number, object]>> = {
    '/ready': [503, { detail: 'start node 2', warning: 'mind the clock' }],
    '/ring': [200, ring],
    '/status': [200, {}],
    '/cluster/nodes/2?dead=true': [202, {}],
  };
  const address = await listen(t, ({ url = '' }, response) => {
    const [status, body] = replies[url] ?? [503, { outcome: 'unknown' }];
    response.writeHead(status, JSON_TYPE).end(JSON.stringify(body));
  });
  const commands = ['ring', 'put k 1', 'list', 'remove-node 2 --dead'].map(
    (words) => new Running([...words.split(' '), '--at', address]),
  );
  for (const command of commands) t.teardown(() => command.stop());
  for (const command of commands)
    await command.says(`${address} is not ready: start node 2\n${address} warns: mind the clock\n`);
  ring.members = [];
  t.deepEqual(await Promise.all(commands.map(({ ended }) => ended)), [0, 2, 2, 0]);
});

test('watch --wait outlasts an outage that ends a watch without the flag', async (t) => {
  const address = `127.0.0.1:${await freePorts(1)}`;
  const waiting = new Running(['watch', '--wait', '--at', address]);
  t.teardown(() => waiting.stop());
  await waiting.says('watching');
  const ending = new Running(['watch', '--at', address]);
  t.not(await ending.ended, 0);
  t.regex(ending.output, /with --at; with --wait, a watch waits/);
  const node = new Running(['serve', '--listen', address]);
  t.teardown(() => node.stop('SIGKILL'));
  await node.says('listening');
  await new Running(['put', 'k', '1', '--at', address]).ended;
  await waiting.says('k = 1');
});

test('bench measures with the keys that it could write within --time, and removes them', async (t) => {
  const [written, read, deleted] = [new Set<string>(), new Set<string>(), new Set<string>()];
  const address = await listen(t, ({ method = '', url = '' }, response) => {
    if (url.startsWith('/kv/'))
      ({ PUT: written, GET: read, DELETE: deleted })[method]?.add(url.replace(/\?.*/, ''));
    response.writeHead(url === '/ring/arcs' ? 404 : 200, JSON_TYPE).end('{}');
  });
  const bench = new Running([
    'store',
    'bench',
    '--keys',
    '1000000',
    '--time',
    '200ms',
    '--mix',
    'read',
    '--at',
    address,
  ]);
  t.is(await bench.ended, 0, bench.output);
  t.true(bench.output.includes(`measuring with the ${written.size} of 1000000 keys`), bench.output);
  t.true(read.size > 0 && [...read].every((key) => written.has(key)));
  t.deepEqual([...deleted].sort(), [...written].sort());
});

test('remove-node --force repeats its request, and takes no node without a ring for a success', async (t) => {
  const removals = [202, 409];
  const address = await listen(t, ({ method }, response) => {
    if (method === 'DELETE')
      response.writeHead(removals.shift() ?? 500, JSON_TYPE).end('{"title":"","detail":"it is back"}');
    else response.writeHead(200, JSON_TYPE).end('{"epoch":null,"pending":null,"members":[]}');
  });
  const command = new Running(['remove-node', '2', '--dead', '--force', '--at', address]);
  t.is(await command.ended, 1);
  t.regex(command.output, /it is back/);
});
