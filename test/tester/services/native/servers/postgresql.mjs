import pg from 'pg';
import { count } from './counter.mjs';

await count(async () => {
  const client = new pg.Client({ host: 'app1', user: 'postgres' }).on('error', () => {});
  await client.connect();
  return {
    create: () => client.query('CREATE TABLE counter AS SELECT 0 AS n; CHECKPOINT'),
    increment: async () => (await client.query('UPDATE counter SET n = n + 1 RETURNING n')).rows[0].n,
    read: async () => (await client.query('SELECT n FROM counter')).rows[0].n,
  };
});
