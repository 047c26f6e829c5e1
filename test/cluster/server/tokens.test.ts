import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { get, type IncomingMessage } from 'node:http';
import { join } from 'node:path';
import test from 'ava';
import { Tokens } from '../../../src/cluster/server/tokens.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { until } from '../../until.ts';
import { send } from './clients.ts';
import { createRecordingLog, openLoneServer } from './lone-server.ts';
import { openManualCluster } from './manual-cluster.ts';
import { StoreClient } from './store-client.ts';

test('the token of a running cluster is changed in its file, and nodes with either token serve together', async (t) => {
  const { address, serve } = await openManualCluster(t);
  const file = join(temporaryFolder(t), 'tokens');
  const put = async (index: number, token: string) =>
    (await send('PUT', `http://${address(index)}/kv/k`, '{"value":1}', { authorization: `Bearer ${token}` }))
      .status;
  const waitFor = (index: number, token: string, status: number) =>
    until(`${status} for ${token}`, async () => (await put(index, token)) === status || undefined);
  writeFileSync(file, 'old\n');
  // Each write needs both nodes.
  const first = await serve(0, '--replicas', '2', '--expect-nodes', '2', '--token-file', file);
  const second = await serve(1, '--join', address(0), '--token', 'old');
  await waitFor(1, 'old', 200);
  t.is(await put(0, 'new'), 401);

  writeFileSync(file, 'new\nold\n');
  await waitFor(0, 'new', 200);
  t.is(await put(0, 'old'), 200);
  await second.stop();
  await serve(1, '--token', 'new');
  await waitFor(1, 'new', 200);

  writeFileSync(file, 'new\n');
  first.process.kill('SIGHUP');
  await first.says('"because":"SIGHUP"');
  t.deepEqual([await put(0, 'old'), await put(0, 'new')], [401, 200]);
});

test.serial('a revoked token loses its watches, and other tokens keep theirs', async (t) => {
  const tokenFile = join(temporaryFolder(t), 'tokens');
  writeFileSync(tokenFile, 'old\nnew\n');
  const { address, node, reload } = await openLoneServer(t, { tokenFile });
  await until('ready', async () => node.unreadyReason === undefined || undefined);
  const openWatch = async (path: string, token: string): Promise<IncomingMessage> => {
    const request = get(`http://${address}${path}`, { headers: { authorization: `Bearer ${token}` } });
    t.teardown(() => void request.destroy());
    const [response] = await once(request, 'response');
    return response.on('error', () => {}).resume();
  };
  const kept = await openWatch('/watch', 'new');
  const revoked = [await openWatch('/watch', 'old'), await openWatch('/txn/watch', 'old')];
  const calls = [{}, { service: 'Atomic' as const }].map((options) => {
    const client = new StoreClient(address, { ...options, token: 'old' });
    t.teardown(() => client.close());
    return t.throwsAsync(Array.fromAsync(client.watch({})), { message: /UNAUTHENTICATED/ });
  });
  await until('all watches', async () => node.watchers.count === 5 || undefined);

  writeFileSync(tokenFile, 'new\n');
  reload();
  await until('the end', async () => revoked.every(({ destroyed }) => destroyed) || undefined);
  await Promise.all(calls);
  t.deepEqual([node.watchers.count, kept.destroyed], [1, false]);
});

test.serial('a peer stays connected only if it has a token that is still valid', async (t) => {
  const tokenFile = join(temporaryFolder(t), 'tokens');
  writeFileSync(tokenFile, 'old\nnew\n');
  const first = await openLoneServer(t, { tokenFile });
  const { node: rotated, reload } = await openLoneServer(t, { tokenFile, join: [first.address] });
  await openLoneServer(t, { token: 'old', join: [first.address] });
  await until('both peers', async () => first.node.mesh.connected().length === 2 || undefined);

  writeFileSync(tokenFile, 'new\n');
  first.reload();
  reload();
  t.deepEqual(first.node.mesh.connected(), []);
  await until('one peer', async () => first.node.mesh.connected().length > 0 || undefined);
  t.deepEqual(first.node.mesh.connected(), [rotated.id]);
});

test('a token file that cannot be used leaves the previous tokens valid', (t) => {
  const folder = temporaryFolder(t);
  const [tokenFile, readTokenFile] = [join(folder, 'full'), join(folder, 'read')];
  writeFileSync(tokenFile, ' a \r\n\nb');
  writeFileSync(readTokenFile, 'c\n');
  const log = createRecordingLog();
  const tokens = new Tokens({ tokenFile, readTokenFile }, log);
  t.teardown(() => tokens.close());
  for (const [text, warning] of [
    ['\n', /is empty/],
    ['c', /readers could write/],
    ['a\nsecrét', /full:2: not a token/],
  ] as const) {
    writeFileSync(tokenFile, text);
    tokens.reload();
    t.regex(log.lines.at(-1) ?? '', warning);
    t.deepEqual(tokens.current, { full: ['a', 'b'], readOnly: ['c'] });
  }
  t.is(tokens.own, 'a');
});

test('a comment in a token file is no token, and an empty file of read tokens revokes them', (t) => {
  const folder = temporaryFolder(t);
  const [tokenFile, readTokenFile] = [join(folder, 'full'), join(folder, 'read')];
  writeFileSync(tokenFile, '# tokens\nnew#1\n #old\n');
  writeFileSync(readTokenFile, 'reader\n');
  const tokens = new Tokens({ tokenFile, readTokenFile });
  t.teardown(() => tokens.close());
  writeFileSync(readTokenFile, '');
  tokens.reload();
  t.deepEqual(tokens.current, { full: ['new#1'], readOnly: [] });
});

test('contradictory or missing tokens are refused at the start', (t) => {
  const tokenFile = join(temporaryFolder(t), 'missing');
  t.throws(() => new Tokens({ tokenFile }), { message: /^--token-file cannot be read/ });
  t.throws(() => new Tokens({ tokenFile, token: 'a' }), { message: /^both --token and --token-file/ });
  t.throws(() => new Tokens({ readToken: 'a' }), { message: /needs a --token/ });
});
