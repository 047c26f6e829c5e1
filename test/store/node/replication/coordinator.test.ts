import test from 'ava';
import { type Key, type NodeId, nodeId, requestId, key as toKey } from '../../../../src/base/model/ids.ts';
import type { StoredRecord } from '../../../../src/base/model/record.ts';
import { createTimerId } from '../../../../src/store/node/core/timer.ts';
import type { Message } from '../../../../src/store/node/message.ts';
import { CLASSIC, DRILL } from '../../../../src/store/node/profiles.ts';
import { createIntroducer, type LoneNode } from '../lone-node.ts';
import { AgreedNode } from '../ownership/agreed-node.ts';
import { epochOf } from '../ownership/epochs.ts';
import { type Effect, kinds, replies, sends } from '../recorded-effects.ts';
import { recordAt } from './records.ts';

const REQUEST = requestId(5);
const TIMEOUT = createTimerId('operation', REQUEST);

/** A coordinator that is no replica of the key, and the replicas in their order. */
function coordinator(): { node: LoneNode; key: Key; replicas: readonly NodeId[] } {
  const node = createIntroducer(6);
  const key = node.findKey((replicas) => !replicas.includes(nodeId(1)));
  return { node, key, replicas: node.node.getReplicas(key) };
}

/** A coordinator that has sent a read and got these replies, in the order of the replicas. */
function reading(...answers: readonly (StoredRecord | undefined)[]) {
  const { node, key, replicas } = coordinator();
  let effects = node.request(REQUEST, { kind: 'read', key });
  answers.forEach((record, nth) => {
    effects = node.receive(replicas[nth] ?? 0, { kind: 'fetched', request: REQUEST, record });
  });
  return { node, key, replicas, effects };
}

function replicated(judgement: 'applied' | 'absent' | 'exists'): Message {
  return { kind: 'replicated', request: REQUEST, judgement, version: undefined };
}

const STORED: Message = { kind: 'stored', request: REQUEST };

const receivers = (effects: readonly Effect[]) => sends(effects).map(({ to }) => to);

test('a write is sent once to every replica under one version, and is complete after W acknowledgements', (t) => {
  const { node, key, replicas } = coordinator();
  const asked = node.request(REQUEST, { kind: 'create', key, value: 'a' });
  t.deepEqual(kinds(asked), ['set-timer', 'replicate', 'replicate', 'replicate']);
  t.deepEqual(receivers(asked), [...replicas]);
  t.is(new Set(sends(asked).map(({ message }) => message)).size, 1);
  t.deepEqual(replies(node.receive(replicas[0] ?? 0, replicated('applied'))), []);
  t.deepEqual(replies(node.receive(replicas[2] ?? 0, replicated('applied'))), [{ kind: 'ok', value: 'a' }]);
  t.deepEqual(kinds(node.receive(replicas[1] ?? 0, replicated('applied'))), ['cancel-timer']);
});

test('a repeated acknowledgement counts once', (t) => {
  const { node, key, replicas } = coordinator();
  node.request(REQUEST, { kind: 'create', key, value: 'a' });
  for (let i = 0; i < 3; i += 1) t.deepEqual(node.receive(replicas[0] ?? 0, replicated('applied')), []);
});

test('a coordinator that is a replica sends itself no message, and waits for its own disk', (t) => {
  const node = createIntroducer(6);
  const key = node.findKey((replicas) => replicas.includes(nodeId(1)));
  const others = node.node.getReplicas(key).filter((replica) => replica !== nodeId(1));
  const effects = node.request(REQUEST, { kind: 'create', key, value: 'a' });
  t.deepEqual(receivers(effects), others);
  t.is(kinds(effects).filter((kind) => kind === 'append').length, 1);
  t.deepEqual(replies(node.receive(others[0] ?? 0, replicated('applied'))), []);
  t.deepEqual(replies(node.appended(0)), [{ kind: 'ok', value: 'a' }]);
});

test('an operation fails at once if there are too few replicas to ask', (t) => {
  const node = createIntroducer(1);
  const key = node.findKey(() => true);
  const effects = node.request(REQUEST, { kind: 'create', key, value: 'a' });
  t.deepEqual(replies(effects), [{ kind: 'failed', reason: 'unavailable' }]);
  t.deepEqual(kinds(effects), ['note', 'reply']);
});

test('a quorum read returns the newest version after it has repaired the stale replica', (t) => {
  const { node, key, replicas, effects } = reading(recordAt(3), recordAt(8));
  t.deepEqual(kinds(effects), ['store']);
  t.deepEqual(receivers(effects), [replicas[0]]);
  t.like(sends(effects)[0]?.message, { kind: 'store', records: [recordAt(8)] });
  const answered = node.receive(replicas[0] ?? 0, STORED);
  t.deepEqual(replies(answered), [{ kind: 'ok', value: 'v8' }]);
  t.is(node.node.getRecord(key), undefined, 'a coordinator keeps nothing');
});

test('a read whose quorum agrees returns at once', (t) => {
  t.deepEqual(replies(reading(recordAt(8), recordAt(8)).effects), [{ kind: 'ok', value: 'v8' }]);
});

test('a stale reply after the quorum is repaired in the background', (t) => {
  const { node, replicas } = reading(recordAt(8), recordAt(8));
  const effects = node.receive(replicas[2] ?? 0, { kind: 'fetched', request: REQUEST, record: recordAt(2) });
  t.deepEqual(receivers(effects), [replicas[2]]);
  t.deepEqual(replies(effects), []);
});

test('a third replica with the newest version counts as well as a repaired one', (t) => {
  const { node, replicas } = reading(recordAt(3), recordAt(8));
  const effects = node.receive(replicas[2] ?? 0, { kind: 'fetched', request: REQUEST, record: recordAt(8) });
  t.deepEqual(replies(effects), [{ kind: 'ok', value: 'v8' }]);
});

test('a read finds nothing as soon as two replicas have no record, whatever the third does', (t) => {
  const { node, replicas, effects } = reading(undefined, undefined);
  t.deepEqual(kinds(effects), ['note', 'reply']);
  t.deepEqual(replies(effects), [{ kind: 'failed', reason: 'not-found' }]);
  const last = node.receive(replicas[2] ?? 0, { kind: 'fetched', request: REQUEST, record: recordAt(8) });
  t.deepEqual(kinds(last), ['cancel-timer']);
  t.deepEqual(reading(undefined, undefined).node.elapse(TIMEOUT), []);
});

test('a write that reached one replica before the time-out has an unknown result', (t) => {
  const { node, key, replicas } = coordinator();
  node.request(REQUEST, { kind: 'update', key, value: 'b' });
  node.receive(replicas[0] ?? 0, replicated('applied'));
  node.now += CLASSIC.operationTimeoutTicks;
  const effects = node.elapse(TIMEOUT);
  t.deepEqual(kinds(effects), ['note', 'reply']);
  t.deepEqual(replies(effects), [{ kind: 'unknown', reason: 'partial-write' }]);
  t.deepEqual(node.receive(replicas[1] ?? 0, replicated('applied')), [], 'too late');
});

test('two writes of one coordinator in one tick have different versions', (t) => {
  const { node, key } = coordinator();
  const versions = [5, 6].map((request) => {
    const message = sends(node.request(request, { kind: 'create', key, value: 'a' }))[0]?.message;
    return message?.kind === 'replicate' ? message.record.version.counter : undefined;
  });
  t.is(new Set(versions).size, 2);
});

test('a coordinator writes above every version that it has heard of', (t) => {
  const { node, key } = reading(recordAt(9_000), recordAt(9_000));
  const message = sends(node.request(7, { kind: 'update', key, value: 'b' }))[0]?.message;
  t.true(message?.kind === 'replicate' && message.record.version.counter > 9_000);
});

test('nobody waits for the reply of a removed replica', (t) => {
  const { node, key, replicas } = coordinator();
  node.request(REQUEST, { kind: 'create', key, value: 'a' });
  for (const replica of replicas.slice(1)) node.receive(replica, replicated('exists'));
  const others = [2, 3, 4, 5, 6].filter((id) => id !== replicas[0]);
  const effects: Effect[] = [];
  // The first heartbeat arrived at tick 10, so it was sent at 9. From then on rounds are in time.
  node.elapse(createTimerId('gossip'));
  const sentAt = node.now - 1;
  while (node.now < sentAt + CLASSIC.removeAfterTicks) {
    t.deepEqual(replies(effects), []);
    node.now += 1;
    for (const id of others)
      effects.push(...node.receive(id, { kind: 'join', incarnation: 1, beat: node.now }));
    effects.push(...node.elapse(createTimerId('gossip')));
  }
  t.deepEqual(replies(effects), [{ kind: 'unknown', reason: 'timeout' }]);
});

test('a refusal by a replica with a newer record does not prove that it never applied the write', (t) => {
  const { node, key, replicas } = coordinator();
  const [message] = sends(node.request(REQUEST, { kind: 'create', key, value: 'a' })).map(
    (sent) => sent.message,
  );
  const own = message?.kind === 'replicate' ? message.record.version.counter : 0;
  const refused = (judgement: 'exists' | 'superseded', counter: number): Message => ({
    kind: 'replicated',
    request: REQUEST,
    judgement,
    version: { counter, writer: nodeId(9), incarnation: 1 },
  });
  const older = Math.max(0, own - 1);
  node.receive(replicas[0] ?? 0, refused('exists', older));
  // The replica applied the write and then a newer one, and replied again to a second copy of the message.
  node.receive(replicas[1] ?? 0, refused('superseded', own + 1));
  const last = node.receive(replicas[2] ?? 0, refused('exists', older));
  t.deepEqual(replies(last), [{ kind: 'unknown', reason: 'partial-write' }]);
});

/** A coordinator of a read that asks no more replicas than necessary. */
function sparing(nextReplicaTicks = CLASSIC.nextReplicaTicks) {
  const node = createIntroducer(6, { ...CLASSIC, readAsksAll: false, nextReplicaTicks });
  const key = node.findKey((replicas) => !replicas.includes(nodeId(1)));
  const [first = 0, second = 0, spare = 0] = [...node.node.getReplicas(key)].sort((a, b) => a - b);
  const effects = node.request(REQUEST, { kind: 'read', key });
  const hear = (from: number, record: StoredRecord | undefined) =>
    node.receive(from, { kind: 'fetched', request: REQUEST, record });
  return { node, first, second, spare, effects, hear };
}

test('a read that asks only as many replicas as needed ends with their replies', (t) => {
  const { first, second, effects, hear } = sparing();
  t.deepEqual(
    receivers(effects).toSorted((a, b) => a - b),
    [first, second],
  );
  t.deepEqual(replies(hear(first, recordAt(3))), []);
  t.deepEqual(kinds(hear(second, recordAt(3))), ['note', 'reply', 'cancel-timer']);
});

test('a spare replica is asked as soon as the replies of the others cannot be enough', (t) => {
  const { first, second, spare, hear } = sparing();
  t.deepEqual(receivers(hear(first, undefined)), []);
  t.deepEqual(receivers(hear(second, recordAt(3))), [spare]);
  t.deepEqual(replies(hear(spare, recordAt(3))), [{ kind: 'ok', value: 'v3' }]);
});

test('a spare replica is asked if the others are late, and the read then has the rest of its time-out', (t) => {
  const { node, first, spare, hear } = sparing();
  t.deepEqual(receivers(node.elapse(TIMEOUT)), [spare]);
  hear(first, recordAt(3));
  t.deepEqual(replies(hear(spare, recordAt(3))), [{ kind: 'ok', value: 'v3' }]);
  const late = sparing();
  late.node.elapse(TIMEOUT);
  t.deepEqual(replies(late.node.elapse(TIMEOUT)), [{ kind: 'failed', reason: 'unavailable' }]);
});

test('a read that has asked its spare replica early keeps its whole time-out', (t) => {
  const { node, first, second, spare, hear } = sparing();
  hear(first, undefined);
  hear(second, recordAt(3));
  t.like(node.elapse(TIMEOUT), [
    { kind: 'set-timer', after: CLASSIC.operationTimeoutTicks - CLASSIC.nextReplicaTicks },
  ]);
  t.deepEqual(replies(hear(spare, recordAt(3))), [{ kind: 'ok', value: 'v3' }]);
});

test('a read with a spare replica keeps its whole time-out in a new epoch', (t) => {
  const one = new AgreedNode([{ kind: 'epoch', epoch: epochOf(3, [1, 2, 3]), anew: false }], [1, 2, 3], {
    readAsksAll: false,
  });
  const timer = createTimerId('operation', 1);
  one.request({ kind: 'read', key: toKey('k') });
  one.adopt(epochOf(4, [1, 2, 3], [1, 2, 3, 4]));
  t.like(one.elapse(timer), [
    { kind: 'set-timer', after: DRILL.operationTimeoutTicks - DRILL.nextReplicaTicks },
  ]);
  t.deepEqual(replies(one.elapse(timer)), [{ kind: 'failed', reason: 'unavailable' }]);
});

test('a read that has no time to wait for a spare replica asks all at once', (t) => {
  const { effects } = sparing(CLASSIC.operationTimeoutTicks);
  t.deepEqual(kinds(effects), ['set-timer', 'fetch', 'fetch', 'fetch']);
});

test('with judgeByQuorum, replicas without a record let a create go on, also where they do not count for a read', (t) => {
  const node = createIntroducer(6, { ...CLASSIC, judgeByQuorum: true });
  const key = node.findKey((replicas) => !replicas.includes(nodeId(1)));
  const [first = 0, second = 0] = node.node.getReplicas(key);
  const absent: Message = { kind: 'fetched', request: REQUEST, record: undefined };
  node.request(REQUEST, { kind: 'create', key, value: 'a' });
  node.receive(first, absent);
  t.deepEqual(kinds(node.receive(second, absent)), ['replicate', 'replicate', 'replicate']);
});

test('a conditional write checks its precondition at the larger of R and W, and succeeds at W', (t) => {
  const node = createIntroducer(6, { ...CLASSIC, judgeByQuorum: true, readQuorum: 1, writeQuorum: 3 });
  const key = node.findKey((replicas) => !replicas.includes(nodeId(1)));
  const replicas = node.node.getReplicas(key);
  node.request(REQUEST, { kind: 'create', key, value: 'a' });
  const absent: Message = { kind: 'fetched', request: REQUEST, record: undefined };
  t.deepEqual(
    replicas.map((replica) => receivers(node.receive(replica, absent))),
    [[], [], replicas],
  );
  t.deepEqual(
    replicas.map((replica) => replies(node.receive(replica, replicated('applied'))).length),
    [0, 0, 1],
  );
});

test('a read chooses its record at R replicas, and returns it once W hold it', (t) => {
  const node = createIntroducer(6, { ...CLASSIC, readQuorum: 1, writeQuorum: 3 });
  const key = node.findKey((replicas) => !replicas.includes(nodeId(1)));
  node.request(REQUEST, { kind: 'read', key });
  const fetched = (nth: number): Message => ({
    kind: 'fetched',
    request: REQUEST,
    record: recordAt(3 + nth),
  });
  t.deepEqual(
    node.node.getReplicas(key).map((replica, nth) => replies(node.receive(replica, fetched(nth)))),
    [[], [], [{ kind: 'ok', value: 'v3' }]],
  );
});
