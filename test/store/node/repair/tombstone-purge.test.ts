import test from 'ava';
import { key, nodeId, requestId } from '../../../../src/base/model/ids.ts';
import type { StoredRecord } from '../../../../src/base/model/record.ts';
import { tick, ticks } from '../../../../src/base/model/time.ts';
import { createTimerId } from '../../../../src/store/node/core/timer.ts';
import type { LogEntry } from '../../../../src/store/node/log-entry.ts';
import { sliceOfKey } from '../../../../src/store/node/repair/hash-tree.ts';
import { RecordedEffects } from '../recorded-effects.ts';
import { Pair } from './pair.ts';

const LIFE = 400;
/** The date of a tombstone is rounded up by less than this. */
const DATING = 7;
const SETTINGS = { hintLifeTicks: ticks(LIFE) };
const PLUM = key('plum');
/** A key in the same slice as PLUM. */
const DATE = key('date');

function record(counter: number, value: string | null, of = PLUM): StoredRecord {
  return { key: of, version: { counter, writer: nodeId(9), incarnation: 1 }, value };
}

const put = (stored: StoredRecord): LogEntry => ({ kind: 'put', record: stored });
const TOMBSTONE = put(record(5, null));

/** Both nodes compare their records once before and once after the tombstones are old enough. */
function live(pair: Pair): void {
  for (const pause of [1, LIFE + DATING, 1, 1]) {
    pair.pass(pause);
    pair.round(1);
    pair.round(2);
  }
}

const holders = (pair: Pair, of = PLUM) =>
  [1, 2].filter((number) => pair.node(number).getRecord(of) !== undefined);

test('all owners purge a tombstone when it is old enough and they have compared their records', (t) => {
  const pair = new Pair([[TOMBSTONE], [TOMBSTONE]], SETTINGS);
  pair.round(1);
  pair.round(2);
  pair.pass(LIFE - 1);
  pair.round(1);
  pair.round(2);
  t.deepEqual(holders(pair), [1, 2]);
  live(pair);
  t.deepEqual(holders(pair), []);
});

test('a tombstone is kept, however old, while another owner cannot be reached', (t) => {
  const pair = new Pair([[TOMBSTONE], [put(record(4, 'old'))]], SETTINGS);
  pair.isPartitioned = true;
  live(pair);
  t.deepEqual(holders(pair), [1, 2]);
  pair.isPartitioned = false;
  live(pair);
  live(pair);
  t.deepEqual(holders(pair), []);
});

test('after a purge, older records are refused and newer ones are stored', (t) => {
  const pair = new Pair([[TOMBSTONE], [TOMBSTONE]], SETTINGS);
  live(pair);
  const late = record(4, 'late');
  pair.receive(2, { kind: 'store', request: undefined, records: [late] });
  t.is(pair.node(2).getRecord(PLUM), undefined);
  const written = {
    kind: 'replicate',
    request: requestId(1),
    verb: 'put',
    record: late,
    replicas: [],
  } as const;
  const [judged] = pair.receive(2, written);
  t.like(judged, { kind: 'replicated', judgement: 'superseded', version: { counter: 5 } });
  t.deepEqual(pair.receive(2, { kind: 'store', request: requestId(1), records: [late] }), []);
  pair.receive(2, { kind: 'store', request: undefined, records: [record(6, 'newer')] });
  t.is(pair.node(2).getRecord(PLUM)?.value, 'newer');
});

test('a key that one owner lacks reaches it before the floor of the slice is raised', (t) => {
  const older = put(record(3, 'kept', DATE));
  t.is(sliceOfKey(DATE), sliceOfKey(PLUM));
  const pair = new Pair([[older, TOMBSTONE], [TOMBSTONE]], SETTINGS);
  live(pair);
  t.deepEqual(holders(pair), []);
  t.deepEqual(holders(pair, DATE), [1, 2]);
});

test('a replica that lost records answers no read before it has compared, and drops what others have purged', (t) => {
  const floor = { kind: 'purge', slice: sliceOfKey(PLUM), floor: record(5, null).version, keys: [] } as const;
  const met: LogEntry[] = [1, 2].map((node) => ({ kind: 'met', node: nodeId(node) }));
  const pair = new Pair(
    [
      [...met, floor],
      [put(record(4, 'zombie')), { kind: 'lost', key: undefined }],
    ],
    SETTINGS,
  );
  const fetch = { kind: 'fetch', request: requestId(1), key: PLUM } as const;
  pair.relearn(2);
  t.deepEqual(pair.receive(2, fetch), []);
  pair.round(2);
  t.is(pair.node(2).getRecord(PLUM), undefined);
  pair.relearn(2);
  t.like(pair.receive(2, fetch)[0], { kind: 'fetched', record: undefined });
});

test('a new node makes all purge floors void', (t) => {
  const pair = new Pair([[TOMBSTONE], [TOMBSTONE]], { ...SETTINGS, replicas: 3 });
  live(pair);
  pair.admit(2, 3);
  pair.receive(2, { kind: 'store', request: undefined, records: [record(4, 'perhaps theirs')] });
  t.is(pair.node(2).getRecord(PLUM)?.value, 'perhaps theirs');
});

test('the first replica deletes an expired value, but not a later write', (t) => {
  const ends = { ...record(4, 'brief'), expires: tick(50) };
  const pair = new Pair([[put(ends)], [put(ends)]], SETTINGS);
  const [primary] = pair.node(1).getReplicas(PLUM);
  const other = 3 - Number(primary);
  pair.pass(100);
  pair.round(other);
  t.is(pair.node(other).getRecord(PLUM)?.value, 'brief');
  pair.receive(other, { kind: 'store', request: undefined, records: [record(5, 'later')] });
  pair.round(Number(primary));
  pair.round(other);
  for (const number of [1, 2]) t.is(pair.node(number).getRecord(PLUM)?.value, 'later');
});

test('a tombstone is not purged while a newer write is not durable yet', (t) => {
  const pair = new Pair([[TOMBSTONE], [TOMBSTONE]], SETTINGS);
  for (const pause of [1, LIFE + DATING]) {
    pair.pass(pause);
    pair.round(1);
    pair.round(2);
  }
  const node = pair.node(1);
  const now = tick(pair.now + 1);
  const effects = new RecordedEffects();
  const written = {
    kind: 'replicate',
    request: requestId(7),
    verb: 'put',
    record: record(1000, 'new'),
  } as const;
  const message = { ...written, replicas: [nodeId(1), nodeId(2)] };
  node.step({ kind: 'received', now, from: nodeId(2), message }, effects);
  node.step({ kind: 'elapsed', now, timer: createTimerId('anti-entropy') }, effects);
  const indexes = effects.take().flatMap((effect) => (effect.kind === 'append' ? [effect.index] : []));
  node.step({ kind: 'appended', now, index: Math.max(...indexes) }, effects);
  t.is(node.getRecord(PLUM)?.value, 'new');
});

test('an atomic write at or below a purge floor is not acknowledged, since it is not stored', (t) => {
  const pair = new Pair([[put(record(5000, null))], [put(record(5000, null))]], SETTINGS);
  live(pair);
  const written = {
    kind: 'replicate',
    request: requestId(7),
    verb: 'put',
    record: record(600, 'new'),
  } as const;
  const [judged] = pair.receive(1, { ...written, replicas: [nodeId(1), nodeId(2)], atomic: true });
  t.like(judged, { kind: 'replicated', judgement: 'superseded' });
});
