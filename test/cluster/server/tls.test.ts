import { once } from 'node:events';
import { copyFileSync, readFileSync } from 'node:fs';
import { connect as connectHttp2 } from 'node:http2';
import { type AddressInfo, connect as connectTcp } from 'node:net';
import { type ConnectionOptions, connect, createServer } from 'node:tls';
import { status } from '@grpc/grpc-js';
import type { ExecutionContext } from 'ava';
import test from 'ava';
import { Client } from '../../../src/cluster/client/client.ts';
import { splitAddress } from '../../../src/cluster/server/address.ts';
import { Pipe, SECRET_BYTES } from '../../../src/cluster/server/grpc/pipe.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { until } from '../../until.ts';
import { type CertificateOptions, writeCertificate } from './certificate.ts';
import { openLoneServer } from './lone-server.ts';

const DAY_MS = 24 * 3_600_000;

/** The TLS settings of nodes with a new certificate, which is its own CA. */
function createTlsFiles(t: ExecutionContext, options?: CertificateOptions) {
  const { cert, key } = writeCertificate(temporaryFolder(t), options);
  return { tlsCert: cert, tlsKey: key, tlsCa: cert };
}

type TlsFiles = ReturnType<typeof createTlsFiles>;

function replaceFiles(old: TlsFiles, renewed: TlsFiles): void {
  copyFileSync(renewed.tlsKey, old.tlsKey);
  copyFileSync(renewed.tlsCert, old.tlsCert);
}

/** A client that trusts what the file of the CA holds whenever it connects. */
function openClient(t: ExecutionContext, address: string, { tlsCa }: TlsFiles): Client {
  const client = new Client({ nodes: [address], ca: () => readFileSync(tlsCa, 'utf8') });
  t.teardown(() => client.close());
  return client;
}

test.serial(
  'a node warns that its certificate ends soon, and uses a renewed one without a restart',
  async (t) => {
    const validUntil = new Date(Math.floor(Date.now() / 1_000) * 1_000 + DAY_MS);
    const files = createTlsFiles(t, { validUntil });
    const { address } = await openLoneServer(t, { ...files, storage: 'memory' });
    const client = openClient(t, address, files);
    const readEnd = async () =>
      Number(
        /^orrery_certificate_end_seconds (\d+)$/m.exec(
          String((await client.ask('GET', '/metrics')).body),
        )?.[1],
      );
    t.is(await readEnd(), validUntil.getTime() / 1_000);
    const warning = `the certificate ends at ${validUntil.toISOString()}: renew ${files.tlsCert}`;
    t.like(await client.ask('GET', '/ready'), { status: 200, body: { warning } });
    replaceFiles(files, createTlsFiles(t));
    const newClient = openClient(t, address, files);
    const ready = await until('the renewed certificate', () =>
      newClient.ask('GET', '/ready').catch(() => undefined),
    );
    t.false('warning' in (ready.body as object));
    t.is(await readEnd(), Date.parse('2049-12-31T23:59:59Z') / 1_000);
  },
);

test.serial('a client trusts a renewed CA from its next connection on', async (t) => {
  const files = createTlsFiles(t);
  const trusted = createTlsFiles(t);
  const { address } = await openLoneServer(t, files);
  const client = openClient(t, address, trusted);
  await t.throwsAsync(client.put('k', 1), { message: /cannot be trusted/ });
  replaceFiles(trusted, files);
  t.like(await client.put('k', 1), { status: 200 });
});

test.serial(
  'a node names the certificate for which it cannot join, and joins once its files are renewed',
  async (t) => {
    const files = createTlsFiles(t);
    const wrongFiles = createTlsFiles(t);
    const first = await openLoneServer(t, files);
    const { node } = await openLoneServer(t, { ...wrongFiles, replicas: undefined, join: [first.address] });
    const reason = await until('a refusal', async () =>
      node.unreadyReason?.includes(first.address) ? node.unreadyReason : undefined,
    );
    t.regex(reason, /certificate/);
    replaceFiles(wrongFiles, files);
    await until('the node to join', async () => node.unreadyReason === undefined || undefined);
    t.is(first.node.mesh.connected().length, 1);
  },
);

test.serial(
  'a node sends no IP address as the name of its peer, and still checks the certificate against it',
  async (t) => {
    const files = createTlsFiles(t, { ip: '127.0.0.2' });
    const [cert, key] = [readFileSync(files.tlsCert), readFileSync(files.tlsKey)];
    const names: string[] = [];
    const peer = createServer({ cert, key, SNICallback: (name, go) => go(null, void names.push(name)) });
    await once(peer.listen(0, '127.0.0.1'), 'listening');
    t.teardown(() => peer.close());
    const { port } = peer.address() as AddressInfo;
    const { node } = await openLoneServer(t, {
      ...files,
      replicas: undefined,
      join: [`127.0.0.1:${port}`],
    });
    await until(
      'a refusal',
      async () => node.unreadyReason?.includes("127.0.0.1 is not in the cert's list") || undefined,
    );
    t.is(names[0], 'peer.invalid');
  },
);

test.serial('a client reports a certificate that has ended', async (t) => {
  const files = createTlsFiles(t, { validUntil: new Date(Date.now() - DAY_MS) });
  const { address } = await openLoneServer(t, files);
  await t.throwsAsync(openClient(t, address, files).put('k', 1), {
    name: 'UnreachableError',
    message: /certificate has expired/,
  });
});

test.serial('only a connection with a certificate is a peer, also if it resumes a session', async (t) => {
  const files = createTlsFiles(t);
  const [cert, key] = [readFileSync(files.tlsCert), readFileSync(files.tlsKey)];
  const { address, node } = await openLoneServer(t, files);
  const callTalk = async (options: ConnectionOptions) => {
    const socket = connect({ ...splitAddress(address), ca: cert, ALPNProtocols: ['h2'], ...options });
    socket.on('session', (session) => Object.assign(options, { session }));
    const connection = connectHttp2(`https://${address}`, { createConnection: () => socket });
    const headers = {
      ':method': 'POST',
      ':path': '/orrery.v1.Peers/Talk',
      'content-type': 'application/grpc',
    };
    const [response] = await once(connection.request(headers).end(), 'response');
    const result = {
      isResumed: socket.isSessionReused(),
      isPeer: response['grpc-status'] !== `${status.UNIMPLEMENTED}`,
    };
    connection.destroy();
    return result;
  };
  for (const options of [{}, { cert, key }])
    for (const isResumed of [false, true])
      t.deepEqual(await callTalk(options), { isResumed, isPeer: 'cert' in options });

  let pipeCount = 0;
  node.mesh.acceptPipe = (socket) => {
    pipeCount += 1;
    socket.destroy();
  };
  for (const options of [{}, { cert, key }]) {
    const socket = connect({ ...splitAddress(address), ca: cert, ...options });
    new Pipe(socket, () => {}).send(Buffer.alloc(4 + SECRET_BYTES));
    await new Promise((resolve) => socket.on('close', resolve));
    t.is(pipeCount, 'cert' in options ? 1 : 0);
  }
});

test.serial('a connection that never begins its handshake is closed', async (t) => {
  const { address } = await openLoneServer(t, { ...createTlsFiles(t), requestTimeoutMs: 100 });
  const socket = connectTcp(splitAddress(address)).resume();
  t.teardown(() => socket.destroy());
  await t.notThrowsAsync(once(socket, 'close', { signal: AbortSignal.timeout(30_000) }));
});

test.serial('a client names the usage that the certificate of a node lacks', async (t) => {
  const files = createTlsFiles(t, { usage: 'clientAuth' });
  const { address } = await openLoneServer(t, files);
  await t.throwsAsync(openClient(t, address, files).put('k', 1), {
    message: /cannot be trusted.*serverAuth/,
  });
});
