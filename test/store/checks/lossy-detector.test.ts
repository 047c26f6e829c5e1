import { join } from 'node:path';
import test from 'ava';
import { judgeRun } from '../../../src/runner/run/judge-run.ts';
import { loadTestcase } from '../../runner/open/loader.ts';
import { repositoryRoot } from '../../tidy/repository.ts';

const FILE = join(repositoryRoot, 'testcases/membership/one-lost-packet-in-ten-removes-nobody.yaml');
const HASTY = { suspectAfterTicks: '40', removeAfterTicks: '60' };

const judge = (set: Record<string, string>) =>
  judgeRun(loadTestcase(FILE, { set }).build(4)).rows.find(({ checker }) => checker === 'detector-accuracy');

test('a small loss does not excuse a hasty detector', (t) => {
  t.is(judge(HASTY)?.verdict, 'broken');
  t.is(judge({ ...HASTY, loss: '0.0001%' })?.verdict, 'broken');
});

test('a heavy loss excuses removals', (t) => {
  t.regex(judge({ loss: '0.8' })?.seen ?? '', /^([1-9]\d+) removals, \1 excused/);
});
