/** Runs real stores on the disk model: their safe modes pass, and unsafe ones fail as they do on ext4. */
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { runInMacrotask } from '../../../../../src/base/os/run-in-macrotask.ts';
import { runAndJudge } from '../../../../../src/runner/run/judge-run.ts';
import { dropSnapshots } from '../../../../../src/runner/run/snapshots.ts';
import { prepareTestcase } from '../../../../../src/tester/load.ts';
import { tracedSerially } from '../tracer/traced.ts';
import { compileInto, createFiles, runIn } from './run-command.ts';

/** Returns what the first of 20 seeds that does not pass has found. */
async function findFailure(t: ExecutionContext, folder: string, db: object, fields = {}): Promise<string> {
  const text = JSON.stringify({
    services: { db: { port: 7000, ...db } },
    workload: { tcp: { put: 'SET {key} {value}', read: 'GET {key}' } },
    swarm: { rounds: 4, faults: ['crash', 'kill', 'disk'] },
    ...fields,
  });
  const { build, measureHere } = prepareTestcase({ file: join(folder, 'run.json'), text });
  await runInMacrotask(() => measureHere?.());
  t.teardown(() => dropSnapshots(build(1)));
  for (let seed = 1; seed <= 20; seed += 1) {
    const { judged } = await runInMacrotask(() => runAndJudge(build(seed)));
    const rows = judged.rows.filter(({ met }) => !met);
    if (rows.length > 0)
      return rows.map((row) => `seed ${seed}: ${row.checker} ${row.verdict}: ${row.seen}`).join('\n');
  }
  return '';
}

for (const [library, mode, failure] of [
  ['lmdb', '0'],
  ['lmdb', 'MDB_WRITEMAP'],
  ['lmdb', 'MDB_WRITEMAP|MDB_NOSYNC', /(acknowledged-writes|recovery) broken/],
  ['leveldb', '1'],
  ['sqlite3', '"WAL"'],
  ['sqlite3', '"DELETE"'],
] as const)
  tracedSerially(
    `${library} in the mode ${mode} ${failure ? 'fails' : 'passes'}`,
    `cc -shared -o /dev/null -l${library}`,
    async (t) => {
      const folder = createFiles(t, {});
      compileInto(folder, 'embedded-store', [`-D${library}`, `-DMODE=${mode}`, `-l${library}`]);
      t.regex(await findFailure(t, folder, { command: './embedded-store' }), failure ?? /^$/);
    },
  );

tracedSerially(
  'Redis that never syncs does not start after some power failure',
  'redis-server --version',
  async (t) => {
    const db = { command: 'redis-server --port 7000 --appendonly yes --appendfsync no' };
    const fields = {
      swarm: { rounds: 6, faults: ['crash'] },
      expect: { 'acknowledged-writes': 'unchecked' },
    };
    t.regex(await findFailure(t, createFiles(t, {}), db, fields), /recovery broken/);
  },
);

tracedSerially('three hosts of Tarantool start in its default folder', 'tarantool --version', async (t) => {
  const folder = createFiles(t, {
    'start.lua': "box.cfg{ listen = 3301 } io.stderr:write('has started\\n')",
  });
  const { printed } = await runIn(folder, {
    services: { app: { hosts: 3, command: 'tarantool start.lua' } },
  });
  t.is(printed.filter((line) => line.endsWith('has started')).length, 3);
});
