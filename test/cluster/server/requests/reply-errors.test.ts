import test, { type ExecutionContext } from 'ava';
import { assert } from '../../../../src/base/lib/assert.ts';
import { key } from '../../../../src/base/model/ids.ts';
import { sendError } from '../../../../src/cluster/server/rest/reply.ts';
import type { DecisionNote } from '../../../../src/cluster/server/runtime/runtime.ts';
import { listen, send } from '../clients.ts';
import { createRecordingLog, openLoneServer } from '../lone-server.ts';
import { StoreClient } from '../store-client.ts';

function throwBug(): never {
  throw new Error('a bug');
}

async function open(t: ExecutionContext) {
  const log = createRecordingLog();
  const server = await openLoneServer(t, {}, log);
  const url = `http://${server.address}/kv/k`;
  t.is((await send('PUT', url, '{"value":1}')).status, 200);
  const countErrors = (): number => log.lines.filter((line) => line.startsWith('error internal')).length;
  return { ...server, url, countErrors };
}

test.serial('an error in a reply fails only its request, is logged, and makes a write unknown', async (t) => {
  const { address, node, url, countErrors } = await open(t);
  const queue = node.requestQueue;
  const submit = queue.submit.bind(queue);
  const brokenDecision = new Proxy({} as DecisionNote, { get: throwBug });
  queue.submit = (operation, timeoutMs, reply) =>
    submit(operation, timeoutMs, (result) => reply(result, brokenDecision));
  t.like(JSON.parse((await send('PUT', url, '{"value":2}')).body), {
    status: 500,
    outcome: 'unknown',
  });
  t.like(JSON.parse((await send('GET', url)).body), {
    status: 500,
    outcome: undefined,
  });
  const client = new StoreClient(address);
  t.teardown(() => client.close());
  t.like(await client.call('Put', { key: 'k', value: '3' }), { status: 'UNKNOWN' });
  t.like(await client.call('Get', { key: 'k' }), { status: 'INTERNAL' });
  t.is(countErrors(), 4);
  queue.submit = submit;
  t.like(JSON.parse((await send('GET', url)).body), { value: 3 });
});

test.serial(
  'an error in the reply of a transaction makes it unknown, and one in an event ends its watch',
  async (t) => {
    const { address, node, countErrors } = await open(t);
    await send('PUT', `http://${address}/txn/kv/k?ttl_ms=3600000`, '{"value":1}');
    node.requestQueue.toUnixTime = throwBug;
    const { body } = await send('POST', `http://${address}/txn`, '{"read":["k"],"delete":["other"]}');
    t.like(JSON.parse(body), { status: 500, outcome: 'unknown' });
    const client = new StoreClient(address, { service: 'Atomic' });
    t.teardown(() => client.close());
    t.like(await client.call('Transact', { reads: ['k'], deletes: ['other'] }), { status: 'UNKNOWN' });
    t.notRegex((await send('GET', `http://${address}/txn/watch?key=k`)).body, /changed|reached/);
    t.deepEqual([countErrors(), node.watchers.count, node.failure], [3, 0, undefined]);
  },
);

test.serial(
  'a step goes on after an error in the receiver of a reply, but not after a failed assertion',
  async (t) => {
    const { node, url, countErrors, whenFailed } = await open(t);
    const read = { kind: 'read', key: key('k') } as const;
    node.runtime?.request(read, throwBug);
    node.runtime?.list({ prefix: '', after: undefined, limit: 1 }, throwBug);
    t.is((await send('GET', url)).status, 200);
    t.is(countErrors(), 2);
    node.runtime?.request(read, () => assert(false, 'invalid state'));
    t.is((await whenFailed).message, 'invalid state');
  },
);

test.serial('an error cuts off a response that has begun', async (t) => {
  const reported: unknown[] = [];
  const address = await listen(t, (_, response) => {
    response.write('{"results":{', () =>
      sendError(response, 'GET', 'a bug', (error) => reported.push(error)),
    );
  });
  t.is((await send('GET', `http://${address}/`)).status, 0);
  t.deepEqual(reported, ['a bug']);
});
