import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test, { type ExecutionContext } from 'ava';
import { findLatestRun } from '../../../src/tester/cli/maelstrom/latest-run.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { follow } from '../../cli/follow.ts';
import { repositoryRoot } from '../../tidy/repository.ts';

const NODE = join(repositoryRoot, 'test/check/cases/node.mjs');

function runTest(t: ExecutionContext, flags: string, folder = temporaryFolder(t)) {
  return follow(['maelstrom', 'test', '--bin', NODE, ...flags.split(' ')], folder);
}

test('maelstrom test --nodes n1 runs one node of that name, at a rate below 1', async (t) => {
  const folder = temporaryFolder(t);
  t.is((await runTest(t, '-w echo --nodes n1 --time-limit 100 --rate 0.5 --log-net-send', folder)).status, 0);
  const run = findLatestRun(join(folder, 'out'));
  t.is(run, join(folder, 'out/echo/1'));
  const { requests } = JSON.parse(readFileSync(join(run, 'result.json'), 'utf8')).counts.calls;
  t.true(requests >= 35 && requests <= 65, `${requests} requests`);
  const { stdout } = await runTest(t, '-w unique-ids --nodes n1 --time-limit 1', folder);
  t.regex(stdout, /unique-ids: n1 replied to/);
});

test('maelstrom test takes a list of consistency models', async (t) => {
  const flags =
    '-w txn-rw-register --node-count 1 --time-limit 2 --consistency-models read-committed,serializable';
  const { status, stdout } = await runTest(t, flags);
  t.is(status, 0);
  t.regex(stdout, /✓ {2}txn-rw-register: serializable +passed/);
});

const TRANSACTIONS = '-w txn-rw-register --time-limit 5 --rate 40 --consistency-models read-uncommitted';

for (const nodeCount of [1, 2])
  test(`maelstrom test guesses no initial value with ${nodeCount} nodes`, async (t) => {
    const { status, stdout } = await runTest(
      t,
      `${TRANSACTIONS} --node-count ${nodeCount} -- zero-for-nothing`,
    );
    t.is(status, 1);
    t.regex(stdout, /0 was answered for a key without a value/);
  });

test('maelstrom test finds a transaction that reads its own later write', async (t) => {
  const { status, stdout } = await runTest(t, `${TRANSACTIONS} --node-count 1 -- reads-own-future`);
  t.is(status, 1);
  t.regex(stdout, /future read/);
});

test('maelstrom says what it accepts in place of a wrong value', async (t) => {
  for (const [flags, message] of [
    ['--nodes a,b', /allowed: names from n0 or n1 on/],
    ['--consistency-models causal', /has 'causal'; allowed: read-uncommitted/],
    ['--consistency-models serializable,strong-snapshot-isolation', /check them one by one/],
  ] as const) {
    const { status, stderr } = await runTest(t, flags);
    t.is(status, 64);
    t.regex(stderr, message);
  }
  t.regex((await follow(['maelstrom', 'serve'], temporaryFolder(t))).stderr, /no run to show/);
});
