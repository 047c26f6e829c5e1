import { spawnSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { repositoryRoot } from '../tidy/repository.ts';
import { temporaryFolder } from './application.ts';
import { follow } from './follow.ts';

test('an example is found by its name if there is no such file', async (t) => {
  const folder = temporaryFolder(t);
  const byName = await follow(['a-later-read-goes-back', '--quiet'], folder);
  t.deepEqual(byName, { status: 0, stdout: '', stderr: '' });
  t.true(existsSync(join(folder, 'out/museum/a-later-read-goes-back/1/result.json')));
  writeFileSync(join(folder, 'read.conf'), 'MAX_NNB: none\n');
  const { status, stderr } = await follow(['read.conf'], folder);
  t.is(status, 3);
  t.regex(stderr, /^read\.conf:1:/);
});

test('the folder testcases stands for all examples if it does not exist', async (t) => {
  const { stderr } = await follow(['verify', 'testcases'], temporaryFolder(t));
  t.regex(stderr, /\/testcases: it is a folder/);
});

test('examples finds an example by every name under which it runs', async (t) => {
  const path = 'museum/a-later-read-goes-back.yaml';
  for (const name of ['a-later-read-goes-back.yaml', 'museum/a-later-read-goes-back', `testcases/${path}`]) {
    const folder = temporaryFolder(t);
    t.true((await follow(['examples', name], folder)).stdout.startsWith(`${path}\n`), name);
    await follow(['examples', name, '--copy', '.'], folder);
    t.true(existsSync(join(folder, path)), name);
  }
});

test('examples are listed with their titles', async (t) => {
  const { stdout } = await follow(['examples', 'clock'], temporaryFolder(t));
  t.true(stdout.includes('clock/a-clock-ahead-loses-no-write.yaml\n    A clock'));
  const all = await follow(['examples'], temporaryFolder(t));
  t.true(all.stdout.startsWith('create.conf\n    quorum creates on 10 nodes\n'));
  const { length } = readdirSync(join(repositoryRoot, 'testcases/clock'));
  t.true(all.stdout.includes(`clock/\n    ${length} scenarios\n`));
});

test('a copied example runs with its protocol, and a second copy replaces no file', async (t) => {
  const folder = temporaryFolder(t);
  const name = 'protocols/a-term-has-one-leader.yaml';
  const copied = await follow(['examples', name, '--copy', 'mine'], folder);
  t.true(copied.stdout.includes('mine/protocols/election.ts'));
  t.is((await follow([`mine/${name}`, '--quiet'], folder)).status, 0);
  const again = await follow(['examples', name, '--copy', 'mine'], folder);
  t.is(again.status, 3);
  t.regex(again.stderr, /exists already; choose another folder with --copy/);
});

test('an example that does not exist is refused', async (t) => {
  const { status, stderr } = await follow(['examples', 'nothing'], temporaryFolder(t));
  t.is(status, 3);
  t.regex(stderr, /^nothing: no such example/);
});

test('the command that reproduces a run of an example uses its short name', async (t) => {
  const folder = temporaryFolder(t);
  const again = async () => /\n +reproduce +(.*)/.exec((await follow(['read'], folder)).stdout)?.[1] ?? '';
  t.regex(await again(), /Application read\.conf --seed 1$/);
  mkdirSync(join(folder, 'read.conf'));
  t.regex(await again(), /\/testcases\/read\.conf --seed 1$/);
});

for (const [place, command] of [
  ['-odd', './-odd/Application'],
  ['node_modules/.pnpm/orrery-sim@1/node_modules/orrery-sim', 'npx orrery'],
] as const)
  test(`help names a command that starts the program from ${place}`, (t) => {
    const folder = temporaryFolder(t);
    const home = join(folder, place);
    mkdirSync(join(home, 'dist'), { recursive: true });
    for (const file of ['package.json', 'dist/application.cjs', 'dist/orrery.cjs'])
      copyFileSync(join(repositoryRoot, file), join(home, file));
    const { PATH = '' } = process.env;
    const args = [join(home, 'dist/application.cjs'), '--help'];
    const { stdout } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8', env: { PATH } });
    t.true(stdout.split('\n')[1]?.startsWith(`  ${command} `), stdout);
  });

test('commands that take a single testcase find examples by name too', async (t) => {
  const folder = temporaryFolder(t);
  for (const args of [
    ['explain', 'create'],
    ['replay', 'create.conf', '--until', '1'],
    ['verify', 'create'],
  ]) {
    const { status, stdout, stderr } = await follow(args, folder);
    t.is(status, 0, stderr);
    t.regex(stdout, /^create {2}/);
  }
});

test('a tutorial is copied with its bug, and without the scenario that init writes', async (t) => {
  const folder = temporaryFolder(t);
  await follow(['examples', 'guide/your-cluster', '--copy', '.'], folder);
  t.deepEqual(readdirSync(folder).sort(), ['compose.yaml', 'store.mjs']);
  await follow(['examples', 'guide/protocols', '--copy', '.'], folder);
  t.is((await follow(['keeper.yaml', '--quiet'], folder)).status, 1);
  t.regex(
    (await follow(['examples', 'guide/protocols', '--copy', '.'], folder)).stderr,
    /keeper.js exists already/,
  );
});
