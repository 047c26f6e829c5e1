import { once } from 'node:events';
import { request } from 'node:http';
import { text } from 'node:stream/consumers';
import { status } from '@grpc/grpc-js';
import type { ExecutionContext } from 'ava';
import test from 'ava';
import { Client } from '../../../src/cluster/client/client.ts';
import { tracesUrl } from '../../../src/cluster/server/tracing/open-telemetry.ts';
import { listRequestReferences } from '../../../src/cluster/server/tracing/tracing.ts';
import type { Message } from '../../../src/store/node/message.ts';
import { freePorts } from '../../free-ports.ts';
import { until } from '../../until.ts';
import { listen, send } from './clients.ts';
import { createRecordingLog, openLoneServer, openReplicas } from './lone-server.ts';
import { Running } from './running.ts';
import { StoreClient } from './store-client.ts';

/** Attributes in the JSON form of OTLP. */
type Attributes = readonly { readonly key: string; readonly value: object }[];

interface OtlpSpan {
  readonly traceId: string;
  readonly spanId: string;
  readonly parentSpanId?: string;
  readonly name: string;
  readonly status: { readonly code?: number };
  readonly attributes: Attributes;
}

interface OtlpBatch {
  readonly resourceSpans: readonly {
    readonly resource: { readonly attributes: Attributes };
    readonly scopeSpans: readonly { readonly spans: readonly OtlpSpan[] }[];
  }[];
}

/** A span with its own attributes and those of the node that exported it. */
type ExportedSpan = Omit<OtlpSpan, 'attributes'> & { readonly attributes: Readonly<Record<string, unknown>> };

/** The exporter leaves out a default value. */
const STATUS_UNSET = undefined;
const STATUS_ERROR = 2;

function listSpans({ resourceSpans }: OtlpBatch): readonly ExportedSpan[] {
  return resourceSpans.flatMap(({ resource, scopeSpans }) =>
    scopeSpans
      .flatMap(({ spans }) => spans)
      .map((span) => {
        const all = [...resource.attributes, ...span.attributes];
        return {
          ...span,
          attributes: Object.fromEntries(all.map(({ key, value }) => [key, Object.values(value)[0]])),
        };
      }),
  );
}

/** A collector that keeps the spans that it gets, and the paths and `api-key` headers of its requests. */
async function openCollector(t: ExecutionContext) {
  const exported: ExportedSpan[] = [];
  const requests = new Set<string>();
  const address = await listen(t, async (incoming, response) => {
    requests.add(`${incoming.url} ${incoming.headers['api-key']}`);
    exported.push(...listSpans(JSON.parse(await text(incoming)) as OtlpBatch));
    response.end('{}');
  });
  const waitForSpan = (name: string) => until(name, async () => exported.find((span) => span.name === name));
  return { otlpEndpoint: `http://${address}`, exported, requests, waitForSpan };
}

test.serial('probes make no traces', async (t) => {
  const { otlpEndpoint, exported } = await openCollector(t);
  const { address, close } = await openLoneServer(t, { otlpEndpoint });
  for (const path of ['/health', '/ready', '/metrics', '/status', '/nodes'])
    await send('GET', `http://${address}${path}`);
  await close();
  t.deepEqual(
    exported.map(({ name }) => name),
    ['GET /nodes'],
  );
});

test.serial('a trace covers the client, the coordinator and every replica', async (t) => {
  const { otlpEndpoint, exported } = await openCollector(t);
  const first = await openLoneServer(t, { replicas: 3, otlpEndpoint });
  const joining = { replicas: undefined, join: [first.address], otlpEndpoint };
  const others = await Promise.all([openLoneServer(t, joining), openLoneServer(t, joining)]);
  await until('three owners', async () => {
    const { members, pending } = JSON.parse((await send('GET', `http://${first.address}/ring`)).body) as {
      readonly members: readonly object[];
      readonly pending: unknown;
    };
    return members.length === 3 && pending === null ? true : undefined;
  });
  const traceId = '0af7651916cd43dd8448eb211c80319c';
  const client = new Client({
    nodes: [first.address],
    traceparent: () => `00-${traceId}-b7ad6b7169203331-01`,
  });
  t.is((await client.put('k', 'v')).status, 200);
  const store = new StoreClient(first.address);
  t.like(await store.call('Get', { key: 'k' }), { found: true });
  store.close();
  await client.close();
  await Promise.all([first, ...others].map(({ close }) => close()));
  const spans = exported.filter((span) => span.traceId === traceId);
  const [served] = spans.filter(({ name }) => name === 'PUT /kv/{key}');
  t.is(served?.attributes['http.route'], '/kv/{key}');
  t.is(served?.parentSpanId, 'b7ad6b7169203331');
  const stores = spans.filter(({ parentSpanId }) => parentSpanId === served?.spanId);
  t.is(stores.filter(({ name }) => name === 'replicate').length, 2, JSON.stringify(spans));
  t.is(new Set([served, ...stores].map((span) => span?.attributes['service.instance.id'])).size, 3);
  t.true(exported.some(({ name, traceId: other }) => name === 'GET /ring' && other !== traceId));
  const [called] = exported.filter(({ name }) => name === 'orrery.v1.Store/Get');
  t.not(called, undefined, 'gRPC is traced too');
  t.true(
    exported.some(({ parentSpanId }) => parentSpanId === called?.spanId),
    'with the replicas that it asks',
  );
});

test.serial(
  'the variables of OpenTelemetry name the service, and give the headers for the collector',
  async (t) => {
    const { otlpEndpoint, requests, waitForSpan } = await openCollector(t);
    const address = `127.0.0.1:${await freePorts(1)}`;
    const node = new Running(['serve', '--listen', address, '--otlp-endpoint', `${otlpEndpoint}/otlp`], {
      OTEL_SERVICE_NAME: 'sessions',
      OTEL_RESOURCE_ATTRIBUTES: 'deployment.environment=test',
      OTEL_EXPORTER_OTLP_HEADERS: 'api-key=secret',
    });
    t.teardown(() => node.stop('SIGKILL'));
    await node.says('listening');
    await send('GET', `http://${address}/nodes`);
    t.like(await waitForSpan('GET /nodes'), {
      attributes: { 'service.name': 'sessions', 'deployment.environment': 'test' },
    });
    t.deepEqual([...requests], ['/otlp/v1/traces secret']);
  },
);

test.serial('the variables of OpenTelemetry choose the sampler and the limits', async (t) => {
  const { otlpEndpoint, exported, waitForSpan } = await openCollector(t);
  const address = `127.0.0.1:${await freePorts(1)}`;
  const node = new Running(['serve', '--listen', address, '--otlp-endpoint', otlpEndpoint], {
    OTEL_TRACES_SAMPLER: 'parentbased_traceidratio',
    OTEL_TRACES_SAMPLER_ARG: '0',
    OTEL_ATTRIBUTE_VALUE_LENGTH_LIMIT: '3',
  });
  t.teardown(() => node.stop('SIGKILL'));
  await node.says('listening');
  await send('GET', `http://${address}/ring`);
  const traceparent = '00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01';
  await (await fetch(`http://${address}/nodes`, { headers: { traceparent } })).text();
  t.like(await waitForSpan('GET /nodes'), { attributes: { 'http.route': '/no' } });
  t.is(exported.length, 1);
});

test.serial(
  'a client that hangs up ends its span: with an error for a request, and without for a watch',
  async (t) => {
    const { otlpEndpoint, waitForSpan } = await openCollector(t);
    const { address } = await openLoneServer(t, { otlpEndpoint });
    // The node agrees to take the body, which never comes.
    const put = request(`http://${address}/kv/k`, { method: 'PUT', headers: { expect: '100-continue' } });
    await once(
      put.on('error', () => {}),
      'continue',
    );
    put.destroy();
    t.like(await waitForSpan('PUT /kv/{key}'), {
      status: { code: STATUS_ERROR },
      attributes: { 'error.type': 'client_disconnected' },
    });
    await (await fetch(`http://${address}/watch`)).body?.cancel();
    t.like(await waitForSpan('GET /watch'), { status: { code: STATUS_UNSET } });
    const store = new StoreClient(address);
    t.teardown(() => store.close());
    await store.call('Put', { key: 'k', value: '1' });
    const call = store.watch({ prefix: '' });
    const events = call[Symbol.asyncIterator]();
    await events.next();
    call.cancel();
    await t.throwsAsync(events.next(), { message: /CANCELLED/ });
    t.like(await waitForSpan('orrery.v1.Store/Watch'), { status: { code: STATUS_UNSET } });
  },
);

test.serial('a gRPC watch that is refused has a span with its status', async (t) => {
  const { otlpEndpoint, waitForSpan } = await openCollector(t);
  const { address } = await openLoneServer(t, { otlpEndpoint });
  const store = new StoreClient(address);
  t.teardown(() => store.close());
  await t.throwsAsync(store.watch({ prefix: '', after: 'x' })[Symbol.asyncIterator]().next());
  t.like(await waitForSpan('orrery.v1.Store/Watch'), {
    attributes: { 'rpc.grpc.status_code': status.INVALID_ARGUMENT },
  });
});

test.serial('what a shared timer sends stays in the trace of its own request', async (t) => {
  const { otlpEndpoint, exported } = await openCollector(t);
  const servers = await openReplicas(t, 3, { otlpEndpoint });
  // The replica that is asked first stays silent, so that a timer asks the other one.
  const asked = new Set<number>();
  for (const { node } of servers.slice(1))
    node.mesh.filterMessage = (message) =>
      message.kind !== 'fetch' || asked.has(message.request) ? message : void asked.add(message.request);
  const traceIds = [...'123456'].map((digit) => digit.repeat(32));
  await Promise.all(
    traceIds.map((id) =>
      send('GET', `http://${servers[0].address}/kv/${id}`, undefined, {
        traceparent: `00-${id}-${'1'.repeat(16)}-01`,
      }),
    ),
  );
  await Promise.all(servers.map(({ close }) => close()));
  const fetched = new Set(exported.flatMap(({ name, traceId }) => (name === 'fetch' ? traceId : [])));
  t.deepEqual([...fetched].sort(), traceIds);
});

for (const [waiters, path, body] of [
  ['transactions', '/txn', { put: [{ key: 'hot', value: 1 }] }],
  // Each lease runs out, since a release would grant the lock in the releaser's own request.
  ['lock waiters', '/locks/hot', { holder: 'me', ttl_ms: 100, wait_ms: 30_000 }],
] as const)
  test.serial(`${waiters} that queue for one key keep the spans of their replicas`, async (t) => {
    const { otlpEndpoint, exported } = await openCollector(t);
    // With a long timeout, a waiter is woken by its predecessor, and not by its own timer.
    const servers = await openReplicas(t, 3, { otlpEndpoint, operationTimeoutMs: 10_000 });
    const traceIds = [...'1234'].map((digit) => digit.repeat(32));
    for (const { status } of await Promise.all(
      traceIds.map((id) =>
        send('POST', `http://${servers[0].address}${path}`, JSON.stringify(body), {
          traceparent: `00-${id}-${'1'.repeat(16)}-01`,
        }),
      ),
    ))
      t.is(status, 200);
    await Promise.all(servers.map(({ close }) => close()));
    const isTraced = (id: string) =>
      exported.some(({ name, traceId }) => name === 'accept' && traceId === id);
    t.deepEqual(traceIds.filter(isTraced), traceIds);
  });

test.serial('failed exports are logged once', async (t) => {
  let exportCount = 0;
  const collector = await listen(t, (_, response) => {
    exportCount += 1;
    response.writeHead(401).end();
  });
  const log = createRecordingLog();
  const { address, close } = await openLoneServer(t, { otlpEndpoint: `http://${collector}` }, log);
  await until(
    'a second export',
    async () => exportCount > 1 || void (await send('GET', `http://${address}/nodes`)),
  );
  await close();
  t.deepEqual(
    log.lines.filter((line) => line.includes('traces')),
    ['warn cannot export traces: check --otlp-endpoint {"why":"Unauthorized"}'],
  );
});

test.serial('a node stops cleanly while its collector hangs', async (t) => {
  const collector = await listen(t, () => {});
  const address = `127.0.0.1:${await freePorts(1)}`;
  const node = new Running(['serve', '--listen', address, '--otlp-endpoint', `http://${collector}`]);
  t.teardown(() => node.stop('SIGKILL'));
  await node.says('listening');
  await send('GET', `http://${address}/nodes`);
  t.is(await node.stop(), 0);
});

for (const [endpoint, url] of [
  ['http://127.0.0.1:4318', 'http://127.0.0.1:4318/v1/traces'],
  ['http://127.0.0.1:4318/', 'http://127.0.0.1:4318/v1/traces'],
  ['https://example.org/otlp', 'https://example.org/otlp/v1/traces'],
  ['https://example.org/otlp/v1/traces?team=a', 'https://example.org/otlp/v1/traces?team=a'],
] as const)
  test(`traces for ${endpoint} go to ${url}`, (t) => {
    t.is(tracesUrl(endpoint), url);
  });

test('a replica that ignores a write replies to the coordinator with that', (t) => {
  const messages = ['replicate', 'replicated', 'unheard'].map((kind) => ({ kind, request: 1 }) as Message);
  t.deepEqual(
    messages.flatMap(listRequestReferences).map(({ isReply }) => isReply),
    [false, true, true],
  );
});
