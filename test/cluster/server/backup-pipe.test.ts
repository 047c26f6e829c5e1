import { readdirSync } from 'node:fs';
import test from 'ava';
import { runShell, temporaryFolder } from '../../cli/application.ts';
import { openManualCluster } from './manual-cluster.ts';

test('a snapshot goes through pipes, and nothing is restored from one that is cut off', async (t) => {
  const { address, serve, get, put } = await openManualCluster(t);
  await Promise.all([serve(0, '--replicas', '1'), serve(1, '--replicas', '1')]);
  t.is((await put(0, 'k', '"ü"')).status, 200);
  const folder = temporaryFolder(t);
  const run = (command: string) => runShell(`export TMPDIR=.; ${command} 2>&1; echo status $?`, folder);
  t.is(run(`{ $APPLICATION store snapshot - --at ${address(0)} | gzip >saved.gz; }`), '-: 1 key\nstatus 0\n');

  const restore = `$APPLICATION restore - --at ${address(1)}`;
  t.regex(run(`gunzip <saved.gz | head -n 2 | ${restore}`), /-: the end is missing.*\nstatus 3\n$/);
  t.is((await get(1, '/kv/k')).status, 404);
  t.is(run(`gunzip <saved.gz | ${restore}`), '-: 1 key written\nstatus 0\n');
  t.regex((await get(1, '/kv/k')).body, /"value":"ü"/);

  t.regex(run('gunzip <saved.gz | $APPLICATION restore /dev/fd/0 --data new'), /^new: 1 key;.*status 0\n$/s);
  t.regex(run('$APPLICATION snapshot - --data new'), /"key":"k".*status 0\n$/s);
  t.deepEqual(readdirSync(folder).sort(), ['new', 'saved.gz']);
});

test('a snapshot fails if its reader goes away', async (t) => {
  const { address, serve, put } = await openManualCluster(t);
  await serve(0, '--replicas', '1');
  t.is((await put(0, 'k', `"${'x'.repeat(500_000)}"`)).status, 200);
  const command = `{ { $APPLICATION snapshot - --at ${address(0)}; echo status $? >&2; } | true; } 2>&1`;
  t.regex(runShell(command, temporaryFolder(t)), /closed before the end of the snapshot.*\nstatus 3\n$/);
});
