/** Strategies, judge and diagnosis on recorded observations. No process is started. */
import test from 'ava';
import { must } from '../../../src/base/lib/assert.ts';
import { APPS } from '../../runner/race/apps.ts';
import { searchRecording } from '../../runner/race/recordings.ts';

const getApp = (name: string) =>
  must(
    APPS.find(({ file }) => file === name),
    name,
  );

for (const app of APPS)
  test(`the recording of ${app.file} shows its bugs, and that of its fix passes`, async (t) => {
    const buggy = await searchRecording(app, false);
    t.deepEqual(buggy.keys, app.keys, buggy.text);
    const fixed = await searchRecording(app, true);
    t.is(fixed.verdict, 'passed', fixed.text);
  });

test('each kind of wrong outcome says what is wrong', async (t) => {
  const { findings } = await searchRecording(getApp('outcomes.cjs'), false);
  t.deepEqual(
    findings.flatMap(({ isMild, effect }) => (isMild ? [] : [effect])),
    [
      'no serial order gives the same plans.paid_until',
      'no serial order gives the same tickets.seat_id',
      'both succeed, although every serial order refuses one',
      'no serial order gives the same calls of POST provider/charges',
      'more and more transactions are left open',
      'no serial order gives the same rows of members',
      'the response to A has XIRST, which belongs to the other request',
    ],
  );
});

test('a key without the operation still accepts its finding', async (t) => {
  const { verdict, coverage } = await searchRecording(getApp('habits.cjs'), false, {
    accepted: new Set(['race POST /graphql stock']),
  });
  t.is(verdict, 'passed');
  t.deepEqual(coverage?.ignored, [{ name: 'audit', reason: 'log' }]);
});

test('the schedule of each finding shows it again, without a search', async (t) => {
  const app = getApp('posts.cjs');
  const findings = (await searchRecording(app, false)).findings.filter(({ isMild }) => !isMild);
  t.is(findings.length, 3);
  for (const { key, schedule } of findings)
    t.like(await searchRecording(app, false, { only: { schedule: must(schedule, key) } }), {
      keys: [key],
      coverage: { schedules: { run: 1 } },
    });
});
