import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { temporaryFolder } from '../../cli/application.ts';
import { follow } from '../../cli/follow.ts';

/** Nodes decide as node 1 says; a node that receives nothing until a timeout decides alone, which is a mistake. */
const VOTER = `
export default (node) => {
  if (node.id === 1) node.setTimer('decide', 10);
  else node.setTimer('silence', 30);
  return {
    elapsed(timer) {
      node.decide('the color', timer === 'decide' ? 'red' : 'blue');
      if (timer === 'decide') for (const to of [2, 3]) node.send(to, 'red');
    },
    received(from, color) {
      node.cancelTimer('silence');
      node.decide('the color', color);
    },
  };
};
`;
const SCENARIO = `
title: All nodes decide alike
protocol: voter.js
cluster: { nodes: 3 }
network: { latency: 2 }
end: 60
expect: { agreement: holds }
`;

function files(folder: string, voter = VOTER): string {
  writeFileSync(join(folder, 'voter.js'), voter);
  writeFileSync(join(folder, 'vote.yaml'), SCENARIO);
  return folder;
}

test('the first schedule that fails is reported like a run, and can be repeated', async (t) => {
  const folder = files(temporaryFolder(t));
  t.is((await follow(['vote.yaml'], folder)).status, 0);
  const { status, stdout, stderr } = await follow(['explore', 'vote.yaml', '--deviations', '3'], folder);
  t.is(status, 1, stderr);
  t.regex(
    stdout,
    /0 deviations +1 schedule\n +1 deviation +1 schedule\n\n +schedule 2 fails\n {2}testcase {2}out\/explore\/vote-1\.yaml\n/,
  );
  t.regex(stdout, /packet 1 from node 1 to node 2 in tick 10 lost\n(.*\n)*.*agreement +failed/);
  const [, file = ''] = /reproduce +\S+ (\S+) --seed 1/.exec(stdout) ?? [];
  t.regex(readFileSync(join(folder, file), 'utf8'), /protocol: \.\.\/\.\.\/voter\.js/);
  t.is((await follow([file], folder)).status, 1);
});

test('if no schedule fails, the number of schedules is printed', async (t) => {
  const folder = files(temporaryFolder(t), VOTER.replace("'blue'", "'red'"));
  const { status, stdout, stderr } = await follow(['explore', 'vote.yaml', '--deviations', '3'], folder);
  t.is(status, 0, stderr);
  t.regex(stdout, /\n {2}all \d+ schedules pass\n$/);
});

test('more schedules than allowed are refused with their number', async (t) => {
  const folder = files(temporaryFolder(t), VOTER.replace("'blue'", "'red'"));
  const { status, stderr } = await follow(['explore', 'vote.yaml', '--runs', '3'], folder);
  t.is(status, 3);
  t.regex(
    stderr,
    /vote\.yaml: has about \d+ schedules with up to 2 deviations, and 3 runs are allowed; raise --runs/,
  );
});

for (const [args, message] of [
  [['explore'], /missing argument: a scenario file/],
  [['explore', 'vote.yaml', '--deviations', '11'], /--deviations is '11'; allowed: an integer from 0 to 10/],
  [['explore', 'vote.yaml', '--late', 'x'], /--late is 'x'/],
] as const)
  test(`explore refuses ${args.slice(1).join(' ') || 'to run nothing'}`, async (t) => {
    const { status, stderr } = await follow(args, files(temporaryFolder(t)));
    t.is(status, 64);
    t.regex(stderr, message);
  });
