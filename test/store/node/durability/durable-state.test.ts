import test from 'ava';
import { key, nodeId } from '../../../../src/base/model/ids.ts';
import { tick } from '../../../../src/base/model/time.ts';
import { disguise } from '../../../../src/store/node/durability/disguised-entry.ts';
import type { LogEntry } from '../../../../src/store/node/log-entry.ts';
import { applyLog } from './apply-log.ts';

const LOST: LogEntry = { kind: 'lost', key: undefined };

test('a relearned entry is no longer lost', (t) => {
  t.is(applyLog([LOST, { kind: 'relearned', losses: 1 }]).lostKeys.size, 0);
});

test('an entry that is found lost after others were relearned counts as lost, wherever it is in the log', (t) => {
  t.is(applyLog([LOST, LOST, { kind: 'relearned', losses: 1 }]).lostKeys.size, 1);
});

test('of two hints for one key the newer version is kept, whichever is durable first', (t) => {
  const hint = (counter: number): LogEntry => ({
    kind: 'hint',
    owner: nodeId(2),
    record: {
      key: key('plum'),
      version: { counter, writer: nodeId(9), incarnation: 1 },
      value: `v${counter}`,
    },
    until: tick(9),
  });
  for (const order of [[hint(1), hint(2)] as const, [hint(2), hint(1)] as const])
    t.is(applyLog(order).hints.get(nodeId(2), key('plum'))?.record.value, 'v2');
});

test('a snapshot that is read after later entries holds no old value, and leads to the same state with them', (t) => {
  const put = (name: string, counter: number): LogEntry => ({
    kind: 'put',
    record: { key: key(name), version: { counter, writer: nodeId(9), incarnation: 1 }, value: `v${counter}` },
  });
  const state = applyLog([put('plum', 1), put('pear', 2), put('fig', 3)]);
  const snapshot = state.toSnapshot();
  const later: readonly LogEntry[] = [
    put('plum', 4),
    put('plum', 5),
    { kind: 'drop', key: key('pear') },
    put('date', 6),
  ];
  for (const entry of later) state.apply(entry);
  const entries = [...snapshot];
  t.deepEqual(
    entries.flatMap((entry) => (entry.kind === 'put' ? [entry.record.value] : [])),
    // The new key has taken the row of the dropped one.
    ['v5', 'v6', 'v3'],
  );
  t.deepEqual(applyLog([...entries, ...later]).toEntries(), state.toEntries());
});

const remove = (name: string, counter = 1): LogEntry => ({
  kind: 'put',
  record: { key: key(name), version: { counter, writer: nodeId(9), incarnation: 1 }, value: null },
});
const date = (at: number) => disguise({ kind: 'tombstone-date', date: at });
const listAges = (entries: readonly LogEntry[]) =>
  [...applyLog(entries).tombstoneAges.listOldestFirst()].map((one) => `${one.key} ${one.date}`);

test('a tombstone that changes while a snapshot is read does not get its old date', (t) => {
  const state = applyLog([remove('plum'), remove('pear'), date(10), remove('fig')]);
  const snapshot = state.toSnapshot();
  const later = [remove('plum', 2), date(20)];
  for (const entry of later) state.apply(entry);
  t.deepEqual(listAges([...snapshot, ...later]), ['pear 10', 'fig 20', 'plum 20']);
  t.is(state.entryCount, state.toEntries().length);
});

test('after the clock was set back, no tombstone has a date in the future', (t) => {
  const entries = [remove('plum'), date(10), remove('pear'), date(900), date(30)];
  t.deepEqual(listAges(entries), ['plum 10', 'pear 30']);
});
