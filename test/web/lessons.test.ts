import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { findFailures } from '../../src/runner/report/recording/find-failures.ts';
import { playScenario } from '../../src/runner/report/recording/played-run.ts';
import { buildRequested } from '../../src/runner/report/session/build-requested.ts';
import { LESSONS } from '../../src/web/lessons/lessons.ts';
import { repositoryRoot } from '../tidy/repository.ts';

test('there are ten lessons, each with an existing testcase', (t) => {
  t.is(LESSONS.length, 10);
  t.deepEqual(
    LESSONS.filter(({ testcase }) => !existsSync(join(repositoryRoot, 'testcases', testcase))),
    [],
  );
});

/** The headline shows these above the lesson. If a count changes, the lesson's text must explain the new ones. */
const EXPLAINED_FAILURES = {
  Quorum: 1,
  Partition: 24,
  'Hinted handoff': 3,
  'A resurrected delete': 1,
  'R + W > N is not enough': 3,
  'Membership change': 3,
  Linearizable: 10,
};

for (const { title, testcase, steps } of LESSONS) {
  test(`the lesson “${title}” goes forward within its run, and names what is there`, (t) => {
    const run = playScenario(
      buildRequested({
        file: testcase,
        text: readFileSync(join(repositoryRoot, 'testcases', testcase), 'utf8'),
        seed: undefined,
        changes: [],
      }),
    );
    const { playback, scenario } = run;
    t.is(findFailures(run).length, EXPLAINED_FAILURES[title] ?? 0);
    t.is(playback.outcome.verdict, 'holds');
    for (const [nth, { tick, node, key }] of steps.entries()) {
      t.true(tick < scenario.endTick, `tick ${tick} of ${scenario.endTick}`);
      if (nth > 0) t.true(tick >= (steps[nth - 1]?.tick ?? 0));
      if (node !== undefined) t.true(node <= scenario.hosts.length);
      if (key !== undefined) t.true(playback.keys.includes(key), key);
    }
  });
}
