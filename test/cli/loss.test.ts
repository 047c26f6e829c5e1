import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { temporaryFolder } from './application.ts';
import { follow } from './follow.ts';

test('a run with --loss writes its logs, and is reproduced by its command and from its folder', async (t) => {
  const folder = temporaryFolder(t);
  const run = (line: string) => follow(line.split(' '), folder);
  const { status, stdout } = await run('read.conf --loss 0.1');
  t.is(status, 0);
  t.regex(stdout, /tick 50 +lose 10%.*tick 300 .* 104 of 106 operations succeeded.* --seed 1 --loss 0\.1\n/s);
  t.regex(stdout, /note: this run also has .*resendIntervalTicks=3; to undo that, add --set /);
  t.notRegex(stdout, /lost keys|LOST/);
  t.regex(readFileSync(join(folder, 'dbg.log'), 'utf8'), /coordinator: read fail/);
  // The second folder holds only the report that the first command writes.
  for (const line of ['explain out/read/1 --report page', 'explain page']) {
    const explained = await run(line);
    t.like(explained, { status: 0, stderr: '' });
    t.regex(explained.stdout, /loses 10%.* --loss 0\.1\n/s);
  }
  t.regex((await run('replay read.conf --loss 0.1 --until 1')).stdout, /loses 10%/);
  t.is((await run('verify read.conf --loss 0.1')).status, 0);
});

test('a sweep passes --loss to its workers, and cannot be resumed without it', async (t) => {
  const folder = temporaryFolder(t);
  const sweep = ['sweep', 'create.conf', '--seeds', '1', '--workers', '1'];
  const { status, stdout } = await follow([...sweep, '--loss', '1'], folder);
  t.is(status, 2);
  t.regex(stdout, /--seed 1 --loss 1/);
  t.regex((await follow([...sweep, '--resume'], folder)).stderr, /belongs to other testcases/);
});

test('--loss takes a probability and a classic testcase, and the note on DROP_MSG names it', async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'a.yaml'), 'title: a');
  writeFileSync(join(folder, 'a.conf'), 'MAX_NNB: 3\nCRUD_TEST: CREATE\nDROP_MSG: 1');
  t.regex(
    (await follow(['a.conf', '--loss', '10'], folder)).stderr,
    /--loss is '10'; allowed: a probability/,
  );
  t.regex((await follow(['a.yaml', '--loss', '0.1'], folder)).stderr, /--loss is for classic testcases/);
  t.regex((await follow(['a.conf'], folder)).stderr, /DROP_MSG cannot be 1.*--loss 0\.1/);
});

test('a sweep names a seed that loses keys, its run says so, and explain tells how one was lost', async (t) => {
  const folder = temporaryFolder(t);
  const run = async (line: string) => {
    const { status, stdout } = await follow(line.split(' '), folder);
    t.is(status, 0, line);
    return stdout;
  };
  t.regex(
    await run('sweep read.conf --loss 0.3 --seeds 15..16 --workers 1 --allow-lost-keys'),
    /LOST in 1 of 2 seeds\n +reproduce .* --seed 16 --loss 0\.3 --allow-lost-keys\n.*all runs also have .*passed: 2 runs; keys are LOST in 1 /s,
  );
  t.regex(
    await run('read.conf --loss 0.3 --seed 16 --allow-lost-keys'),
    /passed: .*; 12 of 100 keys are LOST, which this testcase allows\n.*lost keys .* explain /s,
  );
  t.regex(
    await run('explain out/read/16'),
    /happened to 7uYMS.*n2 crashes\n.*leaves 'value78' on n5 and n8.*first to remove n2.*from n5 to n3 does not arrive.*leaves no copy on a running node/s,
  );
});

test('a scenario that expects a lost key is not said to ignore it', async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(
    join(folder, 'a.yaml'),
    '{ title: a, profile: classic, cluster: { nodes: 4 }, end: 99, expect: { acknowledged-writes: broken }, faults: [{ at: 20, operation: { create: k, value: v } }, { at: 40, crash: { replicas-of: k, ranks: [0, 1, 2] } }] }',
  );
  t.regex((await follow(['a.yaml'], folder)).stdout, /passed: .*; 1 of 1 key is LOST\n/);
});
