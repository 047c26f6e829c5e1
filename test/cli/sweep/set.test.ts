import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { temporaryFolder } from '../application.ts';
import { follow } from '../follow.ts';

test('a table is the same with other workers and after --resume, and its failures reproduce', async (t) => {
  const folder = temporaryFolder(t);
  const run = (line: string) => follow(line.split(' '), folder);
  const sweep = 'sweep singlefailure.conf --set removeAfterTicks=20,900 --set nodes=4';
  const { status, stdout } = await run(`${sweep} --seeds 2 --workers 1`);
  t.is(status, 1);
  t.regex(stdout, /20 +4 +2\/2 +20 \(20\).*\n +900 +4 +0\/2 +never \(never in 2\)/);
  t.regex(stdout, /About the same in all rows: false removals = 0;/);
  t.regex(readFileSync(join(folder, 'out/sweep/singlefailure/facts.svg'), 'utf8'), />never</);
  const resumed = await run(`${sweep} --seeds 4 --workers 1 --resume --csv`);
  t.regex(
    resumed.stdout,
    /^file,removeAfterTicks,nodes,runs,passed,.*\r\n.*,20,4,4,4,.*\r\n.*,900,4,4,0,.*never/,
  );
  t.is((await run(`${sweep} --seeds 4 --workers 2 --csv`)).stdout, resumed.stdout);

  const [, flags] = /reproduce .*\.conf (.*)/.exec(stdout) ?? [];
  t.regex((await run(`singlefailure.conf ${flags}`)).stdout, /4 nodes.*NOT noticed/s);
  t.like(JSON.parse(readFileSync(join(folder, 'out/singlefailure/1/result.json'), 'utf8')), {
    facts: { unnoticedCrashes: 1, liveNodes: 3 },
  });
  const explained = await run('explain out/singlefailure/1');
  t.like(explained, { status: 1, stderr: '' });
  t.true(explained.stdout.includes(`${flags}\n`));
  t.is((await run(`verify singlefailure.conf ${flags}`)).status, 0);
});

test('a table says where the detector changes, and where quorums need not overlap', async (t) => {
  const line = 'sweep singlefailure.conf --seeds 1 --workers 1 --set nodes=25,26 --set quorum=1';
  const { stdout } = await follow(line.split(' '), temporaryFolder(t));
  t.regex(stdout.replaceAll(/\s+/g, ' '), /need not overlap.*rows with nodes=26 also have .*detector=waves/);
});

test('the flags that a note names undo what a loss has changed besides', async (t) => {
  const run = async (line: string) =>
    (await follow(line.split(' '), temporaryFolder(t))).stdout.replaceAll(/\s+/g, ' ');
  const sweep = 'sweep create.conf --seeds 1 --workers 1 --set loss=0.1 --set latency=1,2..3';
  const [, flags = ''] =
    /all rows also have .*resendIntervalTicks=3.* add((?: --set \S+)+)/.exec(await run(sweep)) ?? [];
  t.regex(flags, /resendIntervalTicks=0/);
  const undone = await run(sweep + flags);
  t.regex(undone, / 2\.\.3 .* 1\/1 .*5 \(5\) 6 \(6\)/);
  t.notRegex(undone, /also have/);
});

test('the legend of a plot names a testcase by a relative path', async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'a.conf'), 'MAX_NNB: 3\nCRUD_TEST: CREATE');
  await follow(
    ['sweep', join(folder, 'a.conf'), '--seeds', '1', '--workers', '1', '--set', 'nodes=3,4'],
    folder,
  );
  t.regex(readFileSync(join(folder, 'out/sweep/a/facts.svg'), 'utf8'), />a\.conf</);
});

test('too many values are refused before any run', async (t) => {
  const run = (line: string) => follow(line.split(' '), temporaryFolder(t));
  const values = Array.from({ length: 15 }, (_, index) => index + 1).join();
  t.regex(
    (await run(`sweep read.conf --set nodes=${values} --set gossipFanout=${values}`)).stderr,
    /225 combinations/,
  );
  t.regex((await run('read.conf --set nodes=3,4')).stderr, /several values/);
});

test('the files of a sweep have the design and each seed, and the plot breaks where the detector changes', async (t) => {
  const folder = temporaryFolder(t);
  await follow('sweep singlefailure.conf --set nodes=5,10,26 --seeds 2 --workers 1'.split(' '), folder);
  const read = (name) => readFileSync(join(folder, 'out/sweep/singlefailure', name), 'utf8');
  t.regex(read('facts.csv'), /design\.detector.*\r\n(.*,heartbeat,.*\r\n){2}.*,waves,/);
  t.regex(
    read('seeds.csv'),
    /^file,nodes,seed,verdict,.*\r\n(.*,(5|10|26),[12],passed,.*,classic,.*\r\n){6}$/,
  );
  t.like(JSON.parse(read('summary.json')).testcases[2], {
    design: { detector: 'waves' },
    seedFacts: undefined,
  });
  t.regex(read('facts.svg'), /class="line" d="M[\d ]+L[\d ]+M[\d ]+"/);
  t.regex(read('facts.svg'), /breaks at nodes=26, where the detector becomes waves/);
});

test('a run points from --seeds to sweep, and from --nodes to --set', async (t) => {
  const run = (flag) => follow(['read.conf', flag, '3'], temporaryFolder(t));
  t.regex((await run('--seeds')).stderr, /sweep FILE --seeds N/);
  t.regex((await run('--nodes')).stderr, /--set nodes=VALUE/);
});
