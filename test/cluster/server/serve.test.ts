import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer as createHttpServer } from 'node:http';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import test from 'ava';
import { temporaryFolder } from '../../cli/application.ts';
import { follow } from '../../cli/follow.ts';
import { freePorts } from '../../free-ports.ts';
import { repositoryRoot } from '../../tidy/repository.ts';
import { until } from '../../until.ts';
import { send } from './clients.ts';
import { Running } from './running.ts';

test('invalid settings and folders are refused with what to do', async (t) => {
  const folder = temporaryFolder(t);
  const port = await freePorts(2);
  const data = join(folder, 'n1');
  const first = new Running(['serve', '--listen', `127.0.0.1:${port}`, '--data', data]);
  await first.says('listening');
  const serveAndFail = async (...args: string[]) => {
    const { status, stderr } = await follow(['serve', ...args], folder);
    return `${status}: ${stderr}`;
  };
  t.regex(
    await serveAndFail('--listen', `127.0.0.1:${port}`),
    /^3: cannot listen on .*: it is in use.*--listen/,
  );
  t.regex(
    await serveAndFail('--listen', `127.0.0.1:${port + 1}`, '--data', data),
    /^3: .*n1 is in use by process \d+/,
  );
  t.regex(await serveAndFail('--listen', '0.0.0.0:0'), /^3: .*--token.*--insecure/);
  t.regex(await serveAndFail('--listen', 'nowhere'), /^64: --listen is "nowhere"; allowed: host:port/);
  mkdirSync(join(folder, 'n2'));
  writeFileSync(join(folder, 'n2', 'node.json'), '{}');
  t.regex(await serveAndFail('--data', join(folder, 'n2')), /^3: .*node\.json cannot be read/);
  // A killed process leaves its lock file behind, which must not keep its successor out.
  await first.stop('SIGKILL');
  t.regex(
    await serveAndFail('--data', data, '--storage', 'memory'),
    /^3: .*n1 belongs to a node with storage log: leave/,
  );
  const again = new Running(['serve', '--listen', `127.0.0.1:${port}`, '--data', data]);
  await again.says('listening');
  t.is(await again.stop(), 0);
});

/** Starts a cluster of two nodes that is expected to fail. @returns its exit status and output */
async function startFailingCluster(port: number, args: readonly string[], environment = {}): Promise<string> {
  const cluster = new Running(['cluster', '--nodes', '2', '--port', String(port), ...args], environment);
  return `${await cluster.ended}: ${cluster.output}`;
}

test('a cluster names the ports that are in use, and starts no node', async (t) => {
  const port = await freePorts(3);
  for (const index of [0, 2]) {
    const taken = createServer().listen(port + index, '127.0.0.1');
    const output = await startFailingCluster(port, ['--storage', 'memory']);
    t.true(output.startsWith(`3: cannot listen on 127.0.0.1, port ${port + index}: in use `), output);
    t.regex(output, /--port\n$/);
    taken.close();
  }
});

test('a cluster exits if one of its nodes cannot start, and says why', async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'n1'), '');
  const port = await freePorts(3);
  t.regex(
    await startFailingCluster(port, ['--data', folder]),
    /^3: .*\nn1 cannot start: .*n1: something else has that name\n$/s,
  );
  const preload = join(folder, 'preload.cjs');
  writeFileSync(preload, 'if (process.argv[2] === "serve") process.exit(9);');
  const output = await startFailingCluster(port, ['--storage', 'memory'], {
    NODE_OPTIONS: `--require "${preload}"`,
  });
  t.regex(output, /^3: .*\nn1 cannot start: its process exited with status 9\n$/s);
});

test('a cluster whose log file is not writable runs without it, and can be stopped while it starts', async (t) => {
  const folder = temporaryFolder(t);
  mkdirSync(join(folder, 'n1.log'));
  const port = await freePorts(2);
  const cluster = new Running(['cluster', '--nodes', '1', '--port', String(port), '--data', folder]);
  await cluster.says('n1.log: cannot be written, it is a folder');
  t.is(await cluster.stop(), 0);
});

if (existsSync('/proc/self/cmdline'))
  test('the command line of a node in a cluster shows its settings, but no secret', async (t) => {
    const port = await freePorts(2);
    const collector = createHttpServer((_, response) => response.end()).listen(0, '127.0.0.1');
    t.teardown(() => collector.close());
    await once(collector, 'listening');
    const args = ['cluster', '--nodes', '1', '--port', String(port), '--storage', 'memory'];
    const { port: otlp } = collector.address() as AddressInfo;
    const traced = ['--otlp-endpoint', `http://me:password@127.0.0.1:${otlp}`, '--cache-ttl-ms', '77'];
    const cluster = new Running([...args, ...traced, '--token', 'sesame']);
    await cluster.says('ready; Ctrl-C stops it');
    const [, pid = ''] = / 127\.0\.0\.1:\d+ +(\d+) +up /.exec(cluster.output) ?? [];
    const node = readFileSync(`/proc/${pid}/cmdline`, 'utf8');
    t.regex(node, /\0serve\0/);
    t.regex(node, /\0--cache-ttl-ms=77\0/);
    t.notRegex(node, /sesame|password/);
    const address = `http://127.0.0.1:${port + 1}/kv/k`;
    t.is((await send('GET', address)).status, 401);
    t.is((await send('GET', address, undefined, { authorization: 'Bearer sesame' })).status, 404);
    t.is(await cluster.stop(), 0);
  });

test('each node of a cluster has a flight record of its own', async (t) => {
  const folder = temporaryFolder(t);
  const args = ['cluster', '--nodes', '2', '--port', String(await freePorts(3)), '--storage', 'memory'];
  const cluster = new Running([...args, '--flight', join(folder, 'all.rec')]);
  await cluster.says('ready; Ctrl-C stops it');
  t.is(await cluster.stop(), 0);
  t.deepEqual(readdirSync(folder).sort(), ['all-n1.rec', 'all-n2.rec']);
});

test('a cluster prints the address of its page if the page is built', async (t) => {
  const port = await freePorts(2);
  const args = ['cluster', '--nodes', '1', '--port', String(port), '--storage', 'memory'];
  const cluster = new Running(args);
  await cluster.says('ready; Ctrl-C stops it');
  t.is(await cluster.stop(), 0);
  t.is(cluster.output.includes('  dashboard '), existsSync(join(repositoryRoot, 'dist/site/live.html')));
});

test('a write whose client gave up while the node was paused does not happen; other clients get a reply', async (t) => {
  const address = `127.0.0.1:${await freePorts(1)}`;
  const node = new Running(['serve', '--listen', address, '--replicas', '1', '--storage', 'memory']);
  t.teardown(() => node.stop('SIGKILL'));
  await node.says('listening');
  const put = (value: string, signal?: AbortSignal) =>
    fetch(`http://${address}/kv/k?timeout_ms=60000`, {
      method: 'PUT',
      body: `{"value":"${value}"}`,
      ...(signal === undefined ? {} : { signal }),
    });
  t.is((await put('newer')).status, 200);
  node.process.kill('SIGSTOP');
  await t.throwsAsync(put('older', AbortSignal.timeout(700)), { any: true });
  // The client notices before its connection is closed.
  await sleep(100);
  const patient = fetch(`http://${address}/kv/other`, { method: 'PUT', body: '{"value":1}' });
  node.process.kill('SIGCONT');
  t.is((await patient).status, 200);
  t.regex((await send('GET', `http://${address}/kv/k`)).body, /newer/);
});

test('a node whose seeds do not reply waits, says so, and serves nothing before it has joined', async (t) => {
  const port = await freePorts(2);
  const seed = `127.0.0.1:${port + 1}`;
  const node = new Running(['serve', '--listen', `127.0.0.1:${port}`, '--join', seed]);
  t.teardown(() => node.stop('SIGKILL'));
  await node.says('cannot join through a seed');
  const { status, body } = await send('GET', `http://127.0.0.1:${port}/ready`);
  t.is(status, 503);
  t.regex(body, new RegExp(`waiting to join \\(${seed}`));
  t.is((await send('PUT', `http://127.0.0.1:${port}/kv/k?timeout_ms=50`, '{"value":1}')).status, 503);
  // It joins as soon as a seed is up, with the replication factor of that cluster; a node without the token
  // cannot.
  const begun = new Running(['serve', '--listen', seed, '--replicas', '1', '--token', 't']);
  await node.says('the cluster has a token, and this node has none');
  await begun.stop();
  const elsewhere = new Running(['serve', '--listen', seed, '--cluster', 'other']);
  await node.says("it belongs to the cluster 'other'");
  await elsewhere.stop();
  const right = new Running(['serve', '--listen', seed, '--replicas', '1']);
  t.teardown(() => right.stop('SIGKILL'));
  await right.says('listening');
  await until('being let in', async () => {
    const ready = await send('GET', `http://127.0.0.1:${port}/ready`);
    return ready.status === 200 ? true : undefined;
  });
  t.is((await send('PUT', `http://127.0.0.1:${port}/kv/k`, '{"value":1}')).status, 200);
  await Promise.all([node.stop(), right.stop()]);
});

test('requests without the token are refused, and the commands can send it', async (t) => {
  const folder = temporaryFolder(t);
  const address = `127.0.0.1:${await freePorts(1)}`;
  const file = join(folder, 'node.yaml');
  writeFileSync(file, `listen: ${address}\ntoken: from the file\n`);
  const node = new Running(['serve', '--config', file], { ORRERY_TOKEN: 'secret' });
  await node.says('listening');
  t.is((await send('GET', `http://${address}/kv/k`)).status, 401);
  t.is((await send('GET', `http://${address}/kv//health`)).status, 401);
  t.is((await send('GET', `http://${address}/health`)).status, 200);
  const run = async (...args: string[]) => {
    const { status, stdout } = await follow([...args, '--at', address], folder, {
      ORRERY_TOKEN: 'secret',
    });
    return [status, stdout.trim()];
  };
  t.deepEqual(await run('put', 'k', '{"a":1}'), [0, '{"status":"success","replicas":1}']);
  t.regex(String(await run('get', 'k')), /^0,\{"found":true,"value":\{"a":1\}/);
  for (const [value, ...args] of [
    ['-5', 'k', '--', '-5'],
    ['-x', 'k', '--', '-x'],
    ['--help', '--', 'k', '--help'],
    ['x', '--', 'k', 'x'],
  ] as const) {
    // Options for the connection stand before the operands.
    const put = ['put', '--at', address, ...args];
    t.is((await follow(put, folder, { ORRERY_TOKEN: 'secret' })).status, 0);
    t.regex(String(await run('get', 'k')), new RegExp(`"value":"?${value}"?,`), args.join(' '));
  }
  t.deepEqual(await run('delete', 'k'), [0, '{"status":"success","replicas":1}']);
  t.deepEqual(await run('get', 'k', '--level', 'cas'), [1, '{"found":false}']);
  const environment = { ORRERY_TOKEN: 'secret', ORRERY_AT: address };
  t.regex((await follow(['status'], folder, environment)).stdout, /^node \d+ of orrery: ready/);
  for (const args of [['get', 'k'], ['watch'], ['put', 'k', '1', '--token', 'other']]) {
    const { status, stderr } = await follow([...args, '--at', address], folder);
    t.is(status, 3);
    t.regex(stderr, /the cluster requires its token, .*--token or ORRERY_TOKEN\n$/);
  }
  await node.stop();
  t.is((await run('get', 'k'))[0], 3);
  const { status, stderr } = await follow(['get', 'k'], folder, environment);
  t.is(status, 3);
  t.true(stderr.includes(address), stderr);
});
