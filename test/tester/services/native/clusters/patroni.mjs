import pg from 'pg';
import { retry, sleepUntil } from './waits.mjs';

async function query(host, text) {
  const client = new pg.Client({ host, user: 'postgres' }).on('error', () => {});
  await client.connect();
  return client.query(text).finally(() => client.end());
}

const read = async (host, table) => (await retry(() => query(host, `TABLE ${table}`))).rows[0].word;

await query('db1', "CREATE TABLE a AS SELECT 'before' AS word");
await sleepUntil(11_000);
await retry(() =>
  Promise.any(['db2', 'db3'].map((host) => query(host, "CREATE TABLE b AS SELECT 'during' AS word"))),
);
console.log('without db1:', await read('db2', 'a'), await read('db3', 'b'));
await sleepUntil(45_000);
console.log('at db1:', await read('db1', 'a'), await read('db1', 'b'));
