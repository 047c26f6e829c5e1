import test from 'ava';
import { must } from '../../../src/base/lib/assert.ts';
import { formatFacts, formatFactWarnings } from '../../../src/runner/run/format-facts.ts';
import { simulate } from '../../../src/runner/run/simulate.ts';
import { prepareTestcase } from '../../runner/open/loader.ts';

/** The key 0FsU9 is on nodes 5, 2 and 8. */
function run(faults: string, settings = '') {
  const text = `title: t
profile: classic
cluster: { nodes: 10 }
network: { latency: 1 }
settings: { ${settings} }
faults: [{ at: 20, operation: { create: 0FsU9, value: a } }, ${faults}]
end: 120`;
  const facts = must(simulate(prepareTestcase({ file: 'a.yaml', text }).build(1)).facts, 'facts');
  return { ...facts, ...Object.fromEntries(formatFacts(facts)), warnings: formatFactWarnings(facts) };
}

test('a crash is noticed and repaired', (t) => {
  t.like(run('{ at: 30, crash: n8 }'), {
    keys: '1 of 1 has three current replicas',
    members: 'one ring of 9; no live node was removed',
    repair: 'the crash was noticed within 20 ticks, and copies were restored 5 ticks later',
    figures: { successShare: 1, largestKeyShare: 0.3333, groups: 1 },
  });
});

test('a loss is blamed on the crashes since the key last had all its copies', (t) => {
  t.like(run('{ at: 30, crash: n8 }, { at: 70, crash: [n2, n3, n5, n7] }'), {
    keys: '0 of 1 have three current replicas; 1 is LOST, since nodes 2, 3 and 5 crashed together',
    warnings: ['1 of 1 key is LOST'],
  });
  t.like(run('{ at: 30, crash: n8 }, { at: 35, crash: [n2, n5] }'), {
    keys: '0 of 1 have three current replicas; 1 is LOST, since nodes 2, 5 and 8 crashed before their copies were restored',
  });
});

test('a lost key that is created anew has not been restored', (t) => {
  const faults =
    '{ at: 30, crash: [n2, n5, n8] }, { at: 90, operation: { create: 0FsU9, value: b, by: n1 } }';
  t.like(run(faults).figures, { replicatedKeys: 1, repairTicks: null });
});

test('a deleted key is not lost with its tombstones', (t) => {
  t.like(run('{ at: 25, operation: { delete: 0FsU9 } }, { at: 30, crash: [n2, n5, n8] }'), {
    keys: '1 is deleted',
  });
});

test('a crash that nobody notices is counted, unless the node is soon back', (t) => {
  t.like(run('{ at: 30, crash: n8 }', 'removeAfterTicks: 500'), {
    keys: '0 of 1 have three current replicas; 1 has fewer',
    members: 'one ring of 10, with 9 nodes running; no live node was removed',
    repair:
      'the crash was NOT noticed by all nodes, and copies of 1 key are still missing, since a repair waits 500 ticks (removeAfterTicks)',
  });
  t.like(run('{ at: 30, crash: n8 }, { at: 33, restart: n8 }').figures, {
    crashes: 1,
    unnoticedCrashes: 0,
    replicatedKeys: 1,
  });
});

test('a paused node need not notice a crash', (t) => {
  t.regex(run('{ at: 25, pause: n1 }, { at: 30, crash: n8 }').repair, /^the crash was noticed within/);
});

test('a split group is reported with the setting that heals it', (t) => {
  const deaf = '{ at: 30, loss: 100%, until: 60 }';
  const split = run(deaf);
  t.like(split, {
    members: '10 different rings of 1, with 10 nodes running; a live node was removed 90 times',
  });
  t.regex(split.warnings.join(), /SPLIT for good into 10 parts; to let them rejoin, set knockEveryRounds=4/);
  t.deepEqual(run(deaf, 'knockEveryRounds: 4').warnings, []);
});

test('quorums that need not overlap get a warning', (t) => {
  t.regex(run('', 'replicas: 4').warnings.join(), /quorums of 2 among 4 replicas need not overlap/);
  t.deepEqual(run('', 'replicas: 4, quorum: 3').warnings, []);
  t.regex(
    run('', 'readQuorum: 1').warnings.join(),
    /quorums of R = 1 and W = 2 among 3 replicas need not overlap/,
  );
  t.deepEqual(run('', 'readQuorum: 1, writeQuorum: 3').warnings, []);
});

test('a member that a restarted node remembers is no unnoticed crash', (t) => {
  const { figures } = run(
    '{ at: 30, crash: [n2, n8] }, { at: 90, restart: [n2, n8] }',
    'rememberMembers: on',
  );
  t.like(figures, { unnoticedCrashes: 0, detectionTicks: 20 });
});

test('the last nodes of a group all count as the cause of a loss', (t) => {
  const { fatalCrashes } = run(
    '{ at: 30, crash: [n1, n3, n4, n6, n7, n9, n10] }, { at: 70, crash: [n2, n5, n8] }',
  );
  t.deepEqual(
    fatalCrashes.map(({ node }) => node),
    [2, 5, 8],
  );
});
