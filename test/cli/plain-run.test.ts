import test from 'ava';
import { matchPlainRun } from '../../src/cli/plain-run.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { temporaryFolder } from './application.ts';
import { follow } from './follow.ts';

test('only paths with at most one valid seed are run without yargs', (t) => {
  t.deepEqual(matchPlainRun(['a.conf', 'b/', '--seed', '5']), { paths: ['a.conf', 'b/'], seed: 5 });
  const flags = [
    '--seed',
    '--seed -1',
    '--seed 1e3',
    '--seed 9007199254740992',
    '--seed 1 --seed 2',
    '--quiet',
  ];
  for (const line of ['--seed 5', 'sweep a.conf', ...flags.map((flag) => `a.conf ${flag}`)])
    t.is(matchPlainRun(line.split(' ')), undefined, line);
});

test('the classic entry prints what the command run prints', async (t) => {
  const folder = temporaryFolder(t);
  const args = [
    ...['read', 'create'].map((name) => `${repositoryRoot}/testcases/${name}.conf`),
    '--seed',
    '05',
  ];
  const { status, stdout, stderr } = await follow(args, folder);
  t.regex(stdout, /seed 5.*40\/40/s);
  t.like(await follow(['run', ...args], folder), { status, stdout, stderr });
});
