import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { Duplex } from 'node:stream';
import { mock } from 'node:test';
import { Client, credentials, Metadata, status } from '@grpc/grpc-js';
import test, { type ExecutionContext } from 'ava';
import { nodeId } from '../../../src/base/model/ids.ts';
import { splitAddress } from '../../../src/cluster/server/address.ts';
import { readConfiguration } from '../../../src/cluster/server/configuration.ts';
import { KNOCK_HEADER } from '../../../src/cluster/server/grpc/admission.ts';
import { type Frame, loadTalkMethod, VERSION_FIELDS } from '../../../src/cluster/server/grpc/frame.ts';
import { Pipe, SECRET_BYTES } from '../../../src/cluster/server/grpc/pipe.ts';
import { HttpClient } from '../../../src/cluster/server/http-client.ts';
import { TlsFiles } from '../../../src/cluster/server/tls.ts';
import { answerKnock, Knock } from '../../../src/cluster/server/token-proof.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { freePorts } from '../../free-ports.ts';
import { until } from '../../until.ts';
import { writeCertificate } from './certificate.ts';
import { listen, send } from './clients.ts';
import { createRecordingLog, openLoneServer } from './lone-server.ts';
import { openPeer } from './open-peer.ts';

const TOKENS = {
  right: 'right-token',
  wrong: 'wrong-token',
  reader: 'reader-token',
  revoked: 'revoked-token',
};
const { right: token } = TOKENS;
const RECORD = 'a-private-value';
const SELF = { node: nodeId(666), incarnation: 1, address: 'nowhere' };
const HELLO = { hello: { ...VERSION_FIELDS, nonce: 1, cluster: 'orrery', self: SELF, replicas: 0 } };

type Server = Awaited<ReturnType<typeof openLoneServer>>;

const waitFor = (what: string, holds: () => boolean) => until(what, async () => holds() || undefined);
const waitForFailure = ({ node }: Server, address: string) =>
  until(`a failure at ${address}`, async () => node.joiner.lastFailureByAddress.get(address));
const createHttpClient = (own: string | undefined, tls?: TlsFiles) =>
  new HttpClient({ tokens: { own }, tls });

/** Records what this process writes to sockets and HTTP/2 streams, before TLS and HPACK make it unreadable. */
function recordTraffic(t: ExecutionContext): () => string {
  const writes = mock.method(Duplex.prototype, 'write');
  const headers: string[] = [];
  const onStream = (message: unknown) =>
    void headers.push(JSON.stringify((message as { headers: object }).headers));
  const channels = ['http2.client.stream.created', 'http2.server.stream.finish'];
  for (const channel of channels) subscribe(channel, onStream);
  t.teardown(() => {
    writes.mock.restore();
    for (const channel of channels) unsubscribe(channel, onStream);
  });
  return () => [...headers, ...writes.mock.calls.map((call) => String(call.arguments[0]))].join('\n');
}

for (const hasTls of [false, true])
  test.serial(
    `${hasTls ? 'with' : 'without'} TLS, only a node with a valid token becomes a peer, and none sends one`,
    async (t) => {
      const folder = temporaryFolder(t);
      const { cert, key } = writeCertificate(folder);
      const files = hasTls ? { tlsCert: cert, tlsKey: key, tlsCa: cert } : {};
      const tls = TlsFiles.open(readConfiguration([{ formatName: String, values: files }]));
      t.teardown(() => tls?.close());
      const tokenFile = join(folder, 'tokens');
      writeFileSync(tokenFile, `${TOKENS.revoked}\n${token}\n`);
      const member = await openLoneServer(t, { ...files, tokenFile, readToken: TOKENS.reader, replicas: 2 });
      writeFileSync(tokenFile, token);
      member.reload();
      await waitFor('ready', () => member.node.unreadyReason === undefined);
      const put = (own: string | undefined, address: string) =>
        createHttpClient(own, tls).request('PUT', address, '/kv/k', {
          body: JSON.stringify({ value: RECORD }),
        });
      t.like(await put(token, member.address), { status: 200 });

      const getTraffic = recordTraffic(t);
      for (const own of [undefined, TOKENS.wrong, TOKENS.reader, TOKENS.revoked]) {
        const log = createRecordingLog();
        const settings = { ...files, ...(own && { token: own }), joinOnly: true, join: [member.address] };
        const outsider = await openLoneServer(t, settings, log);
        const asDialer = await waitForFailure(outsider, member.address);
        t.regex(
          asDialer,
          own ? /another token: give the same --token/ : /this node has none: give it the same --token/,
        );
        member.node.mesh.dial(outsider.address);
        t.regex(await waitForFailure(member, outsider.address), own ? /another token/ : /^it has no token/);
        t.is(
          log.lines.some((line) => line.startsWith('warn refusing a node')),
          own === undefined,
        );
        t.like(await put(token, outsider.address), { status: 503 });
        t.like(await createHttpClient(own, tls).request('GET', member.address, '/kv/k'), {
          status: own ? 503 : 401,
        });
        t.deepEqual([member.node.mesh.connected(), outsider.node.mesh.connected()], [[], []]);
        t.is(outsider.node.addressOf(member.node.id), null);
        await outsider.close();
      }
      t.false(getTraffic().includes(RECORD));

      const pipeSends = mock.method(Pipe.prototype, 'send');
      t.teardown(() => pipeSends.mock.restore());
      const { node } = await openLoneServer(t, { ...files, token, replicas: 2, join: [member.address] });
      await waitFor('the record', () => node.getState().records.size > 0);
      t.like(await put(token, node.address), { status: 200 });
      await waitFor('messages from both ends of a pipe', () => {
        const senders = pipeSends.mock.calls.map((call) => call.this);
        // The first frame of each end is its secret.
        return new Set(senders.filter((pipe, index) => senders.indexOf(pipe) < index)).size >= 2;
      });
      const traffic = getTraffic();
      for (const text of [RECORD, KNOCK_HEADER, 'Orrery-Proof']) t.true(traffic.includes(text), text);
      for (const text of Object.values(TOKENS)) t.false(traffic.includes(text), text);
    },
  );

/** Opens a stream as a peer would. `ended` has the status with which the node ends it. */
function dial(t: ExecutionContext, address: string, headers: Record<string, string>) {
  const { path, requestSerialize, responseDeserialize } = loadTalkMethod();
  const client = new Client(address, credentials.createInsecure());
  const call = client.makeBidiStreamRequest(
    path,
    requestSerialize,
    responseDeserialize,
    Metadata.fromHttp2Headers(headers),
  );
  const frames: Frame[] = [];
  call.on('data', (frame: Frame) => frames.push(frame));
  const ended = new Promise((resolve) => call.on('error', (error) => resolve(Reflect.get(error, 'code'))));
  t.teardown(() => {
    call.cancel();
    client.close();
  });
  return { call, frames, ended, waitForFirst: () => until('a frame', async () => frames[0]) };
}

test.serial('a dialer that replays or reflects a proof, or sends none, gets no Hello', async (t) => {
  const { address, node } = await openLoneServer(t, { token });
  const knock = new Knock(token);
  const honest = dial(t, address, { [KNOCK_HEADER]: knock.text });
  const verdict = knock.checkChallenge((await honest.waitForFirst()).proof ?? '', {
    named: address,
    socket: '',
  });
  const proof = verdict.kind === 'proven' ? verdict.session.createProof('stream') : '';
  honest.call.write({ proof });
  await waitFor('its Hello', () => honest.frames.some(({ hello }) => hello));

  const large = { messages: Buffer.alloc(20_000_000) };
  for (const answer of [{ proof }, 'reflection', HELLO, large] as const) {
    const { call, frames, ended, waitForFirst } = dial(t, address, { [KNOCK_HEADER]: knock.text });
    const challenge = await waitForFirst();
    call.write(answer === 'reflection' ? challenge : answer);
    call.write(HELLO);
    t.is(await ended, answer === large ? status.RESOURCE_EXHAUSTED : status.PERMISSION_DENIED);
    t.deepEqual([frames.length, node.mesh.connected()], [1, []]);
  }
});

test.serial('a listener that replays or reflects a proof, or sends none, gets no frame', async (t) => {
  const member = await openLoneServer(t, { token });
  for (const trick of ['replay', 'reflection', 'hello'] as const) {
    const { address, dialed } = await openPeer(t);
    member.node.mesh.dial(address);
    const call = await dialed;
    const frames: Frame[] = [];
    call.on('data', (frame: Frame) => frames.push(frame));
    const earlier = answerKnock(new Knock(token).text, [token], { named: address, socket: address });
    const proof = String(trick === 'replay' ? earlier?.challenge : call.metadata.get(KNOCK_HEADER)[0]);
    if (trick !== 'hello') call.write({ proof });
    call.write(HELLO);
    t.regex(await waitForFailure(member, address), /does not prove that it knows the token/);
    await waitFor('the end', () => call.cancelled);
    t.deepEqual([frames, member.node.mesh.connected()], [[], []]);
  }
});

async function listenTcp(t: ExecutionContext, onSocket: (socket: Socket) => void): Promise<string> {
  const server = createServer((socket) => onSocket(socket.on('error', () => {}))).listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.teardown(() => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test.serial(
  'a relay to a real node sees nothing of the cluster, and that node is dialed directly',
  async (t) => {
    const seed = await openLoneServer(t, { token, cluster: 'a-private-name' });
    let seen = '';
    const relay = await listenTcp(t, (socket) => {
      const onward = connect(splitAddress(seed.address)).on('error', () => socket.destroy());
      for (const side of [socket, onward]) side.on('data', (bytes) => (seen += bytes));
      socket.pipe(onward).pipe(socket);
    });
    const { node } = await openLoneServer(t, { token, cluster: 'a-private-name', join: [relay] });
    await waitFor('two owners', () => node.runtime?.epoch?.owners.length === 2);
    t.like(await createHttpClient(token).request('PUT', relay, '/kv/k', { body: `"${RECORD}"` }), {
      status: 503,
    });
    t.regex(seen, /^PRI .*Orrery-Challenge/s);
    for (const text of ['a-private-name', seed.address, node.address, RECORD])
      t.false(seen.includes(text), text);
  },
);

test.serial(
  'a node is reached under any name of its socket, even if its advertised address fails',
  async (t) => {
    const port = await freePorts(2);
    const address = `127.0.0.1:${port}`;
    const seed = await openLoneServer(t, { token, listen: address, advertise: `127.0.0.1:${port + 1}` });
    const { node } = await openLoneServer(t, { token, join: [`localhost:${port}`] });
    await waitFor('a peer', () => node.mesh.connected().includes(seed.node.id));
    t.like(await createHttpClient(token).request('GET', address, '/nodes'), { status: 200 });
  },
);

test.serial('a pipe carries nothing before its listener has shown the secret of the stream', async (t) => {
  const secrets = { dialer: Buffer.alloc(SECRET_BYTES, 1), listener: Buffer.alloc(SECRET_BYTES, 2) };
  const { promise: closed, resolve } = Promise.withResolvers<void>();
  const echo = await listenTcp(t, (socket) => socket.on('close', () => resolve()).pipe(socket));
  const pipe = Pipe.open(echo, secrets, undefined, () => t.fail('a payload was delivered'));
  await closed;
  t.false(pipe.isOpen);
});

test.serial(
  'a forwarded request goes only to a proven node, and a forwarded read cannot write',
  async (t) => {
    const paths: (string | undefined)[] = [];
    const stranger = await listen(t, ({ url, headers: { authorization = '' } }, response) => {
      paths.push(url);
      response.writeHead(401, { 'www-authenticate': authorization.replace('Knock', 'Challenge') }).end();
    });
    const client = createHttpClient(token);
    t.like(await client.request('DELETE', stranger, '/kv/private'), { status: 503 });
    t.deepEqual(paths, ['/status']);

    const { address, node } = await openLoneServer(t, { token, compat: true });
    await waitFor('ready', () => node.unreadyReason === undefined);
    const getTraffic = recordTraffic(t);
    t.like(await client.request('GET', address, '/kv/k'), { status: 404 });
    t.like(await client.request('GET', address, '/setKey?key=k&value=v'), { status: 401 });
    const [authorization = ''] = /Orrery-Proof \S+/.exec(getTraffic()) ?? [];
    const [knock = ''] = /Orrery-Knock \S+/.exec(getTraffic()) ?? [];
    const replayed = await send('GET', `http://${address}/status`, undefined, { authorization: knock });
    t.regex(String(replayed.headers['www-authenticate']), /^Orrery-Challenge/);
    t.like(await send('GET', `http://${address}/kv/k`, undefined, { authorization }), { status: 401 });
  },
);

test.serial(
  'a dialer of 0.14.0 is accepted only with a valid token, and only by a node that has one',
  async (t) => {
    const [member, open] = [
      await openLoneServer(t, { token, readToken: TOKENS.reader }),
      await openLoneServer(t),
    ];
    for (const [{ address }, sent] of [
      [member, TOKENS.wrong],
      [member, TOKENS.reader],
      [open, token],
    ] as const)
      t.is(await dial(t, address, { authorization: `Bearer ${sent}` }).ended, status.PERMISSION_DENIED);
    const { call, frames } = dial(t, member.address, { authorization: `Bearer ${token}` });
    call.write(HELLO);
    await waitFor('a peer', () => member.node.mesh.connected().includes(SELF.node) && frames.length > 0);
    t.is(frames[0]?.hello?.pipeSecret?.length, SECRET_BYTES);
  },
);

test.serial(
  'a seed of 0.14.0 that refuses the knock does not count as down, since it dials back',
  async (t) => {
    const member = await openLoneServer(t, { token });
    const { address, dialed } = await openPeer(t);
    member.node.mesh.dial(address);
    (await dialed).emit('error', { code: status.UNAUTHENTICATED });
    t.regex(await waitForFailure(member, address), /^it runs 0\.14\.0/);
    t.false(member.node.joiner.entry.founding.failedAddresses.has(address));
  },
);
