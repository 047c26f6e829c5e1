import test from 'ava';
import { formatVersion } from '../../../src/base/model/version.ts';
import {
  compareVersions,
  describeHolders,
  mergeRecords,
} from '../../../src/cluster/dashboard/known-records.ts';

test('versions are ordered as nodes order them', (t) => {
  const version = (counter: number, writer: number, incarnation = 1) =>
    formatVersion({ counter, writer: writer as never, incarnation });
  const newest = (...versions: readonly string[]) => versions.toSorted(compareVersions).at(-1);
  t.is(newest(version(9, 3), version(10, 1)), version(10, 1));
  t.is(newest(version(9, 3), version(9, 12), version(9, 2)), version(9, 12));
  t.is(newest(version(9, 3, 2), version(9, 3, 10)), version(9, 3, 10));
  t.is(newest(`${version(9, 3)}+`, version(9, 3)), `${version(9, 3)}+`);
});

test('a node that does not reply keeps its last known record', (t) => {
  const record = { node_id: 1, version: '4@1.1', value: '"hello"' };
  const first = { replica_node_ids: [1, 2], records: [record], unanswered_node_ids: [3] };
  const before = mergeRecords(new Map(), first, [1, 2, 3], 1_000);
  t.deepEqual(before.get(2), { record: undefined, repliedAt: 1_000, isUnresponsive: false });
  t.deepEqual(before.get(3), { record: undefined, repliedAt: undefined, isUnresponsive: true });
  const none = mergeRecords(
    before,
    { ...first, records: [], unanswered_node_ids: [1, 2, 3] },
    [1, 2, 3],
    9_000,
  );
  t.deepEqual(none.get(1), { record, repliedAt: 1_000, isUnresponsive: true });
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
    'stored on n1; n2 and n3 may have it',
  );
});
