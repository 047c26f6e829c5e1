import { existsSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { LESSONS } from '../../src/web/lessons/lessons.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { playTestcase } from './play-testcase.ts';

test('there are ten lessons, each with an existing testcase', (t) => {
  t.is(LESSONS.length, 10);
  t.deepEqual(
    LESSONS.filter(({ testcase }) => !existsSync(join(repositoryRoot, 'testcases', testcase))),
    [],
  );
});

for (const { title, testcase, steps } of LESSONS) {
  test(`the lesson “${title}” goes forward within its run, and names what is there`, (t) => {
    const { playback, scenario } = playTestcase(testcase);
    t.is(playback.outcome.verdict, 'holds');
    for (const [nth, { tick, node, key }] of steps.entries()) {
      t.true(tick < scenario.endTick, `tick ${tick} of ${scenario.endTick}`);
      if (nth > 0) t.true(tick >= (steps[nth - 1]?.tick ?? 0));
      if (node !== undefined) t.true(node <= scenario.hosts.length);
      if (key !== undefined) t.true(playback.keys.includes(key), key);
    }
  });
}
