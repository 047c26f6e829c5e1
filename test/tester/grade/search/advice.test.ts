/** The lines for CI that `grade` recommends. */

import test from 'ava';
import { failure, grade, LOST, STALE } from './mock-grading.ts';

test('the advice leaves out a kind of fault if any of its rows has failed', async (t) => {
  const { advice, notes } = await grade({ 'crash-all': LOST, skew: LOST, 'full-all': LOST });
  t.deepEqual(advice, [
    'swarm: { rounds: 6, faults: [ loss, pause, kill, partition, disk ] }',
    'expect: { acknowledged-writes: holds }',
  ]);
  t.regex(notes, /no longer promise crash\. They have passed only 3 seeds, so they may still fail/);
});

test('the advice has only promised faults if their mixture with others fails, and the strongest model that has held', async (t) => {
  t.deepEqual((await grade({ survived: LOST, pause: STALE }, { swarm: 'faults: [pause]' })).advice, [
    'swarm: { rounds: 6, faults: [ pause ] }',
    'expect: { register: k-atomic }',
  ]);
});

test('the advice keeps a promised model that has held, and names one that it drops', async (t) => {
  const file = { rest: 'expect: { register: regular }', options: { seedCount: 8 } };
  const kept = await grade({}, file);
  t.is(kept.advice[1], 'expect: { register: regular }');
  t.regex(kept.notes, /scenario\. They have passed 8 seeds\.$/);
  const dropped = await grade({ 'no-fault': { ...STALE, failures: [failure('register')] } }, file);
  t.is(dropped.advice[1], 'expect: { register: k-atomic }');
  t.regex(dropped.notes, /no longer promise register: regular/);
});

test('the advice turns the check of reads off if they have kept no model', async (t) => {
  const { advice, notes } = await grade({ 'no-fault': { failures: [failure('register')], models: [] } });
  t.is(advice[1], 'expect: { register: unchecked }');
  t.regex(notes, /no longer promise register: linearizable/);
});

test('rounds that have failed are not recommended', async (t) => {
  const { advice, notes } = await grade({ 'own-rounds': LOST });
  t.regex(advice[0], /majority: true, busy: false/);
  t.regex(notes, /no longer promise faults of a majority and the busy machine/);
  t.deepEqual((await grade({ 'own-rounds': LOST, 'survived-majority': LOST })).advice, []);
});
