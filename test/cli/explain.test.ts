import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { filesIn, runApplication, temporaryFolder, testcases } from './application.ts';
import { follow } from './follow.ts';

const STALE = join(testcases, 'museum/a-later-read-goes-back.yaml');
const READ = join(testcases, 'read.conf');

test('explain prints what led to a failure and writes a page, the same each time', async (t) => {
  const folder = temporaryFolder(t);
  const args = ['explain', STALE, '--futures', '1', '--report'];
  const one = runApplication([...args, 'a'], folder);
  const two = await follow([...args, 'b'], folder);
  t.is(one.status, 0);
  t.regex(one.stdout, / 1\. tick \d+ {2}the scenario calls/);
  t.regex(one.stdout, /still answers/);
  t.regex(one.stdout, /tick +\d+ {2}[█·▏▎▍▌▋▊▉]+ +\d+%/);
  t.regex(one.stdout, /reproduce .* --futures 1\n/);
  t.is(one.stdout.replace('a/report.html', ''), two.stdout.replace('b/report.html', ''));
  const [first, second] = ['a', 'b'].map((name) => readFileSync(join(folder, name, 'report.html'), 'utf8'));
  t.is(first, second);
  t.true((first ?? '').includes('What happened'));
});

test('explain takes the folder of a run, and has nothing to explain if no claim is broken', async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'pair.conf'), 'MAX_NNB: 2\n');
  t.is((await follow(['pair.conf', '--seed', '3', '--report'], folder)).status, 0);
  t.true(existsSync(join(folder, 'out/pair/3/report.html')));
  const { status, stdout } = await follow(['explain', 'out/pair/3'], folder);
  t.is(status, 0);
  t.regex(stdout, /nothing to explain/);
  t.regex(stdout, /explain .*pair\.conf --seed 3/);
});

test('other commands take the folder that explain writes', async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, "it's.conf"), 'MAX_NNB: 2\n');
  for (const [args, left] of [
    [["it's.conf", '--seed', '3'], "out/it's/3"],
    [["it's.conf", '--seed', '3', '--report', 'elsewhere'], 'elsewhere'],
    [[READ, '--seed', '7'], 'out/read/7'],
  ] as const) {
    await follow(['explain', ...args], folder);
    for (const command of [
      ['replay', left, '--until', '1'],
      ['explain', left],
    ]) {
      const { status, stdout, stderr } = await follow(command, folder);
      t.deepEqual([status, stderr], [0, ''], command.join(' '));
      t.regex(stdout, new RegExp(`^.*, seed ${args[2]}\n`));
    }
  }
});

test('explain lists missed points, unless --checker is given', async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'lossy.conf'), 'MAX_NNB: 10\nDROP_MSG: 1\nMSG_DROP_PROB: 0.8\n');
  t.is((await follow(['lossy.conf', '--seed', '3', '--report', '--quiet'], folder)).status, 1);
  const page = readFileSync(join(folder, 'out/lossy/3/report.html'), 'utf8');
  t.regex(page, /class="badge broken">failed: \d+\/\d+ points</);
  t.regex(page, /<td>\d+ points<\/td><td class="bad">0 points<\/td>/);
  const { status, stdout } = await follow(['explain', 'lossy.conf', '--seed', '3'], folder);
  t.is(status, 1);
  t.regex(stdout, /\n {2}✗ {2}0\/\d+ {2}\S/);
  t.notRegex(stdout, /nothing to explain|✓/);
  const one = await follow(['explain', 'lossy.conf', '--seed', '3', '--checker', 'one-outcome'], folder);
  t.regex(one.stdout, /nothing to explain: one-outcome has not failed\n/);
});

test('explain writes its page to the folder of the run, and warns if the testcase has changed since', async (t) => {
  const folder = temporaryFolder(t);
  const calm = 'title: Nothing happens\nend: 50\nexpect: { convergence: holds }\n';
  writeFileSync(join(folder, 'calm.yaml'), calm);
  await follow(['calm.yaml', '--out', 'kept', '--quiet'], folder);
  const alike = await follow(['explain', 'kept/calm/1'], folder);
  t.is(alike.stderr, '');
  t.regex(alike.stdout, /report +kept\/calm\/1\/report\.html/);
  t.is((await follow(['replay', 'kept/calm/1', '--until', '9'], folder)).stderr, '');
  writeFileSync(join(folder, 'calm.yaml'), calm.replace('50', '60'));
  for (const command of ['explain', 'replay', 'shrink']) {
    const { stderr } = await follow([command, 'kept/calm/1'], folder);
    t.regex(stderr, /^this run differs from the saved one, .*calm\.yaml or Orrery has changed\n/, command);
  }
  t.is((await follow(['replay', 'kept/calm/1', '--seed', '2'], folder)).stderr, '', 'as it was asked for');
});

test('the folder of a run finds its testcase from any working directory', async (t) => {
  const folder = temporaryFolder(t);
  mkdirSync(join(folder, 'mine/own'), { recursive: true });
  writeFileSync(
    join(folder, 'mine/own/calm.yaml'),
    'title: Nothing happens\nend: 50\nexpect: { convergence: holds }\n',
  );
  await follow(['own/calm.yaml', '--seed', '7', '--out', '../kept'], join(folder, 'mine'));
  for (const [command, cwd, run] of [
    ['explain', folder, 'kept/calm/7'],
    ['replay', join(folder, 'mine'), '../kept/calm/7'],
  ] as const) {
    const { stdout, stderr } = await follow([command, run], cwd);
    t.regex(stdout, /^calm {2}Nothing happens, seed 7\n/, stderr);
  }
  rmSync(join(folder, 'mine'), { recursive: true });
  const { status, stderr } = await follow(['replay', 'kept/calm/7'], folder);
  t.is(status, 3);
  t.regex(stderr, /its testcase, .*mine\/own\/calm\.yaml, no longer exists; pass its new path with --seed 7/);
});

test('replay prints the events of a key in order, and the state of a node', async (t) => {
  const folder = temporaryFolder(t);
  const args = ['replay', READ, '--from', '150', '--until', '152', '--key', '0FsU9'];
  const { stdout, status } = await follow(args, folder);
  t.is(status, 0);
  t.regex(stdout, /150 {2}the scenario calls n4: read 0FsU9 \(operation 100\)\n/);
  t.regex(stdout, /n4 replies to operation 100: ok, 'value79'\n/);
  t.notRegex(stdout, /gossip/);
  const ofNode = (await follow([...args, '--node', 'n4'], folder)).stdout;
  t.regex(ofNode, /n4 at the end of tick 152: up, its clock shows 152\n {2}members {2}n1, n2/);
  t.regex(ofNode, / {2}timers {3}gossip at 153/);
});

test('replay shows kinds of events, notes and messages by name', async (t) => {
  const { stdout } = await follow(
    ['replay', READ, '--kind', 'host-crashed,member-removed', '--until', '200'],
    temporaryFolder(t),
  );
  const lines = stdout.trimEnd().split('\n').slice(1);
  t.is(lines.length, 10);
  t.true(lines.every((line) => /crashes|is removed/.test(line)));
});

for (const [args, complaint] of [
  [['explain'], /missing argument: the folder of a run/],
  [['explain', 'nowhere'], /no such file or folder/],
  [['explain', '.'], /no result\.json in this folder; allowed: a testcase file, or the folder of a run/],
  [['explain', READ, '--checker', 'luck'], /--checker is 'luck'; allowed here: one-outcome/],
  [['replay', READ, '--node', 'n11'], /--node is n11; allowed: n1 to n10/],
  [
    ['replay', READ, '--kind', 'gosip'],
    /--kind is 'gosip' .did you mean gossip..; allowed: sent, .*host-created, /,
  ],
  [['replay', READ, '--from', '5', '--until', '3'], /--until is 3; it must be at least --from \(5\)/],
  [['replay', READ, '--node', 'x'], /--node is 'x'/],
] as const) {
  test(`a wrong argument of explain or replay is refused: ${complaint.source}`, async (t) => {
    const { status, stdout, stderr } = await follow(args, temporaryFolder(t));
    t.true(status === 3 || status === 64);
    t.is(stdout, '');
    t.regex(stderr, complaint);
  });
}

test('the folder of a real run is opened as a simulation of its faults, and keeps its files', async (t) => {
  const folder = temporaryFolder(t);
  const real = join(folder, 'real');
  mkdirSync(real);
  const result = { testcase: 'a', file: '../a.yaml', seed: 1, digest: '0', version: '0.1.0' };
  writeFileSync(join(folder, 'a.yaml'), 'title: planned\ncluster: { nodes: 2 }\nend: 20\n');
  writeFileSync(join(real, 'played.yaml'), 'title: injected\ncluster: { nodes: 2 }\nend: 20\n');
  writeFileSync(join(real, 'result.json'), JSON.stringify(result));
  writeFileSync(join(real, 'report.html'), 'the real report');
  const before = filesIn(real);
  for (const command of ['explain', 'replay']) {
    const { stdout, stderr } = await follow([command, 'real'], folder);
    t.regex(stdout, /injected/);
    t.regex(stderr, /^real is a run on real processes.* real\/report\.html\n.* real\/played\.yaml.*\n$/);
  }
  t.like(filesIn(real), before);
  t.true(existsSync(join(real, 'simulated/1/report.html')));
});
