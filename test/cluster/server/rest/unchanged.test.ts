import test from 'ava';
import { send } from '../clients.ts';
import { openLoneServer } from '../lone-server.ts';

test.serial('a value that If-None-Match names is not sent again', async (t) => {
  const { address } = await openLoneServer(t);
  const url = `http://${address}/kv/k`;
  const read = (known: string) => send('GET', url, undefined, { 'if-none-match': known });
  t.is((await read('*')).status, 404);
  await send('PUT', url, '{"value":1}');
  const { headers } = await send('GET', url);
  const etag = String(headers['etag']);
  for (const known of [etag, `W/${etag}`, `"other", ${etag}`, '*']) {
    const reply = await read(known);
    t.deepEqual([reply.status, reply.body], [304, ''], known);
    t.is(reply.headers['etag'], etag);
    t.is(reply.headers['content-length'], undefined);
  }
  await send('PUT', url, '{"value":2}');
  t.is((await read(etag)).status, 200);
  const refused = await send('PUT', url, '{"value":3}', { 'if-none-match': '*' });
  t.is(refused.status, 412);
  t.regex(JSON.stringify(refused.body), /holds a value; a plain PUT replaces it/);
});

test.serial('If-Match takes an ETag that a proxy has made weak', async (t) => {
  const { address } = await openLoneServer(t);
  for (const url of [`http://${address}/kv/k`, `http://${address}/txn/kv/k`]) {
    await send('PUT', url, '{"value":1}');
    const headers = { 'if-match': `W/${(await send('GET', url)).headers['etag']}` };
    t.is((await send('PUT', url, '{"value":2}', headers)).status, 200);
    t.is((await send('PUT', url, '{"value":3}', headers)).status, 412);
  }
});
