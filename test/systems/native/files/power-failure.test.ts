import type { ExecutionContext } from 'ava';
import { repositoryRoot } from '../../../tidy/repository.ts';
import { traced } from '../tracer/traced.ts';
import { createFiles, runIn } from './run-command.ts';

/** `make soak` tries more. */
const SEEDS = process.env['SOAK'] ? 100 : 2;
const crash = { at: 500, until: 600, crash: 'app1' };

/** Runs `change`, cuts the power, and returns the different outputs of `show` under some seeds. */
async function listOutcomes(t: ExecutionContext, change: string, show: string, seeds: number) {
  const script = `if [ $(date +%N) -lt 500000000 ]; then ${change}; else echo "[$({ ${show}; } 2>/dev/null)]"; fi`;
  const folder = createFiles(t, { old: 'old', 'folder/inner': 'inner', script });
  const outcomes = new Set<string>();
  for (let seed = 1; seed <= seeds; seed += 1)
    outcomes.add(
      (
        await runIn(folder, { services: { app: { command: 'sh script' } }, faults: [crash] }, seed)
      ).lines.join(),
    );
  return [...outcomes].toSorted();
}

const CASES = [
  ['an overwrite may be lost', 'printf new 1<>old', 'cat old', 16, ['[new]', '[old]']],
  ['a synced append survives', 'printf er >>old; sync old', 'cat old', 4, ['[older]']],
  [
    'a write with O_DSYNC survives',
    'printf new | dd of=old oflag=dsync status=none',
    'cat old',
    4,
    ['[new]'],
  ],
  [
    'a file that is renamed unsynced may be empty',
    'printf new >tmp; mv tmp old',
    'cat old',
    24,
    ['[]', '[new]', '[old]'],
  ],
  [
    'a rename needs a sync of its folder',
    'printf new >tmp; sync tmp; mv tmp old',
    'cat old',
    8,
    ['[new]', '[old]'],
  ],
  ['a synced rename survives', 'printf new >tmp; sync tmp; mv tmp old; sync .', 'cat old', 4, ['[new]']],
  ['a deleted folder may come back', 'rm -r folder', 'cat folder/inner', 8, ['[]', '[inner]']],
  ['/run is in memory', 'printf new >/run/file; sync', 'cat /run/file', 1, ['[]']],
] as const;

for (const [title, change, show, seeds, outcomes] of CASES)
  traced(`power failure: ${title}`, 'sh -c true', async (t) => {
    t.deepEqual(await listOutcomes(t, change, show, seeds), [...outcomes]);
  });

traced(
  'a full disk refuses a write, a failing one a sync, and a stalled one delays it',
  'sh -c true',
  async (t) => {
    const folder = createFiles(t, {
      script: 'sleep 0.1; { env printf x >file && sync file && date +%1N; } 2>&1; true',
    });
    const run = async (disk: object) => {
      const faults = [{ at: 50, until: 700, disk: { host: 'app1', ...disk } }];
      return (await runIn(folder, { services: { app: { command: 'sh script' } }, faults })).lines.join();
    };
    t.regex(await run({ full: true }), /No space left on device$/);
    t.regex(await run({ eio: true }), /Input\/output error$/);
    t.is(await run({ stall: true }), '7');
  },
);

/** Each client counts on its server until the power fails, and then prints whether the count is still there. */
const COUNTER = `
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
let acknowledged = 0;
const counting = (async () => { for (;;) { acknowledged = await increment(); await sleep(Math.random() * 20); } })();
counting.catch(() => {});
await sleep(6000);
console.log(acknowledged < 5 ? 'too few' : (await read()) >= acknowledged ? 'kept' : 'lost');`;
const REDIS = `import Redis from '${repositoryRoot}/node_modules/ioredis/built/index.js';
const connect = () => new (Redis.default ?? Redis)({ host: 'app', retryStrategy: null }).on('error', () => {});
const first = connect();
const increment = () => first.incr('n');
const read = async () => Number(await connect().get('n'));`;
const POSTGRESQL = `import pg from '${repositoryRoot}/node_modules/pg/lib/index.js';
const connect = async () => { const client = new pg.Client({ host: 'app', user: 'postgres' }).on('error', () => {}); await client.connect(); return client; };
const first = await connect();
await first.query('CREATE TABLE counter AS SELECT 0 AS n; CHECKPOINT');
const increment = async () => (await first.query('UPDATE counter SET n = n + 1 RETURNING n')).rows[0].n;
const read = async () => (await (await connect()).query('SELECT n FROM counter')).rows[0].n;`;
const ETCD = `const ask = async (what, body) => (await fetch('http://app:2379/v3/kv/' + what, { method: 'POST', body: JSON.stringify(body) })).json();
let sent = 0;
const increment = async () => { if (performance.now() > 4000) await new Promise(() => {}); sent += 1; (await ask('put', { key: 'bg==', value: btoa(sent) })).header.revision; return sent; };
const read = async () => Number(atob((await ask('range', { key: 'bg==' })).kvs?.[0].value ?? ''));`;
const prepare = 'initdb -D pgdata -U postgres -A trust';
const etcd = 'etcd --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://app:2379';

const SERVERS = [
  [
    'redis-server --version',
    REDIS,
    { command: 'redis-server --appendonly yes --appendfsync always' },
    'kept',
  ],
  ['redis-server --version', REDIS, { command: 'redis-server --appendonly yes --appendfsync no' }, 'lost'],
  ['pg_config --version', POSTGRESQL, { prepare, command: 'postgres -D pgdata' }, 'kept'],
  [
    'pg_config --version',
    POSTGRESQL,
    { prepare, command: 'postgres -D pgdata -c synchronous_commit=off' },
    'lost',
  ],
  ['etcd --version', ETCD, { command: etcd }, 'kept'],
] as const;

for (const [needs, client, app, expected] of SERVERS)
  traced(
    `${app.command} ${expected === 'kept' ? 'loses no' : 'can lose an'} acknowledged write in a power failure`,
    needs,
    async (t) => {
      const folder = createFiles(t, { 'client.mjs': `${client}${COUNTER}` });
      const outcomes: string[] = [];
      for (let seed = 1; seed <= SEEDS; seed += 1) {
        const faults = [{ at: 2300 + ((seed * 37) % 300), until: 4100, crash: 'app1' }];
        const fields = {
          services: { app },
          clients: { client: { file: 'client.mjs', start: 2000 } },
          faults,
          end: 8500,
        };
        outcomes.push(
          (await runIn(folder, fields, seed)).printed
            .findLast((line) => line.startsWith('client1'))
            ?.slice(9) ?? 'no answer',
        );
      }
      t.log(`${outcomes.filter((outcome) => outcome === 'lost').length} of ${SEEDS} seeds lose a write`);
      t.deepEqual([...new Set(['kept', ...outcomes])], [...new Set(['kept', expected])]);
    },
  );
