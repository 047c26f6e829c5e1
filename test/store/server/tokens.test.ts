import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { Tokens } from '../../../src/store/server/tokens.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { send } from './clients.ts';
import { createRecordingLog } from './lone-server.ts';
import { openManualCluster } from './manual-cluster.ts';
import { until } from './running.ts';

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
