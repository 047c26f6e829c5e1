import type { ExecutionContext } from 'ava';
import { needs } from '../../../needs.ts';
import { IS_SOAK } from '../../../soak.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';
import { TRACER } from '../../tracer.ts';
import { runPrograms } from '../node/run-programs.ts';
import { SERVER_FILES } from './servers/servers.ts';

const withPostgresql = needs(TRACER, 'initdb').test;

const PREPARE = 'initdb -D pgdata -U postgres -A trust';
const PG = `
import pg from '${repositoryRoot}/node_modules/pg/lib/index.js';
const settings = { host: 'db', user: 'postgres', database: 'postgres' };
`;

async function runClient(t: ExecutionContext, client: string, fields: object = {}, prepare = PREPARE) {
  const { printed, digest } = await runPrograms(
    t,
    { client: `${PG}${client}` },
    {
      // With one project for all runs, `prepare` runs only once.
      services: { db: { prepare, command: 'postgres -D pgdata', cwd: SERVER_FILES } },
      clients: { client: { file: 'client.mjs', start: 500 } },
      network: { latency: { min: 1, max: 5 } },
      end: 8000,
      ...fields,
    },
  );
  return { printed: printed.filter((line) => line.startsWith('client')), digest };
}

withPostgresql('a real PostgreSQL answers its clients, and does the same each time', async (t) => {
  const client = `
    const pool = new pg.Pool(settings);
    const ask = async (query) => (await pool.query(query)).rows[0].value;
    console.log(await ask('SELECT 6 * 7 AS value'), await ask('SHOW data_directory_mode AS value').catch(({ code }) => code));
    console.log(await ask('SELECT gen_random_uuid() AS value'), await ask('SELECT pg_backend_pid() AS value'));
    console.log(await ask('SELECT clock_timestamp()::text AS value'));`;
  const { printed, digest } = await runClient(t, client);
  t.is(printed[0], 'client1: 42 42601');
  t.regex(printed[2] ?? '', /2020-01-01 00:00:00/);
  const again = await runClient(t, client);
  t.deepEqual(again, { printed, digest });
});

withPostgresql(
  'a real PostgreSQL ends a deadlock and a statement that takes too long, in virtual time',
  async (t) => {
    const client = `
    const [one, other] = [new pg.Client(settings), new pg.Client(settings)];
    await Promise.all([one.connect(), other.connect()]);
    other.on('notification', ({ payload }) => console.log('is told', payload));
    await other.query('LISTEN words');
    await one.query("CREATE TABLE pair AS SELECT 1 AS id UNION SELECT 2; NOTIFY words, 'hello'");
    const lock = (client, id) => client.query('SELECT id FROM pair WHERE id = ' + id + ' FOR UPDATE');
    const codes = (promises) => Promise.allSettled(promises).then((all) => all.map(({ reason }) => reason?.code ?? 'ok').sort());
    await Promise.all([one.query('BEGIN'), other.query('BEGIN')]);
    await Promise.all([lock(one, 1), lock(other, 2)]);
    const begin = Date.now();
    console.log(await codes([lock(one, 2), lock(other, 1)]), Math.round((Date.now() - begin) / 100));
    await Promise.all([one.query('ROLLBACK'), other.query('ROLLBACK')]);
    await one.query('SET statement_timeout = 300');
    console.log(await codes([one.query('SELECT pg_sleep(10)')]), Math.round((Date.now() - begin) / 100));`;
    const { printed } = await runClient(t, client);
    t.deepEqual(printed, [
      'client1: is told hello',
      "client1: [ '40P01', 'ok' ] 10",
      "client1: [ '57014' ] 13",
    ]);
  },
);

withPostgresql('a command that cannot prepare the folder of a host says why', async (t) => {
  const error = await t.throwsAsync(runClient(t, '', {}, 'initdb -D pgdata --locale=nowhere'));
  t.regex(
    error.message,
    /^db1 at 0 ms: prepare: \S*initdb .*: exit status 1\n.*invalid locale name "nowhere"/s,
  );
});

withPostgresql('a real PostgreSQL checks passwords by SCRAM', async (t) => {
  const prepare = `sh -c 'echo secret > password && initdb -D pgdata -U postgres -A scram-sha-256 --pwfile=password'`;
  const client = `
    for (const password of ['secret', 'wrong']) {
      const client = new pg.Client({ ...settings, password });
      console.log(await client.connect().then(() => 'connected', ({ message }) => message));
      await client.end();
    }`;
  const { printed } = await runClient(t, client, {}, prepare);
  t.deepEqual(printed, ['client1: connected', 'client1: password authentication failed for user "postgres"']);
});

if (IS_SOAK)
  withPostgresql('a real PostgreSQL serves 5000 connections in turn', async (t) => {
    const client = `
    let count = 0;
    while (count < 5000) {
      const client = new pg.Client(settings);
      await client.connect();
      count += (await client.query('SELECT 1 AS one')).rows[0].one;
      await client.end();
    }
    console.log(count);`;
    t.deepEqual((await runClient(t, client, { end: 200_000 })).printed, ['client1: 5000']);
  });
