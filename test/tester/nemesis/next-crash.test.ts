import test from 'ava';
import { chooseNextCrash } from '../../../src/tester/nemesis/next-crash.ts';
import { isBudgetSpent } from '../../../src/tester/nemesis/tried-points.ts';
import { toCall } from './mock-cluster.ts';

const point = (name, more = {}) => ({
  ...toCall(name),
  passes: 9,
  tried: [],
  crashCount: 0,
  way: 'load',
  misses: 0,
  ...more,
});
const choose = (points, kind = 'kill') => chooseNextCrash(points, { kind, seed: 1, isRecovering: false });
const [DONE, VARIANT] = [point('sync log after a', { tried: ['kill'] }), point('sync log after b')];

test('a rename comes before a new call, and that before a second variant', (t) => {
  const points = [point('rename a to b after c'), point('create a after c'), VARIANT];
  for (const [index, { name }] of points.entries())
    t.deepEqual(choose([DONE, ...points.slice(index)]).names, [name]);
  t.is(choose([DONE]), undefined);
});

test('a new call comes before the second variant of a rename, and before another state of the disk', (t) => {
  const points = [
    point('rename a after b', { tried: ['metadata'] }),
    point('rename a after c'),
    point('create d after c'),
  ];
  t.deepEqual(choose(points, 'crash').names, ['create d after c']);
  t.deepEqual(choose(points.slice(0, 2), 'crash').names, ['rename a after c']);
});

test('a rename keeps a second variant waiting until it is overdue', (t) => {
  const listAwaited = (more) => choose([DONE, VARIANT, point('rename a', more)]).names;
  t.deepEqual(listAwaited({ way: 'later' }), []);
  t.deepEqual(listAwaited({ misses: 99 }), [VARIANT.name, 'rename a']);
});

test('the first power failure at a point lets its call overtake the unsynced data', (t) => {
  t.deepEqual(
    ['write a', 'rename a', 'sync a'].map((name) => choose([point(name)], 'crash').form),
    ['newest', 'metadata', 'lost'],
  );
});

test('a point of the recovery is reached by the crash that has first led to it', (t) => {
  const repair = point('truncate log after start', {
    way: 'crash',
    trigger: { name: VARIANT.name, form: 'drawn' },
  });
  t.like(choose([VARIANT, repair], 'crash'), { names: [VARIANT.name], form: 'drawn' });
});

test('an overdue truncation is brought about by a crash that leaves its file behind', (t) => {
  const created = point('create new', { tried: ['kill'] });
  const listAwaited = (misses) => choose([created, point('truncate new', { misses })]).names;
  t.deepEqual([listAwaited(0), listAwaited(99)], [['truncate new'], ['truncate new', created.name]]);
});

test('the budget is not spent while an unlink has had no crash', (t) => {
  const isSpent = (name) => isBudgetSpent([...new Array(40).fill(DONE), point(name)]);
  t.deepEqual([isSpent('sync a'), isSpent('unlink a')], [true, false]);
});

test('a recovery is interrupted again for an unlink that only comes after such a crash', (t) => {
  const ofRecovery = { way: 'crash', isOfRecovery: true };
  const trigger = { name: 'create lock after start', form: 'kill' };
  const points = [
    point(trigger.name, { ...ofRecovery, tried: ['kill'] }),
    point('unlink lock after start', { ...ofRecovery, trigger }),
  ];
  const listAwaited = (lastHit) =>
    chooseNextCrash(points, { kind: 'kill', seed: 1, isRecovering: true, lastHit }).names;
  t.deepEqual([listAwaited(undefined), listAwaited(trigger)], [[trigger.name], ['unlink lock after start']]);
});

test('the repair of a torn write comes last, and does not extend the budget', (t) => {
  const tear = point('write blocks of log', { tried: ['torn'], crashCount: 80 });
  for (const form of ['torn', 'lost']) {
    const trigger = { name: tear.name, form };
    const points = [tear, VARIANT, point('truncate log', { isOfRecovery: true, way: 'crash', trigger })];
    t.is(isBudgetSpent(points), form === 'torn');
    t.deepEqual(choose(points, 'crash').names, [form === 'torn' ? VARIANT.name : tear.name]);
  }
});
