/** Real servers do the same from a snapshot as from the start, with faults, and in any order of seeds. */
import { execFileSync } from 'node:child_process';
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from '../../../../tidy/repository.ts';
import { checkOut, DATABASES, type Database } from '../servers/servers.ts';
import { tracedSerially } from '../tracer/traced.ts';
import { chooseFault, loadVariants, runFromSnapshot, runFromStart } from './runs.ts';

const IS_SOAK = Boolean(process.env['SOAK']);
const SEED_COUNT = Number(process.env['SEEDS'] ?? (IS_SOAK ? 20 : 2));
const FILES = ['counter.mjs', 'http.mjs', 'server.cjs', 'server.py', 'Server.java'];

const serveHttp = (needs: string, command: string): Database => ({
  needs,
  client: 'http.mjs',
  app: { command },
  startsIn: 500,
});
const SERVERS: Readonly<Record<string, Database>> = {
  ...DATABASES,
  nginx: serveHttp('/usr/sbin/nginx -v', 'nginx -e stderr -p /srv -c nginx.conf'),
  haproxy: serveHttp('/usr/sbin/haproxy -v', 'haproxy -db -f haproxy.cfg'),
  Node: serveHttp('node --version', 'node server.cjs'),
  Python: serveHttp('python3 -c "import sqlite3"', 'python3 server.py'),
  Java: serveHttp('javac -version', 'java Server'),
};
/** The others take too long for the normal suite. */
const QUICK = ['Redis', 'PostgreSQL', 'Node'];

for (const [name, { needs, client, app, startsIn }] of Object.entries(SERVERS))
  if (IS_SOAK || QUICK.includes(name))
    tracedSerially(`${name} has the same digests with and without snapshots`, needs, async (t) => {
      const folder = checkOut(t);
      for (const file of FILES)
        copyFileSync(join(repositoryRoot, 'test/tester/services/native/snapshot', file), join(folder, file));
      if (name === 'Java') execFileSync('javac', ['Server.java'], { cwd: folder });
      const build = loadVariants(folder, {
        services: { backend: { file: 'backend.mjs', hosts: 2 }, app: { ...app, after: ['backend'] } },
        clients: { creator: { file: client, setup: true, env: { SET_UP: '1' } }, client: { file: client } },
        network: { latency: { min: 1, max: 5 } },
        // A member of a cluster refuses to start without its disk.
        onError: 'crash',
        end: 700 + startsIn,
      });
      const seeds = Array.from({ length: SEED_COUNT }, (_, index) => index + 1);
      const expected = new Map<number, Awaited<ReturnType<typeof runFromStart>>>();
      for (const seed of seeds) expected.set(seed, await runFromStart(build(seed, chooseFault(seed))));
      t.is(new Set([...expected.values()].map(({ digest }) => digest)).size, SEED_COUNT);
      t.true((expected.get(1)?.printed.filter((line) => line.startsWith('count ')).length ?? 0) > 3);
      for (const [index, seed] of [...seeds.toReversed(), ...seeds].entries()) {
        const { run, firstStepMs, notes } = await runFromSnapshot(build(seed, chooseFault(seed)));
        t.is(notes, '');
        t.is(firstStepMs >= 0, index > 0);
        t.deepEqual(run, expected.get(seed), `seed ${seed}`);
      }
    });
