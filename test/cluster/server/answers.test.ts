/** What a node says about input that it cannot use, about late attempts, and about the two key spaces. */
import { credentials, Client as GrpcClient, Metadata, status } from '@grpc/grpc-js';
import test, { type ExecutionContext } from 'ava';
import { Client } from '../../../src/cluster/client/client.ts';
import { readConfiguration } from '../../../src/cluster/server/configuration.ts';
import { loadStoreService } from '../../../src/cluster/server/grpc/store.ts';
import { Problem } from '../../../src/cluster/server/rest/problem.ts';
import { createCoreSettings } from '../../../src/cluster/server/settings.ts';
import { until } from '../../until.ts';
import { openLoneServer } from './lone-server.ts';

const VALUE = { value: 1 };
const once = (repeated: boolean) => ({
  'idempotency-key': 'an-order',
  'idempotency-repeated': `${repeated}`,
});
const ORDER = { check: [{ key: 'order', rev: null }], put: [{ key: 'order', value: 1 }] };

async function open(t: ExecutionContext, settings: Readonly<Record<string, unknown>> = {}) {
  const { address, node } = await openLoneServer(t, settings);
  await until('a ready node', async () => node.unreadyReason === undefined || undefined);
  const send = async (line: string, body?: unknown, headers: Record<string, string> = {}) => {
    const [method = '', path] = line.split(' ');
    const response = await fetch(`http://${address}${path}`, { method, headers, body: JSON.stringify(body) });
    const text = await response.text();
    const warning = response.headers.get('orrery-warning');
    return { status: response.status, body: text && JSON.parse(text), warning };
  };
  const grpc = new GrpcClient(address, credentials.createInsecure());
  t.teardown(() => grpc.close());
  /** Each `~` of the request is sent as the byte 0xE9, which is not UTF-8. */
  const call = (name: string, request: object, headers: Record<string, string> = {}) => {
    const [service, method = ''] = name.split('.') as ['Store' | 'Atomic', string];
    const definition = loadStoreService(service)[method];
    if (definition === undefined) throw new Error(`no method ${name}`);
    const serialize = () =>
      Buffer.from(definition.requestSerialize(request).map((byte) => (byte === 0x7e ? 0xe9 : byte)));
    const metadata = new Metadata();
    for (const [header, value] of Object.entries(headers)) metadata.set(header, value);
    return new Promise<{ status: string; reply: unknown; warning: unknown }>((resolve) => {
      let warning: unknown;
      grpc
        .makeUnaryRequest(
          definition.path,
          serialize,
          definition.responseDeserialize,
          request,
          metadata,
          (error, reply) => resolve({ status: status[error?.code ?? status.OK], reply, warning }),
        )
        .on('metadata', (received) => {
          [warning] = received.get('orrery-warning');
        });
    });
  };
  return { address, node, send, call };
}

test.serial('a request with a header that it cannot use is refused, and changes nothing', async (t) => {
  const { send } = await open(t, { compat: true });
  await send('PUT /kv/tea', VALUE);
  const refused = [
    ['DELETE /kv?prefix=te', { 'if-match': '"a"' }],
    ['DELETE /kv/tea', { 'if-unmodified-since': 'Thu, 01 Jan 1970 00:00:00 GMT' }],
    ['DELETE /kv/tea', { 'idempotency-repeated': 'true' }],
    ['DELETE /kv/tea', { ...once(true), 'idempotency-repeated': 'yes' }],
    ['GET /setKey?key=tea&value=2', { 'if-none-match': '*' }],
  ] as const;
  for (const [line, headers] of refused) t.is((await send(line, undefined, headers)).status, 400, line);
  for (const line of ['DELETE /kv/tea', 'DELETE /kv?prefix=te', 'DELETE /txn/kv/tea'])
    t.is((await send(line, { etag: '"a"' })).status, 400, line);
  t.like(await send('GET /kv/tea'), { body: VALUE });
  t.is((await send('DELETE /kv/tea', {})).status, 200);
  t.is((await send('POST /locks/a', { holder: 'ann' }, once(false))).status, 200);
  const { rev } = (await send('PUT /txn/kv/a', VALUE)).body;
  t.is((await send('GET /txn/kv/a', undefined, { 'if-none-match': `W/"${rev}"` })).status, 304);
  t.is((await send('GET /txn/kv/a', undefined, { 'if-none-match': '"other"' })).status, 200);
});

test.serial(
  'gRPC refuses strings that are not UTF-8, and fields and metadata that it would ignore',
  async (t) => {
    const { call, send } = await open(t);
    const refused = [
      ['Store.Put', { key: 'caf~', value: '1' }],
      ['Store.Put', { key: '\ufffd', value: '"caf~"' }],
      ['Store.DeletePrefix', { prefix: '~' }],
      ['Store.Watch', { prefix: '~' }],
      [
        'Atomic.Transact',
        {
          puts: [
            { key: 'a', value: '1' },
            { key: 'caf~', value: '1' },
          ],
        },
      ],
      ['Atomic.Acquire', { name: 'a', holder: '~' }],
      ['Atomic.Watch', { lock: '~' }],
      ['Store.Put', { key: 'a', value: '1' }, { 'if-match': '"a"' }],
      ['Store.Put', { key: 'a', value: '1', ifEtag: 'unquoted' }],
      ['Store.Put', { key: 'a', value: '1', idempotencyRepeated: true }],
      ['Atomic.Transact', { deletes: ['a'] }, once(true)],
      ['Atomic.Transact', { deletes: ['a'], idempotencyKey: 'short' }],
      ['Atomic.Transact', { checks: [{ key: 'a', token: 1 }], deletes: ['a'] }],
      ['Atomic.Release', { name: 'a', token: 1, value: '1' }],
    ] as const;
    for (const [name, request, headers] of refused)
      t.is(
        (await call(name, request, headers)).status,
        'INVALID_ARGUMENT',
        `${name} ${JSON.stringify(request)}`,
      );
    // A length above 127 is not UTF-8 either, but it is no part of a string.
    const key = '\ufffd'.repeat(50);
    t.is((await call('Store.Put', { key, value: '"\ufffd"' })).status, 'OK');
    t.deepEqual((await send('GET /kv')).body, { keys: [key] });
  },
);

test.serial('no attempt of a committed transaction is refused while its receipt can be read', async (t) => {
  const { send, call, node } = await open(t);
  const { rev } = (await send('POST /txn', ORDER, once(true))).body;
  const repeated = { status: 200, body: { rev, repeated: true } };
  t.like(await send('POST /txn', ORDER, once(false)), repeated);
  const grpcOrder = {
    checks: [{ key: 'order' }],
    puts: [{ key: 'order', value: '1' }],
    idempotencyKey: 'an-order',
  };

  const { requestQueue } = node;
  const submit = requestQueue.submit.bind(requestQueue);
  /** Makes the cells with this text in their names unavailable. */
  const lose = (text: string): void => {
    requestQueue.submit = (operation, ...rest) => {
      if (operation.key.includes(text)) throw new Problem(503, 'Unavailable', 'no replica');
      submit(operation, ...rest);
    };
  };
  lose('txn/order');
  t.like(await send('POST /txn?timeout_ms=100', ORDER, once(false)), repeated);
  lose('receipts/');
  t.like(await call('Atomic.Transact', { ...grpcOrder, timeoutMs: 20 }), { status: 'UNKNOWN' });
  requestQueue.submit = submit;

  requestQueue.checkOperation = ({ kind }) => {
    if (kind !== 'read') throw new Problem(507, 'Full', 'nothing was changed');
  };
  t.like(await send('POST /txn', ORDER, once(false)), repeated);
  t.like(await call('Atomic.Transact', grpcOrder), { reply: { committed: true, rev, repeated: true } });
  t.is((await send('POST /txn', ORDER, { 'idempotency-key': 'another-order' })).status, 507);
});

test.serial(
  'a response warns if a missing name is in the other key space, and a client does so once',
  async (t) => {
    const { send, call, address } = await open(t, { compat: true });
    await send('PUT /kv/plain%0A', VALUE);
    for (const key of ['cell', 'gone']) await send(`PUT /txn/kv/${key}`, VALUE);
    await send('DELETE /txn/kv/gone');
    const [ofPlain, ofCell] = [
      /ordinary key \/kv\/plain%0A exists/,
      /transaction key \/txn\/kv\/cell exists/,
    ];
    const key = 'plain\n';
    const cases = [
      ['GET /kv/cell', undefined, 404, ofCell],
      ['DELETE /kv/cell', undefined, 404, ofCell],
      ['GET /kv?key=none&key=cell', undefined, 200, ofCell],
      ['GET /getKey?key=cell', undefined, 404, ofCell],
      ['GET /txn/kv/plain%0A', undefined, 404, ofPlain],
      ['POST /txn', { read: ['none', key] }, 200, ofPlain],
      ['POST /txn', { check: [{ key, rev: 'a' }] }, 409, ofPlain],
      ['POST /txn', { check: [{ key, rev: null }] }, 200, ofPlain],
      ['GET /kv/gone', undefined, 404, /^$/],
      ['GET /txn/kv/none', undefined, 404, /^$/],
    ] as const;
    for (const [line, body, expected, pattern] of cases) {
      const response = await send(line, body);
      t.is(response.status, expected, line);
      t.regex(response.warning ?? '', pattern, line);
    }
    t.regex(String((await call('Store.Get', { key: 'cell' })).warning), ofCell);
    t.regex(String((await call('Atomic.Transact', { reads: [key] })).warning), ofPlain);

    const warnings: string[] = [];
    const client = new Client({
      nodes: [address],
      timeoutMs: 60_000,
      onWarning: (text) => warnings.push(text),
    });
    t.teardown(() => client.close());
    t.is(await client.transact((transaction) => transaction.get(key)), undefined);
    t.is((await client.get('cell')).status, 404);
    t.is(warnings.length, 1);
    t.regex(warnings.join(), ofPlain);

    t.regex((await send('POST /kv/cell', VALUE)).warning ?? '', ofCell);
    t.like(await send('GET /kv/cell'), { status: 200, warning: null });
  },
);

test('a lease follows the operation timeout, --cache-ttl-ms shortens it, and its margin grows with it', (t) => {
  const getLease = (values: Record<string, number>) => {
    const configuration = readConfiguration([{ formatName: String, values: { cache: 'lease', ...values } }]);
    const { leaseTicks, leaseMarginTicks } = createCoreSettings(3, configuration, 1e9);
    return `${leaseTicks}+${leaseMarginTicks}`;
  };
  t.deepEqual(
    [
      {},
      { cacheTtlMs: 30 },
      { operationTimeoutMs: 10_000 },
      { operationTimeoutMs: 10_000, cacheTtlMs: 9_000 },
    ].map(getLease),
    ['400+50', '30+10', '2000+250', '4000+500'],
  );
});

test.serial('the warning about the other key space fits the header buffer of a proxy', async (t) => {
  const { send } = await open(t);
  const name = '🔑'.repeat(256);
  await send(`PUT /kv/${name}`, VALUE);
  const { warning } = await send(`GET /txn/kv/${name}`);
  t.true(warning !== null && warning.length < 2_000);
});
