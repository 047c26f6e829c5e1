import test from 'ava';
import { nodeId, requestId } from '../../../../src/base/model/ids.ts';
import type { StoredRecord } from '../../../../src/base/model/record.ts';
import type { Version } from '../../../../src/base/model/version.ts';
import type { Message } from '../../../../src/store/node/message.ts';
import { DRILL } from '../../../../src/store/node/profiles.ts';
import { TIMERS } from '../../../../src/store/node/timer.ts';
import { createIntroducer, LoneNode } from '../lone-node.ts';
import { type Effect, kinds, sends } from '../recorded-effects.ts';
import { recordAt, SOME_KEY } from './records.ts';

const REQUEST = requestId(3);
const REPLICAS = [1, 2, 3].map(nodeId);
const at = (counter: number): Version => recordAt(counter).version;
const prepare = (counter: number): Message => ({
  kind: 'prepare',
  request: REQUEST,
  key: SOME_KEY,
  ballot: at(counter),
});
const accept = (counter: number): Message => ({
  kind: 'accept',
  request: REQUEST,
  verb: 'put',
  record: recordAt(counter),
  replicas: REPLICAS,
});
const write = (record: StoredRecord, atomic: boolean): Message => {
  const message = { kind: 'replicate', request: REQUEST, verb: 'put', record, replicas: REPLICAS } as const;
  return atomic ? { ...message, atomic } : message;
};

/** A replica that has promised a ballot, durably. */
function promisedTo(counter: number, settings = DRILL): LoneNode {
  const replica = createIntroducer(3, { ...settings, rememberMembers: false });
  replica.receive(2, prepare(counter));
  replica.syncDisk();
  return replica;
}

test('a promise is durable before it is sent, and reports the present record', (t) => {
  const replica = createIntroducer(3, { ...DRILL, rememberMembers: false });
  replica.receive(2, accept(5));
  replica.syncDisk();
  t.deepEqual(kinds(replica.receive(3, prepare(8))), ['append', 'set-timer']);
  const told = sends(replica.syncDisk())[0]?.message;
  t.deepEqual(told, { kind: 'promised', request: REQUEST, ballot: at(8), record: recordAt(5) });
});

const BELOW: readonly (readonly [who: string, message: Message, answer: object])[] = [
  ['an older ballot', prepare(4), { kind: 'promised', higher: at(8) }],
  ['a proposal', accept(4), { kind: 'accepted', higher: at(8) }],
  [
    'a client’s write',
    write(recordAt(4), false),
    { kind: 'replicated', judgement: 'promised', version: at(8) },
  ],
  ['an atomic write', write(recordAt(4), true), { kind: 'replicated', judgement: 'promised' }],
  [
    'a write-back',
    { kind: 'store', request: REQUEST, records: [recordAt(4)] },
    { kind: 'stored', promised: at(8) },
  ],
];

for (const [who, message, answer] of BELOW) {
  test(`a promise is kept against ${who}`, (t) => {
    const replica = promisedTo(8);
    const effects = replica.receive(3, message);
    t.like(sends(effects).find(({ to }) => to === nodeId(3))?.message, answer);
    t.false(kinds(effects).includes('append'));
  });
}

test('a repair below a promise is refused, and the value is proposed again instead', (t) => {
  const replica = promisedTo(8);
  const effects = sends(replica.receive(3, { kind: 'store', request: undefined, records: [recordAt(4)] }));
  t.deepEqual(effects.find(({ message }) => message.kind === 'offered')?.message, {
    kind: 'offered',
    held: [],
    wanted: [],
  });
  const asked = effects.map(({ message }) => message).find((message) => message.kind === 'prepare');
  t.true(asked?.kind === 'prepare' && asked.request === undefined && asked.ballot.counter > 8);
});

test('a replica with a newer record acknowledges an atomic write, unless it has ever promised a ballot', (t) => {
  const plain = createIntroducer(3, { ...DRILL, rememberMembers: false });
  plain.receive(2, write(recordAt(9), false));
  plain.syncDisk();
  t.like(sends(plain.receive(3, write(recordAt(4), true)))[0]?.message, { judgement: 'applied' });
  t.like(sends(plain.receive(3, write(recordAt(5), false)))[0]?.message, { judgement: 'superseded' });
  const register = promisedTo(2);
  register.receive(2, write(recordAt(9), false));
  register.syncDisk();
  t.like(sends(register.receive(3, write(recordAt(4), true)))[0]?.message, { judgement: 'promised' });
});

test('a repeated proposal is accepted once, whatever was promised in between', (t) => {
  const replica = promisedTo(4);
  replica.receive(2, accept(4));
  replica.syncDisk();
  replica.receive(2, prepare(8));
  replica.syncDisk();
  const effects = replica.receive(2, accept(4));
  t.deepEqual(sends(effects)[0]?.message, { kind: 'accepted', request: REQUEST, ballot: at(4) });
  t.false(kinds(effects).includes('append'));
});

test('a promise and its counter survive a restart', (t) => {
  const entries = [{ kind: 'promise', key: SOME_KEY, ballot: at(900) }] as const;
  const replica = new LoneNode(1, 1, { ...DRILL, rememberMembers: false }, { entries, nextIndex: 1 });
  replica.start();
  for (const id of [2, 3]) replica.receive(id, { kind: 'join', incarnation: 1, beat: 1 });
  replica.syncDisk();
  t.like(sends(replica.receive(2, prepare(899)))[0]?.message, { higher: at(900) });
  const asked = sends(replica.request(7, { kind: 'put', key: SOME_KEY, value: 'a', level: 'cas' }));
  const [first] = asked.map(({ message }) => message);
  t.true(first?.kind === 'prepare' && first.ballot.counter > 900);
});

test('without promises a replica accepts lower ballots, which reproduces the bug', (t) => {
  const replica = promisedTo(8, { ...DRILL, keepPromises: false });
  t.true(kinds(replica.receive(3, accept(4))).includes('append'));
});

test('an accept promises the next ballot durably, unless it is refused or repeated', (t) => {
  const replica = promisedTo(8);
  const getReply = (message: Message) => sends(replica.receive(2, message))[0]?.message;
  const preparing = { ...accept(8), nextBallot: at(12) };
  t.like(getReply({ ...accept(4), nextBallot: at(20) }), { higher: at(8), nextBallot: undefined });
  t.is(getReply(preparing), undefined);
  t.like(sends(replica.syncDisk())[0]?.message, { kind: 'accepted', nextBallot: at(12) });
  t.like(getReply(prepare(10)), { higher: at(12) });
  t.like(getReply(preparing), { kind: 'accepted', nextBallot: undefined });
});

const promisedBallots = (effects: readonly Effect[]) =>
  sends(effects).flatMap(({ message }) =>
    message.kind === 'promised' && message.higher === undefined ? [message.ballot.counter] : [],
  );

function prepareOf(writer: number, counter: number): Message {
  return {
    kind: 'prepare',
    request: REQUEST,
    key: SOME_KEY,
    ballot: { ...at(counter), writer: nodeId(writer) },
  };
}

/** A replica that has promised ballot 8 to node 2, while ballot 12 of node 3 waits. */
function withWaitingBallot(): LoneNode {
  const replica = createIntroducer(4, { ...DRILL, rememberMembers: false });
  replica.receive(2, prepareOf(2, 8));
  replica.receive(3, prepareOf(3, 12));
  return replica;
}

test('a higher ballot waits until the promised one is accepted, and then builds on it', (t) => {
  const replica = withWaitingBallot();
  t.deepEqual(promisedBallots(replica.syncDisk()), [8]);
  const record = { ...recordAt(8), version: { ...at(8), writer: nodeId(2) } };
  replica.receive(2, { kind: 'accept', request: REQUEST, verb: 'put', record, replicas: REPLICAS });
  const [accepted, promised] = sends(replica.syncDisk()).map(({ message }) => message);
  t.deepEqual(accepted, { kind: 'accepted', request: REQUEST, ballot: record.version });
  t.like(promised, { kind: 'promised', ballot: { counter: 12 }, higher: undefined, record });
});

test('a ballot whose accept does not come loses its turn', (t) => {
  const replica = withWaitingBallot();
  replica.syncDisk();
  replica.now += DRILL.ballotBackoffTicks;
  replica.elapse(TIMERS.turns);
  t.deepEqual(promisedBallots(replica.syncDisk()), [12]);
});

test('a ballot below a waiting one is refused, so that a slow clock cannot jump the queue', (t) => {
  const [refusal] = sends(withWaitingBallot().receive(4, prepareOf(4, 10)));
  t.like(refusal?.message, { kind: 'promised', higher: { counter: 12 } });
});
