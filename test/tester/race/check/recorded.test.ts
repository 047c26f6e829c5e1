/** Strategies, judge and diagnosis on recorded observations. No process is started. */

import test from 'ava';
import { must } from '../../../../src/base/lib/assert.ts';
import { ADVICE } from '../../../../src/tester/race/advice.ts';
import { APPS } from '../apps.ts';
import { searchRecording } from '../recordings.ts';

const getApp = (name: string) =>
  must(
    APPS.find(({ file }) => file === name),
    name,
  );

for (const app of APPS)
  test(`the recording of ${app.file} shows its bugs, and that of its fix passes`, async (t) => {
    const buggy = await searchRecording(app, false);
    t.deepEqual(buggy.keys, app.keys.toSorted(), buggy.text);
    const fixed = await searchRecording(app, true);
    t.is(fixed.verdict, 'passed', fixed.text);
  });

test('each kind of wrong outcome says what is wrong', async (t) => {
  const { findings } = await searchRecording(getApp('outcomes.cjs'), false);
  t.deepEqual(
    findings.flatMap(({ isMild, effect }) => (isMild ? [] : [effect])).sort(),
    [
      'no serial order gives the same plans.paid_until',
      'no serial order gives the same tickets.seat_id',
      'both succeed, although every serial order refuses one',
      'no serial order gives the same calls of POST provider/charges',
      'more and more transactions are left open',
      'no serial order gives the same rows of members',
      'the response to A has XIRST, which belongs to the other request',
    ].sort(),
  );
});

test('a key without the operation still accepts its finding', async (t) => {
  const { verdict, coverage } = await searchRecording(getApp('habits.cjs'), false, {
    accepted: new Set(['race POST /graphql stock']),
  });
  t.is(verdict, 'passed');
  t.deepEqual(coverage?.ignored, [{ name: 'audit', reason: 'log' }]);
});

for (const app of APPS.filter(({ recordsSchedules }) => recordsSchedules))
  test(`the schedule of each finding of ${app.file} shows it again, without a search`, async (t) => {
    const findings = (await searchRecording(app, false)).findings.filter(({ isMild }) => !isMild);
    t.is(findings.length, app.keys.length);
    for (const { key, schedule } of findings)
      t.like(await searchRecording(app, false, { only: { schedule: must(schedule, key) } }), {
        keys: [key],
        coverage: { schedules: { run: 1 } },
      });
  });

test('a quick search finds the classic bugs, and passes their fixes', async (t) => {
  for (const app of APPS.slice(0, APPS.indexOf(getApp('outcomes.cjs')))) {
    t.deepEqual(
      (await searchRecording(app, false, { depth: 'quick' })).keys,
      app.keys.filter((key) => !key.startsWith('crash job:')).sort(),
      app.file,
    );
    t.is((await searchRecording(app, true, { depth: 'quick' })).verdict, 'passed', app.file);
  }
});

test('a quick search also pauses after the last read before a transaction', async (t) => {
  const { keys } = await searchRecording(getApp('lookups.cjs'), false, { depth: 'quick' });
  t.true(keys.includes('race POST /take sheds'));
});

test('the first changed read that does harm is blamed, under the key of the lookup after it', async (t) => {
  const { findings } = await searchRecording(getApp('lookups.cjs'), false);
  const finding = findings.find(({ key }) => key === 'race POST /return racks');
  t.is(finding?.statements.find(({ part }) => part === 'read')?.text, 'SELECT state FROM loans WHERE id = 1');
  t.is(finding?.advice, ADVICE['stale-check'].postgres);
});

test('a refusal with the status 200 is marked', async (t) => {
  const { text } = await searchRecording(getApp('lookups.cjs'), false);
  t.regex(text, /at once +200, 200 +\d.*\n +either order +200, 200 \(refused\)/);
});

test('the result does not depend on the workers', async (t) => {
  for (const app of ['posts.cjs', 'partners.cjs', 'seats.cjs'].map(getApp))
    t.deepEqual(await searchRecording(app, false, { workers: 3 }), await searchRecording(app, false));
});

/** The fix of each of these does what its advice says. */
const ADVISED = {
  'advice-postgres.cjs': {
    'race POST /code codes': ADVICE['deleted-twice'].postgres,
    'race POST /names names': ADVICE['both-insert'].postgres,
    'race POST /albums albums': ADVICE['insert-refused'].postgres,
    'race POST /views views': ADVICE.counter.postgres,
    'race POST /take shelves': ADVICE['stale-check'].postgres,
    'race PUT /bio people': ADVICE['saved-whole'].postgres,
    'race PUT /draft drafts': ADVICE['saved-after-delete'].postgres,
    'race POST /stays stays': ADVICE['several-rows'].postgres,
    'race POST /left piles': ADVICE['lock-order'].postgres,
    'race POST /pay bills': ADVICE['call-before-write'].postgres,
  },
  'advice-mysql.cjs': { 'race POST /albums albums': ADVICE['insert-refused'].mysql },
  'advice-mongodb.cjs': {
    'race POST /code codes': ADVICE['deleted-twice'].mongodb,
    'race POST /names names': ADVICE['both-insert'].mongodb,
    'race POST /albums albums': ADVICE['insert-refused'].mongodb,
    'race POST /views views': ADVICE.counter.mongodb,
    'race POST /take shelves': ADVICE['stale-check'].mongodb,
  },
  'advice-redis.cjs': {
    'race POST /code code': ADVICE['deleted-twice'].redis,
    'race POST /owner owner': ADVICE['both-insert'].redis,
    'race POST /prize prize': ADVICE['both-insert'].redis,
    'race POST /views views': ADVICE.counter.redis,
    'race POST /marks marks': ADVICE['stale-check'].redis,
    'crash POST /move left': ADVICE['two-writes'].redis,
  },
  'files.cjs': {
    'race POST /notes notes.json': ADVICE['stale-check'].files,
    'crash PUT /settings settings.json': ADVICE['rewritten-in-place'].files,
  },
  'locks.py': {
    'race POST /names names': ADVICE['stale-check'].sqlite,
    'crash POST /teams teams': ADVICE['two-writes'].sqlite,
  },
  'profile.cjs': { 'race PUT /bio users': ADVICE['saved-whole'].mongodb },
  'prices.cjs': { 'race GET /price products': ADVICE['stale-cache'].postgres },
  'jobs.cjs': {
    'race POST /orders orders': ADVICE['message-before-commit'].postgres,
    'crash POST /orders orders': ADVICE['two-systems'].postgres,
  },
  'partners.cjs': { 'race PUT /role role': ADVICE['evicted-before-commit'].postgres },
  'members.py': { 'crash POST /join members': ADVICE['two-writes'].postgres },
  'outcomes.cjs': { 'leak POST /claim prizes': ADVICE['open-transaction'].postgres },
  'billing.cjs': { 'race job:app plans': ADVICE['job-on-two-hosts'].postgres },
  'workers.cjs': {
    'race job:app parcels': ADVICE['stale-check'].postgres,
    'crash job:app exports': ADVICE['job-unfinished'].postgres,
    'crash job:app wallets': ADVICE['job-repeated'].postgres,
  },
  'pools.cjs': {
    'race POST /tickets': ADVICE['nested-connection'].postgres,
    'crash POST /tickets shows': ADVICE['beside-transaction'].postgres,
  },
  'crowds.cjs': {
    'race POST /notes notes': ADVICE['nested-connection'].postgres,
    'retry POST /credits credits': ADVICE.repeated.postgres,
    'order POST /state states': undefined,
  },
};

test('each cause gets its advice, in at most eight statements, and each piece of advice is applied', async (t) => {
  for (const [file, expected] of Object.entries(ADVISED)) {
    const { findings } = await searchRecording(getApp(file), false);
    t.like(Object.fromEntries(findings.map(({ key, advice }) => [key, advice])), expected, file);
    for (const { statements, key } of findings)
      t.true(statements.filter(({ by }) => by !== '').length <= 8, key);
  }
  const listTexts = (table: object) =>
    [...new Set(Object.values(table).flatMap(Object.values))].filter(Boolean).sort();
  t.deepEqual(listTexts(ADVISED), listTexts(ADVICE));
});

test('a pool that gives up says how long the requests waited, and a bypassed transaction shows its BEGIN', async (t) => {
  const { text } = await searchRecording(getApp('pools.cjs'), false);
  t.regex(text, /no request ends for 60 s, and then 10 fail/);
  t.regex(text, /^CRASH.*BEGIN.*UPDATE shows/ms);
});

test('the most harmful finding comes first, and the two halves of a deadlock have one cause', async (t) => {
  const { findings } = await searchRecording(getApp('advice-postgres.cjs'), false);
  t.is(findings[0]?.key, 'race POST /pay bills');
  t.deepEqual(
    findings.flatMap(({ key, sameCauseAs }) => (sameCauseAs ? [key, sameCauseAs] : [])),
    ['race POST /right piles', 'race POST /left piles'],
  );
});
