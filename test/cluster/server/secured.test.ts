import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from 'node:tls';
import test from 'ava';
import { Client } from '../../../src/cluster/client/client.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { follow } from '../../cli/follow.ts';
import { freePorts } from '../../free-ports.ts';
import { until } from '../../until.ts';
import { writeCertificate } from './certificate.ts';
import { send, toRefusal } from './clients.ts';
import { Running } from './running.ts';
import { StoreClient } from './store-client.ts';

test('nodes with TLS authenticate each other by certificate, find each other by a scan, and serve readers', async (t) => {
  const folder = temporaryFolder(t);
  const { cert, key } = writeCertificate(folder);
  const port = await freePorts(3);
  const range = `127.0.0.1:${port}-${port + 2}`;
  const address = (index: number) => `127.0.0.1:${port + index}`;
  const serve = (index: number, files: { readonly cert: string; readonly key: string }, authority = cert) =>
    new Running(
      [
        ...['serve', '--listen', address(index), '--scan', range, '--replicas', '2'],
        ...['--tls-cert', files.cert, '--tls-key', files.key, '--tls-ca', authority],
      ],
      { ORRERY_TOKEN: 'writes', ORRERY_READ_TOKEN: 'reads' },
    );
  const nodes = [serve(0, { cert, key }), serve(1, { cert, key })];
  t.teardown(() => Promise.all(nodes.map((node) => node.stop('SIGKILL'))));
  const client = (token: string) =>
    new Client({ nodes: [address(0), address(1)], token, ca: readFileSync(cert, 'utf8') });
  const [writer, reader, stranger] = [client('writes'), client('reads'), client('nothing')];
  await until('both nodes', async () => {
    const ring = await writer.ask('GET', '/ring').catch(() => undefined);
    const { members = [], pending } = (ring?.body ?? {}) as { members?: object[]; pending?: unknown };
    return members.length === 2 && pending === null ? true : undefined;
  });
  t.like(await writer.put('k', { a: 1 }, { level: 'cas' }), { status: 200 });
  t.like(await reader.get('k'), { status: 200, body: { value: { a: 1 } } });
  t.like(await t.throwsAsync(reader.put('k', 2)), { status: 403 });
  t.like(await t.throwsAsync(reader.ask('POST', '/cluster/leave')), { status: 403 });
  t.like(await t.throwsAsync(stranger.get('k')), { status: 401 });
  t.is((await send('GET', `http://${address(0)}/health`)).status, 0);
  const reply = await follow(['get', 'k', '--at', address(1), '--tls-ca', cert], folder, {
    ORRERY_TOKEN: 'reads',
  });
  t.regex(reply.stdout, /"value":\{"a":1\}/);
  const store = new StoreClient(address(1), { ca: readFileSync(cert), token: 'reads' });
  t.like(await store.call('Get', { key: 'k' }), { found: true, value: '{"a":1}' });
  t.like(await store.call('Delete', { key: 'k' }), { status: 'PERMISSION_DENIED' });
  const authority = readFileSync(cert);
  t.is(
    await negotiateProtocol(port, authority, ['h2', 'http/1.1']),
    'http/1.1',
    'curl speaks both, and wants pages',
  );
  t.is(await negotiateProtocol(port, authority, ['h2']), 'h2', 'gRPC');
  store.close();
  // Knows the token, but has no certificate signed by the CA, so it is no peer.
  mkdirSync(join(folder, 'other'));
  const other = serve(2, writeCertificate(join(folder, 'other')));
  nodes.push(other);
  await other.says('cannot join through a seed');
  t.is(((await writer.ask('GET', '/nodes')).body as { nodes: object[] }).nodes.length, 2);
  t.deepEqual(await Promise.all(nodes.map((node) => node.stop())), [0, 0, 0]);
  await Promise.all([writer, reader, stranger].map((opened) => opened.close()));
});

test('a restarted node with a wrong token, or without TLS, is not ready, and says why', async (t) => {
  const folder = temporaryFolder(t);
  const { cert, key } = writeCertificate(folder);
  const port = await freePorts(2);
  const files = ['--tls-cert', cert, '--tls-key', key, '--tls-ca', cert];
  const serve = async (index: number, token: string, ...args: string[]) => {
    const place = ['--listen', `127.0.0.1:${port + index}`, '--data', join(folder, `n${index}`)];
    const node = new Running(['serve', ...place, '--token', token, ...args]);
    t.teardown(() => node.stop('SIGKILL'));
    await node.says('listening');
    return node;
  };
  const seed = ['--join', `127.0.0.1:${port}`];
  await serve(0, 'right', ...files);
  const ready = async () => {
    const client = new Client({ nodes: [`127.0.0.1:${port + 1}`], ca: readFileSync(cert, 'utf8') });
    const { status, body } = await client.ask('GET', '/ready').catch(toRefusal);
    await client.close();
    return { status, detail: String((body as { detail?: string }).detail) };
  };
  const isReady = () => until('being ready', async () => ((await ready()).status === 200 ? true : undefined));
  const member = await serve(1, 'right', ...seed, ...files);
  await isReady();
  await member.stop();

  const wrong = await serve(1, 'wrong', ...files);
  await wrong.says('the cluster has another token');
  const reply = await ready();
  t.is(reply.status, 503);
  t.regex(
    reply.detail,
    /^it is waiting for replies of most other owners of the ring \(127.*: the cluster has another token/,
  );
  await wrong.stop();

  const open = await serve(1, 'right');
  await open.says('give them here too');
  const { status, body } = await send('GET', `http://127.0.0.1:${port + 1}/ready`);
  t.is(status, 503);
  t.regex(body, /give them here too/);
  await new Promise((resolve) => setTimeout(resolve, 1_000));
  t.is(open.output.split('give them here too').length, 2, 'what stays the same is said once');
  await open.stop();

  const right = await serve(1, 'right', ...files);
  await isReady();
  for (const line of right.output.trim().split('\n')) t.notThrows(() => JSON.parse(line), line);
});

/** @returns the protocol that the node selects for a client that supports these */
function negotiateProtocol(
  port: number,
  ca: Buffer,
  protocols: readonly string[],
): Promise<string | false | null> {
  return new Promise((resolve, reject) => {
    const socket = connect({ host: '127.0.0.1', port, ca, ALPNProtocols: [...protocols] }, () => {
      resolve(socket.alpnProtocol);
      socket.destroy();
    });
    socket.on('error', reject);
  });
}

test('insecure or incomplete settings are refused with what is missing', async (t) => {
  const folder = temporaryFolder(t);
  const { cert } = writeCertificate(folder);
  const refuse = async (...args: string[]) => {
    const { status, stderr } = await follow(['serve', '--listen', '127.0.0.1:0', ...args], folder);
    return `${status}: ${stderr}`;
  };
  t.regex(await refuse('--tls-cert', cert), /^3: .*--tls-key/);
  t.regex(await refuse('--tls-cert', cert, '--tls-key', 'nowhere'), /^3: --tls-key cannot be read/);
  t.regex(await refuse('--tls-cert', cert, '--tls-key', cert), /^3: --tls-cert and --tls-key/);
  t.regex(await refuse('--read-token', 'r'), /^3: .*needs a --token/);
  t.regex(
    await refuse('--scan', '127.0.0.1:9-5'),
    /^64: --scan is "127.0.0.1:9-5"; allowed: host:first-last/,
  );
});
