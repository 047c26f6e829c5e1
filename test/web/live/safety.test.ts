import test from 'ava';
import { createCards, type NodeCard } from '../../../src/web/live/card.ts';
import {
  describeKeyFailure,
  describeOutlook,
  describeSafety,
} from '../../../src/web/live/describe-safety.ts';
import { describeHolders, mergeRecords } from '../../../src/web/live/known-records.ts';
import { processes } from './cluster-state.ts';

const cards = (...states: readonly ('online' | 'paused')[]): readonly NodeCard[] =>
  createCards(processes(...states.map((state) => [state] as const)), new Map(), new Set());
const healthy = cards('online', 'online', 'online', 'online');
const hurt = cards('online', 'paused', 'paused', 'online');
const replicasByKey = new Map([
  ['greeting', [1, 2, 3]],
  ['other', [4, 1, 2]],
]);
const keys = [...replicasByKey.keys()];

test('the replicas of the keys determine whether the data is safe, readable or unreadable', (t) => {
  const say = (seen: readonly NodeCard[], of = replicasByKey) =>
    describeSafety({ nodes: seen, lostNodes: [], replicaCount: 3, keys: [...of.keys()], replicasByKey: of })
      .text;
  t.is(say(healthy), 'All 2 keys are safe');
  t.is(say(hurt), 'greeting cannot be read: n2 and n3 do not reply');
  t.is(say(hurt, new Map([['other', [4, 1, 2]]])), 'other is readable, though n2 and n3 do not reply');
  t.is(say(cards('paused', 'paused')), 'Nothing can be read: no node replies');
});

test('replicas whose processes are gone for good are missing, though every node replies', (t) => {
  const say = (lostNodes: readonly number[]) =>
    describeSafety({
      nodes: cards('online', 'online'),
      lostNodes,
      replicaCount: 3,
      keys: ['k'],
      replicasByKey: new Map([['k', [2, 7, 8]]]),
    });
  t.deepEqual(say([7, 8]), { text: 'k cannot be read: n7 and n8 are lost', state: 'unreadable' });
  t.deepEqual(say([7]), { text: 'k is readable, though n7 is lost', state: 'degraded' });
});

test('a key with unknown replicas is not called safe', (t) => {
  const { text, state } = describeSafety({
    nodes: hurt,
    lostNodes: [],
    replicaCount: 3,
    keys,
    replicasByKey: new Map(),
  });
  t.deepEqual([text, state], ['Some keys may not be readable: n2 and n3 do not reply', 'degraded']);
});

test('a node that does not reply keeps its last known record', (t) => {
  const record = { node_id: 1, version: '4@1.1', value: '"hello"' };
  const first = { replica_node_ids: [1, 2], records: [record], unanswered_node_ids: [3] };
  const before = mergeRecords(new Map(), first, [1, 2, 3], 1_000);
  t.deepEqual(before.get(2), { record: undefined, repliedAt: 1_000, isUnresponsive: false });
  t.deepEqual(before.get(3), { record: undefined, repliedAt: undefined, isUnresponsive: true });
  const none = mergeRecords(before, undefined, [1, 2, 3], 9_000);
  t.deepEqual(none.get(1), { record, repliedAt: 1_000, isUnresponsive: true });
});

test('keys that only the responding nodes listed are not called all keys', (t) => {
  const { text } = describeSafety({
    nodes: hurt,
    lostNodes: [],
    replicaCount: 3,
    keys: ['other'],
    isPartial: true,
    replicasByKey,
  });
  t.is(text, 'Some keys may not be readable: n2 and n3 do not reply');
});

test('nodes that do not reply are no loss of data, and nodes that are gone for good may be', (t) => {
  const describe = (seen: readonly NodeCard[], lostNodes: readonly number[] = []) =>
    describeOutlook({ nodes: seen, lostNodes, replicaCount: 3, keys, replicasByKey });
  t.is(describe(healthy), '');
  t.is(describe(cards('online', 'paused', 'online')), 'Nothing is known to be lost.');
  t.regex(describe(hurt), /^Nothing is known to be lost\. .* readable again when n2 and n3 reply\.$/);
  t.is(describe(hurt, [7]), 'Writes that only n7 had may be lost.');
});

test('a failed request names the missing replicas only if they are why it failed', (t) => {
  const answer = (outcome: string) => ({
    status: 503,
    text: JSON.stringify({ outcome, detail: 'any cause' }),
  });
  t.regex(
    describeKeyFailure(answer('failed'), [1, 2, 3], hurt),
    /no reply from n2 and n3; nothing was changed/,
  );
  t.regex(describeKeyFailure(answer('unknown'), [1, 2, 3], hurt), /it may still take effect/);
  t.is(describeKeyFailure(answer('failed'), [4, 1, 2], hurt), 'any cause');
  t.is(describeKeyFailure(answer('failed'), [], hurt), 'any cause');
});

test('holders of a key that do not reply are named instead of left out of a count', (t) => {
  const page = (silent: readonly number[]) => ({
    replica_node_ids: [1, 2, 3],
    records: [1, 2, 3].map((node) => ({ node_id: node, version: '4@1.1', value: '1' })),
    unanswered_node_ids: silent,
  });
  const nodes = [1, 2, 3, 4];
  const before = mergeRecords(new Map(), page([]), nodes, 0);
  t.is(describeHolders(before), '3 of 4 nodes have it');
  t.is(
    describeHolders(mergeRecords(before, page([2, 3]), nodes, 1)),
    'stored on n1; n2 and n3 had it when last seen',
  );
  t.is(
    describeHolders(mergeRecords(new Map(), page([2, 3]), nodes, 1)),
    'stored on n1; n2 and n3 did not reply, and may have it',
  );
});
