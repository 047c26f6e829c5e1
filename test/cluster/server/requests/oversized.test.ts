import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { type ClientHttp2Session, connect } from 'node:http2';
import { gzipSync } from 'node:zlib';
import { status as grpcStatus } from '@grpc/grpc-js';
import test, { type ExecutionContext } from 'ava';
import protobuf from 'protobufjs';
import { loadTalkMethod } from '../../../../src/cluster/server/grpc/frame.ts';
import { loadHealthService } from '../../../../src/cluster/server/grpc/health.ts';
import { loadStoreService } from '../../../../src/cluster/server/grpc/store.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { freePorts } from '../../../free-ports.ts';
import { IS_SOAK } from '../../../soak.ts';
import { until } from '../../../until.ts';
import { writeCertificate } from '../certificate.ts';
import { createSecureAgent, send } from '../clients.ts';
import { openLoneServer } from '../lone-server.ts';
import { Running } from '../running.ts';
import { StoreClient } from '../store-client.ts';
import { generateLimitRequests } from './oversized-requests.ts';

/** In the soak, it is larger than the heap. */
const HUGE_BYTES = IS_SOAK ? 200_000_000 : 2_000_000;
const HANG_MS = 60_000;
const GRPC_STATUSES: Readonly<Record<number, string | undefined>> = {
  400: 'INVALID_ARGUMENT',
  413: 'RESOURCE_EXHAUSTED',
  414: 'INVALID_ARGUMENT',
};
const METHODS = [loadStoreService(), loadStoreService('Atomic'), loadHealthService()].flatMap((service) =>
  Object.values(service),
);

async function startNode(t: ExecutionContext, mode: string) {
  const { cert, key } = writeCertificate(temporaryFolder(t));
  const ca = mode === 'no TLS' ? undefined : readFileSync(cert);
  const flags = [
    ...(ca ? ['--tls-cert', cert, '--tls-key', key] : []),
    ...(mode === 'a CA' ? ['--tls-ca', cert] : []),
  ];
  const address = `127.0.0.1:${await freePorts(1)}`;
  const environment = { NODE_OPTIONS: '--max-old-space-size=128' };
  const node = new Running(
    ['serve', '--listen', address, '--replicas', '1', '--operation-timeout-ms', '10000', ...flags],
    environment,
  );
  t.teardown(() => node.stop('SIGKILL'));
  const [origin, agent] = [`${ca ? 'https' : 'http'}://${address}`, ca && createSecureAgent(ca)];
  const call = (method: string, path: string, body?: string, headers = {}) =>
    send(method, origin + path, body, headers, agent);
  await until('a ready node', async () => (await call('GET', '/ready')).status === 200 || undefined);
  return { node, address, origin, trust: ca ? { ca } : {}, call };
}

/** Puts gRPC's prefix before a message. */
function frame(message: Uint8Array, { isCompressed = false } = {}): Buffer {
  const prefix = Buffer.from([Number(isCompressed), 0, 0, 0, 0]);
  prefix.writeUInt32BE(message.length, 1);
  return Buffer.concat([prefix, message]);
}

/** Returns the status with which a call is refused, without waiting for the end of its request. */
async function readRefusal(
  session: ClientHttp2Session,
  path: string,
  bytes: Buffer,
): Promise<string | undefined> {
  const headers = {
    ':method': 'POST',
    ':path': path,
    'content-type': 'application/grpc',
    'grpc-encoding': 'gzip',
  };
  const stream = session.request(headers).on('error', () => {});
  stream.write(bytes);
  const [response] = await once(stream, 'response', { signal: AbortSignal.timeout(HANG_MS) });
  stream.destroy();
  return grpcStatus[Number(response['grpc-status'])];
}

for (const mode of ['no TLS', 'TLS', 'a CA'])
  test.serial(`with ${mode}, a node with a heap of 128 MB refuses only what is above a limit`, async (t) => {
    const { node, address, origin, trust, call } = await startNode(t, mode);
    const clients = {
      Store: new StoreClient(address, trust),
      Atomic: new StoreClient(address, { ...trust, service: 'Atomic' }),
    };
    t.teardown(() => Object.values(clients).map((client) => client.close()));
    let count = 0;
    const check = (actual: unknown, expected: unknown, name: string): void => {
      count += 1;
      t.is(actual, expected, `${name}\n${node.output.slice(-500)}`);
    };

    // The first field of every request is a string or a message.
    const message = protobuf.Writer.create().uint32(0x0a).bytes(Buffer.alloc(HUGE_BYTES, 'k')).finish();
    const whole = frame(message);
    const variants = {
      'only its length': whole.subarray(0, 5),
      whole,
      compressed: frame(gzipSync(message), { isCompressed: true }),
    };
    for (const { path } of METHODS)
      for (const [name, bytes] of Object.entries(variants)) {
        const session = connect(origin, { ...trust, maxSessionMemory: 1_000 }).on('error', () => {});
        t.teardown(() => session.destroy());
        check(await readRefusal(session, path, bytes), 'RESOURCE_EXHAUSTED', `${path}, ${name}`);
        session.destroy();
      }
    const hugeBody = `{"value":"${'v'.repeat(HUGE_BYTES)}"}`;
    for (const [method, path] of [
      ['PUT', '/kv/a'],
      ['PUT', '/txn/kv/a'],
      ['POST', '/txn'],
      ['POST', '/locks/a'],
    ] as const)
      for (const headers of [{}, { 'transfer-encoding': 'chunked' }])
        check((await call(method, path, hugeBody, headers)).status, 413, `${method} ${path}`);

    for (const { name, status, http, grpc, ...request } of generateLimitRequests()) {
      const [method, path, body] = http;
      check((await call(method, path, JSON.stringify(body))).status, status, `${name} over HTTP`);
      if (grpc === undefined) continue;
      const reply: { readonly status?: string } = await clients[grpc[0]].call(grpc[1], grpc[2]);
      check(reply.status, request.grpcStatus ?? GRPC_STATUSES[status], `${name} over gRPC`);
    }
    t.log(`${count} requests`);
    t.notRegex(node.output, /internal error/);
    t.is(await node.stop(), 0);
  });

test.serial('a peer may send a message above the limit of clients', async (t) => {
  const { address } = await openLoneServer(t);
  const session = connect(`http://${address}`).on('error', () => {});
  t.teardown(() => session.destroy());
  const stream = session.request({
    ':method': 'POST',
    ':path': loadTalkMethod().path,
    'content-type': 'application/grpc',
  });
  // The frame has only an unknown field. The reason for its refusal shows that the node has decoded it.
  stream.resume().end(
    frame(
      protobuf.Writer.create()
        .uint32((99 << 3) | 2)
        .bytes(Buffer.alloc(5_000_000))
        .finish(),
    ),
  );
  const [trailers] = await once(stream, 'trailers', { signal: AbortSignal.timeout(HANG_MS) });
  t.is(decodeURI(trailers['grpc-message']), 'the first frame is not a Hello');
});
