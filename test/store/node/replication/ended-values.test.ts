import test from 'ava';
import { nodeId, requestId } from '../../../../src/base/model/ids.ts';
import type { Level, Operation } from '../../../../src/base/model/operation.ts';
import { isExpired, type StoredRecord, recordAt as seenAt } from '../../../../src/base/model/record.ts';
import { tick } from '../../../../src/base/model/time.ts';
import { compareVersion } from '../../../../src/base/model/version.ts';
import { scanKeys } from '../../../../src/store/node/listing/scan-keys.ts';
import type { Message } from '../../../../src/store/node/message.ts';
import { DRILL } from '../../../../src/store/node/profiles.ts';
import { orderRecords } from '../listing/ordered-records.ts';
import { createIntroducer } from '../lone-node.ts';
import { type Effect, replies, sends } from '../recorded-effects.ts';
import { recordAt } from './records.ts';

const REQUEST = requestId(5);
const NOT_FOUND = [{ kind: 'failed', reason: 'not-found' }];
const END = tick(500);
const ENDING: StoredRecord = { ...recordAt(9), expires: END };

/**
 * A coordinator that is no replica and got a request at this tick. Two replicas have replied with a value that
 * expires at tick 500.
 */
function requestFromCoordinator(now: number, of: Operation) {
  const node = createIntroducer(6, { ...DRILL, rememberMembers: false });
  node.now = now;
  const key = node.findKey((replicas) => !replicas.includes(nodeId(1)));
  const replicas = node.node.getReplicas(key).slice(0, 2);
  node.request(REQUEST, { ...of, key });
  const record = { ...ENDING, key };
  const hear = (message: Message): readonly Effect[] =>
    replicas.flatMap((replica) => node.receive(replica, message));
  return { hear, found: hear({ kind: 'fetched', request: REQUEST, record }), record };
}

const read = (level: Level): Operation => ({ kind: 'read', key: ENDING.key, level });
const stored = (effects: readonly Effect[]) =>
  sends(effects).flatMap(({ message }) => (message.kind === 'store' ? message.records : []));

test('a value expires at its tick, and its tombstone is next above its write', (t) => {
  t.is(seenAt(ENDING, tick(499)), ENDING);
  const end = seenAt(ENDING, END);
  t.is(end.value, null);
  t.false(isExpired(end, END));
  t.true(compareVersion(end.version, ENDING.version) > 0);
  t.true(compareVersion(end.version, recordAt(10).version) < 0);
});

for (const level of ['quorum', 'linearizable'] as const) {
  test(`${level}: a read returns a value until it expires`, (t) => {
    const { found } = requestFromCoordinator(499, read(level));
    t.deepEqual(replies(found), [{ kind: 'ok', value: 'v9', expires: END }]);
  });

  test(`${level}: a read of an expired value returns when a quorum holds the tombstone`, (t) => {
    const { found, hear, record } = requestFromCoordinator(500, read(level));
    t.deepEqual(replies(found), []);
    t.true(stored(found).length >= 2);
    for (const tombstone of stored(found)) t.deepEqual(tombstone, seenAt(record, END));
    t.deepEqual(replies(hear({ kind: 'stored', request: REQUEST })), NOT_FOUND);
  });
}

test('cas: a read of an expired value proposes its tombstone', (t) => {
  const { found, hear, record } = requestFromCoordinator(500, read('cas'));
  t.deepEqual(replies(found), []);
  const [ballot] = sends(found).flatMap(({ message }) =>
    message.kind === 'prepare' ? [message.ballot] : [],
  );
  const version = ballot ?? record.version;
  const promised = hear({ kind: 'promised', request: REQUEST, ballot: version, record });
  const accept = sends(promised).flatMap(({ message }) =>
    message.kind === 'accept' ? [message.record] : [],
  );
  const lineage = { recent: [], forgotten: { ...record.version, expired: true } };
  t.deepEqual(accept[0], { key: record.key, version, value: null, lineage });
  t.deepEqual(replies(hear({ kind: 'accepted', request: REQUEST, ballot: version })), NOT_FOUND);
});

test('one: a read goes by the clock of its node', (t) => {
  t.deepEqual(replies(requestFromCoordinator(499, read('one')).found), [
    { kind: 'ok', value: 'v9', expires: END },
  ]);
  t.deepEqual(replies(requestFromCoordinator(500, read('one')).found), NOT_FOUND);
});

test('an expired value does not prevent a create', (t) => {
  const { found } = requestFromCoordinator(500, { kind: 'create', key: ENDING.key, value: 'new' });
  t.deepEqual(replies(found), []);
  t.is(sends(found).filter(({ message }) => message.kind === 'replicate').length, 3);
});

test('an update of an expired value fails when a quorum holds the tombstone', (t) => {
  const { found, hear } = requestFromCoordinator(500, { kind: 'update', key: ENDING.key, value: 'new' });
  t.deepEqual(replies(found), []);
  t.is(stored(found).length, 2);
  t.deepEqual(replies(hear({ kind: 'stored', request: REQUEST })), NOT_FOUND);
});

test('a listing omits values that have expired by the clock of the replica', (t) => {
  const listing = { prefix: '', after: undefined, limit: 10 };
  const isListed = (now: number) =>
    scanKeys(orderRecords([ENDING]), listing, tick(now)).keys.map(({ live }) => live);
  t.deepEqual(isListed(499), [true]);
  t.deepEqual(isListed(500), [false]);
});
