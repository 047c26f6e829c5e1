import { once } from 'node:events';
import { request } from 'node:http';
import { Client, credentials, status } from '@grpc/grpc-js';
import test from 'ava';
import { must } from '../../../src/base/lib/assert.ts';
import { loadStoreService } from '../../../src/cluster/server/grpc/store.ts';
import { until } from '../../until.ts';
import { send } from './clients.ts';
import { openLoneServer, openReplicas } from './lone-server.ts';
import { StoreClient } from './store-client.ts';

test.serial('gRPC calls and the work of the cache count in the metrics', async (t) => {
  const { address } = await openLoneServer(t, { cache: 'ttl', cacheTtlMs: 600_000, prefetch: 'sequential' });
  const [store, atomic] = [new StoreClient(address), new StoreClient(address, { service: 'Atomic' })];
  await store.call('Put', { key: 'k1', value: '1' });
  await store.call('Put', { key: 'k1', value: '{' });
  for (const key of ['k1', 'k1', 'k1']) await store.call('Get', { key });
  await atomic.call('Transact', { puts: [{ key: 'a', value: '1' }] });
  for (const client of [store, atomic]) client.close();
  const { body } = await send('GET', `http://${address}/metrics`);
  t.deepEqual(body.match(/(?<=^orrery_http_requests_total).*/gm)?.slice(), [
    '{method="PUT",status="200"} 1',
    '{method="PUT",status="400"} 1',
    '{method="GET",status="200"} 3',
    '{method="POST",status="200"} 1',
  ]);
  t.regex(
    body,
    /^orrery_cache_hits_total 2$.*^orrery_cache_misses_total 1$.*^orrery_cache_prefetches_total [1-9]/ms,
  );
  t.like(JSON.parse((await send('GET', `http://${address}/status`)).body), { cache: { hits: 2, misses: 1 } });
});

test.serial(
  'a request whose client gives up counts as 499 on every path, and a closed watch does not count',
  async (t) => {
    const [{ address }, other] = await openReplicas(t, 2);
    await (await fetch(`http://${address}/watch`)).body?.cancel();
    const client = new Client(address, credentials.createInsecure());
    t.teardown(() => client.close());
    const overHttp = (method: string, path: string, body?: string) => () => {
      const sent = request(`http://${address}${path}`, {
        method,
        agent: false,
        headers: { connection: 'keep-alive' },
      });
      sent.on('error', () => {}).end(body);
      return () => sent.destroy();
    };
    const overGrpc = (service: 'Store' | 'Atomic', method: string, message: object) => () => {
      const { path, requestSerialize, responseDeserialize } = must(loadStoreService(service)[method], method);
      const call = client.makeUnaryRequest(path, requestSerialize, responseDeserialize, message, () => {});
      return () => call.cancel();
    };
    const readCounts = async () => [
      ...(await send('GET', `http://${address}/metrics`)).body.matchAll(/_total\{method.*"(\d+)"\} (\d+)$/gm),
    ];
    const starts = [
      overHttp('GET', '/kv/lost-0?timeout_ms=1000'),
      overHttp('GET', '/kv?prefix=lost-1'),
      overHttp('POST', '/txn', '{"read":["lost-2"]}'),
      overGrpc('Store', 'DeletePrefix', { prefix: 'lost-3' }),
      overGrpc('Atomic', 'Transact', { reads: ['lost-4'] }),
    ];
    for (const [index, start] of starts.entries()) {
      const giveUp = start();
      other.node.mesh.filterMessage = (message) => {
        if (!JSON.stringify(message).includes(`lost-${index}`)) return message;
        return void setImmediate(giveUp);
      };
      const countAll = async () => (await readCounts()).reduce((sum, [, , count]) => sum + Number(count), 0);
      await until(`request ${index} to be counted`, async () => (await countAll()) > index || undefined);
      t.deepEqual([...new Set((await readCounts()).map(([, code]) => code))], ['499']);
      t.is(await countAll(), index + 1);
    }
  },
);

test.serial('the health service of gRPC reports readiness and liveness, without a token', async (t) => {
  const settings = { replicas: 3, expectNodes: 2, token: 'a-token-that-is-long-enough' };
  const { address } = await openLoneServer(t, settings);
  const client = new Client(address, credentials.createInsecure());
  t.teardown(() => client.close());
  // The bytes of the standard, so that a mistake in our own definition would show.
  const [serving, notServing] = ['0801', '0802'];
  const encode = (name: string): Buffer => Buffer.from([0x0a, name.length, ...Buffer.from(name)]);
  const decode = (bytes: Buffer): string => bytes.toString('hex');
  const check = (name: string): Promise<unknown> =>
    new Promise((resolve) =>
      client.makeUnaryRequest('/grpc.health.v1.Health/Check', encode, decode, name, (error, reply) =>
        resolve(error?.code ?? reply),
      ),
    );
  t.deepEqual(await Promise.all(['', 'liveness', 'other'].map(check)), [
    notServing,
    serving,
    status.NOT_FOUND,
  ]);
  const watch = client.makeServerStreamRequest('/grpc.health.v1.Health/Watch', encode, decode, '');
  t.deepEqual(await once(watch, 'data'), [notServing]);
  const [change] = await Promise.all([
    once(watch, 'data'),
    openLoneServer(t, { ...settings, join: [address] }),
  ]);
  t.deepEqual(change, [serving]);
  watch.on('error', () => {}).cancel();
});
