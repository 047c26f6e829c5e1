import { readFileSync } from 'node:fs';
import test from 'ava';
import { FailureLogs } from '../../src/course/solution/own-framework.ts';
import { temporaryFolder } from '../cli/application.ts';

test('a repeat of a seed does not change the kept log', (t) => {
  Object.assign(process.env, { ORRERY_CACHE: temporaryFolder(t) });
  using logs = new FailureLogs();
  logs.add(1, 'first');
  const path = logs.keep(1);
  logs.add(1, 'repeat');
  t.is(readFileSync(path, 'utf8'), 'first');
});
