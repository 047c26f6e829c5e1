import test from 'ava';
import { type Edit, open, writeNode } from './edited-node.ts';

test('an own node fails if it names one replica twice', (t) => {
  const repeatsPrimary: Edit = [
    'replicas: (key) => ring.getReplicas(key)',
    'replicas: (key) => ring.getReplicas(key).map((id, rank, all) => (rank === 2 ? all[0] : id))',
  ];
  const { verdict, failures } = open('create.conf', { protocol: writeNode(t, [repeatsPrimary]) })();
  t.is(verdict, 'broken');
  t.regex(failures.map(({ why }) => why).join('\n'), /a key needs 3 different replicas/);
});

test('only the lossy membership test excuses the removal of a running node', (t) => {
  // Node 2 reports the removal but keeps its table, so it never lets the member join again.
  const removesIntroducer: Edit = [
    'membership.tick();',
    'membership.tick(); if (node.id === 2 && node.now() === 50) node.removed(INTRODUCER);',
  ];
  const protocol = writeNode(t, [removesIntroducer]);
  t.deepEqual(open('create.conf', { protocol })().kinds, ['a running node is no member']);
  t.deepEqual(open('msgdropsinglefailure.conf', { protocol })().kinds, []);
});
