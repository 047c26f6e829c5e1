import test from 'ava';
import { key, nodeId, requestId } from '../../../../src/base/model/ids.ts';
import { ticks } from '../../../../src/base/model/time.ts';
import type { WatchEvent } from '../../../../src/base/model/watch-event.ts';
import { createTimerId } from '../../../../src/store/node/core/timer.ts';
import type { Message } from '../../../../src/store/node/message.ts';
import { CLASSIC } from '../../../../src/store/node/profiles.ts';
import { createIntroducer, type LoneNode } from '../lone-node.ts';
import { type Effect, sends } from '../recorded-effects.ts';
import { recordAt } from '../replication/records.ts';

const WATCH = requestId(7);
const selection = { prefix: 'k' };
const told = (effects: readonly Effect[]): readonly WatchEvent[] =>
  effects.flatMap((effect) =>
    effect.kind === 'deliver' && effect.event.kind === 'changed' ? [effect.event] : [],
  );
/** The nodes that got a message of this kind, ascending. */
const asked = (effects: readonly Effect[], kind: Message['kind']): readonly number[] =>
  sends(effects)
    .flatMap(({ to, message }) => (message.kind === kind ? [Number(to)] : []))
    .sort((one, other) => one - other);

/** A node that watches a key of which it is no replica itself. */
function watching(credit = 9): { readonly node: LoneNode; readonly of: ReturnType<typeof key> } {
  const node = createIntroducer(4);
  const of = node.findKey((replicas) => !replicas.includes(nodeId(1)));
  node.watch({ watch: WATCH, selection, credit });
  return { node, of };
}

const named = (of: ReturnType<typeof key>, counter: number, after = 0): Message => ({
  kind: 'followed',
  watch: WATCH,
  incarnation: 1,
  after,
  upTo: after + 1,
  changed: [{ key: of, version: recordAt(counter, 'v', of).version }],
});
const NO_CHANGES: Message = {
  kind: 'followed',
  watch: WATCH,
  incarnation: 1,
  after: 0,
  upTo: 0,
  changed: [],
};
const holding = (poll: number, of: ReturnType<typeof key>, counter: number): Message => ({
  kind: 'peeked',
  watch: WATCH,
  poll,
  absentKeys: [],
  records: [recordAt(counter, `v${counter}`, of)],
});

test('every member is asked for changes, and again in each interval', (t) => {
  const node = createIntroducer(4);
  t.deepEqual(asked(node.watch({ watch: WATCH, selection, credit: 1 }), 'follow'), [2, 3, 4]);
  t.deepEqual(asked(node.elapse(createTimerId('operation', WATCH)), 'follow'), [2, 3, 4]);
  node.unwatch(WATCH);
  t.deepEqual(node.elapse(createTimerId('operation', WATCH)), []);
});

test('a change is reported once, when a quorum holds it in one version', (t) => {
  const { node, of } = watching();
  t.deepEqual(asked(node.receive(2, named(of, 5)), 'peek'), [2, 3, 4]);
  t.deepEqual(told(node.receive(2, holding(1, of, 5))), []);
  t.deepEqual(told(node.receive(3, holding(1, of, 4))), []);
  const { version } = recordAt(5, 'v5', of);
  t.deepEqual(told(node.receive(4, holding(1, of, 5))), [{ kind: 'changed', key: of, value: 'v5', version }]);
  t.deepEqual(asked(node.receive(3, named(of, 5)), 'peek'), []);
});

test('the value before a change is not reported while the change has not reached a quorum', (t) => {
  const before = (of: ReturnType<typeof key>): Message => holding(1, of, 4);
  const nothing = (of: ReturnType<typeof key>): Message => ({
    kind: 'peeked',
    watch: WATCH,
    poll: 1,
    records: [],
    absentKeys: [of],
  });
  for (const [what, answer] of Object.entries({ before, nothing })) {
    const { node, of } = watching();
    node.receive(2, named(of, 5));
    t.deepEqual(told([...node.receive(3, answer(of)), ...node.receive(4, answer(of))]), [], what);
    t.deepEqual(asked(node.receive(3, named(of, 5)), 'peek'), [2, 3, 4]);
    node.receive(2, holding(2, of, 5));
    t.is(told(node.receive(3, holding(2, of, 5))).length, 1, what);
  }
});

test('a version that a quorum holds is reported, even if a replica has already seen a newer one', (t) => {
  const { node, of } = watching();
  node.receive(2, named(of, 5));
  node.receive(3, named(of, 4));
  node.receive(3, holding(1, of, 4));
  t.is(told(node.receive(4, holding(1, of, 4))).length, 1);
});

test('a version without a quorum is not reported, and is polled again in the next interval', (t) => {
  const { node, of } = watching();
  node.receive(2, named(of, 5));
  for (const [from, counter] of [
    [2, 5],
    [3, 4],
    [4, 3],
  ] as const)
    t.deepEqual(told(node.receive(from, holding(1, of, counter))), []);
  t.deepEqual(asked(node.elapse(createTimerId('operation', WATCH)), 'peek'), [2, 3, 4]);
  t.deepEqual(told(node.receive(2, holding(1, of, 5))), [], 'an answer to the poll before');
});

test('replicas are not polled until the client accepts events; then the newest version is reported, without those between', (t) => {
  const { node, of } = watching(0);
  t.deepEqual(asked(node.receive(2, named(of, 5)), 'peek'), []);
  t.deepEqual(asked(node.receive(2, named(of, 6, 1)), 'peek'), []);
  t.deepEqual(asked(node.wantMore(WATCH, 1), 'peek'), [2, 3, 4]);
  node.receive(2, holding(1, of, 6));
  t.deepEqual(
    told(node.receive(3, holding(1, of, 6))).map((event) => event.kind === 'changed' && event.value),
    ['v6'],
  );
});

test('a reply to an earlier request is ignored', (t) => {
  const { node, of } = watching();
  node.receive(2, named(of, 5));
  t.deepEqual(asked(node.receive(2, named(key('kk'), 6)), 'follow'), []);
});

test('when all changes have been reported, the client gets a position from which it can continue', (t) => {
  const { node, of } = watching();
  node.receive(2, named(of, 5));
  for (const member of [3, 4]) node.receive(member, NO_CHANGES);
  node.receive(2, holding(1, of, 5));
  const reached = node
    .receive(3, holding(1, of, 5))
    .flatMap((effect) =>
      effect.kind === 'deliver' && effect.event.kind === 'reached' ? [effect.event] : [],
    );
  t.deepEqual(reached, [
    {
      kind: 'reached',
      position: [
        { member: nodeId(1), incarnation: 1, upTo: 0 },
        { member: nodeId(2), incarnation: 1, upTo: 1 },
        { member: nodeId(3), incarnation: 1, upTo: 0 },
        { member: nodeId(4), incarnation: 1, upTo: 0 },
      ],
    },
  ]);
  const again = createIntroducer(4).watch({
    watch: WATCH,
    selection,
    credit: 1,
    after: reached[0]?.position ?? [],
  });
  t.deepEqual(
    sends(again).flatMap(({ message }) =>
      message.kind === 'follow' && message.limit > 0 ? [message.after] : [],
    ),
    [1, 0, 0],
  );
});

test('a watch for new changes begins when all present members have sent their position, and misses nothing after that', (t) => {
  const node = createIntroducer(3);
  const limits = (effects: readonly Effect[]) =>
    sends(effects).flatMap(({ message }) => (message.kind === 'follow' ? [message.limit] : []));
  const reached = (effects: readonly Effect[]) =>
    effects.filter((effect) => effect.kind === 'deliver' && effect.event.kind === 'reached').length;
  const at = (upTo: number): Message => ({
    kind: 'followed',
    watch: WATCH,
    incarnation: 1,
    after: upTo,
    upTo,
    changed: [],
  });
  t.deepEqual(limits(node.watch({ watch: WATCH, selection, credit: 9, fromNow: true })), [0, 0]);
  t.is(reached(node.receive(2, at(40))), 0);
  t.is(reached(node.receive(3, at(41))), 1);

  const short = createIntroducer(3);
  short.watch({ watch: WATCH, selection, credit: 9, fromNow: true });
  for (let tick = 0; tick <= CLASSIC.suspectAfterTicks; tick += 1) {
    short.now += 1;
    short.elapse(createTimerId('gossip'));
  }
  t.is(reached(short.receive(2, at(40))), 1, 'who is away holds nobody up');
  short.receive(3, at(41));
  const asked = sends(short.elapse(createTimerId('operation', WATCH)));
  t.deepEqual(
    asked.map(({ message }) => message.kind === 'follow' && [message.after, message.limit]),
    [
      [40, 64],
      [0, 64],
    ],
    'what it said too late would hide what it took since',
  );
});

test('a request with limit 0 returns the end of the changes', (t) => {
  const node = createIntroducer(4);
  node.receive(3, { kind: 'store', request: undefined, records: [recordAt(5, 'v', key('k1'))] });
  node.syncDisk();
  const question = { kind: 'follow', watch: WATCH, selection, incarnation: 0, after: 0 } as const;
  const answers = sends([
    ...node.receive(2, { ...question, limit: 0 }),
    ...node.receive(2, { ...question, limit: 9 }),
  ]);
  t.deepEqual(
    answers.map(
      ({ message }) => message.kind === 'followed' && [message.after, message.upTo, message.changed.length],
    ),
    [
      [1, 1, 0],
      [0, 1, 1],
    ],
  );
});

test('a replica reports durable changes to every waiting watch, once', (t) => {
  const node = createIntroducer(4);
  const follow = (after: number, incarnation = 1): Message => ({
    kind: 'follow',
    watch: WATCH,
    selection,
    incarnation,
    after,
    limit: 2,
  });
  const answers = (effects: readonly Effect[]) =>
    sends(effects).flatMap(({ message }) =>
      message.kind === 'followed' ? [[message.upTo, ...message.changed.map((one) => one.key)]] : [],
    );
  t.deepEqual(answers(node.receive(2, follow(0, 0))), [[0]]);
  t.deepEqual(answers(node.receive(2, follow(0))), []);
  node.receive(3, { kind: 'store', request: undefined, records: [recordAt(5, 'v', key('k1'))] });
  node.receive(3, { kind: 'store', request: undefined, records: [recordAt(5, 'v', key('other'))] });
  t.deepEqual(answers(node.syncDisk()), [[2, 'k1']]);
  node.receive(3, { kind: 'store', request: undefined, records: [recordAt(6, 'v', key('k1'))] });
  t.deepEqual(answers(node.syncDisk()), []);
  t.deepEqual(answers(node.receive(2, follow(2))), [[3, 'k1']]);
  node.receive(2, follow(3));
  node.now += 4 * CLASSIC.watchIntervalTicks;
  node.receive(3, { kind: 'store', request: undefined, records: [recordAt(7, 'v', key('k1'))] });
  t.deepEqual(answers(node.syncDisk()), [], 'who asks no more is forgotten');
});

test('a watch without changes reports its position every minute, so that it does not expire', (t) => {
  const node = createIntroducer(4, { ...CLASSIC, watchIntervalTicks: ticks(6_000) });
  node.watch({ watch: WATCH, selection, credit: 1 });
  for (const member of [2, 3, 4]) node.receive(member, NO_CHANGES);
  const intervals = Array.from({ length: 25 }, (_, nth) => nth + 1).filter(() =>
    node
      .elapse(createTimerId('operation', WATCH))
      .some((effect) => effect.kind === 'deliver' && effect.event.kind === 'reached'),
  );
  t.deepEqual(intervals, [10, 20]);
});

const countPositions = (effects: readonly Effect[]): number =>
  effects.filter((effect) => effect.kind === 'deliver' && effect.event.kind === 'reached').length;

test('a watch of no keys sends one position, when all members have replied', (t) => {
  const { node } = watching();
  t.deepEqual(
    [2, 3, 4, 4].map((member) => countPositions(node.receive(member, NO_CHANGES))),
    [0, 0, 1, 0],
  );
});

test('a watch sends no position while it has heard from no quorum', (t) => {
  const node = createIntroducer(3);
  for (let tick = 0; tick <= CLASSIC.suspectAfterTicks; tick += 1) {
    node.now += 1;
    node.elapse(createTimerId('gossip'));
  }
  t.is(countPositions(node.watch({ watch: WATCH, selection, credit: 9 })), 0);
  t.is(countPositions(node.receive(2, NO_CHANGES)), 1);
});

test('a key that changes during every poll does not hold back the position', (t) => {
  const { node, of } = watching();
  node.receive(2, named(of, 5));
  for (const member of [3, 4]) node.receive(member, NO_CHANGES);
  const positions = [1, 2].map((poll) => {
    node.receive(2, named(of, 5 + poll, poll));
    node.receive(2, holding(poll, of, 4 + poll));
    return countPositions(node.receive(3, holding(poll, of, 4 + poll)));
  });
  t.deepEqual(positions, [0, 1]);
});

const TIMER = createTimerId('operation', WATCH);
const LARGE = 'x'.repeat(600_000);
const peekedKeys = (effects: readonly Effect[]): readonly string[] =>
  sends(effects).flatMap(({ message }) => (message.kind === 'peek' ? message.keys : []));
const EMPTY_REPLY = { kind: 'peeked', watch: WATCH, poll: 1, records: [], absentKeys: [] } as const;

test('a slow poll stays open, and no value is requested twice', (t) => {
  const { node, of } = watching();
  node.receive(2, named(of, 5));
  node.receive(2, holding(1, of, 5));
  for (let interval = 0; interval < 5; interval += 1) t.deepEqual(peekedKeys(node.elapse(TIMER)), []);
  t.is(told(node.receive(3, holding(1, of, 5))).length, 1);
});

test('a key is polled again once a probe has shown that a reply is lost, and the old poll then counts no more', (t) => {
  const { node, of } = watching();
  node.receive(2, named(of, 5));
  node.receive(2, holding(1, of, 5));
  t.deepEqual(asked(node.elapse(TIMER), 'peek'), [3, 4]);
  node.receive(3, EMPTY_REPLY);
  t.deepEqual(peekedKeys(node.elapse(TIMER)), [of, of, of]);
  node.receive(2, holding(2, of, 5));
  t.deepEqual(told(node.receive(4, holding(1, of, 5))), []);
  t.is(told(node.receive(3, holding(2, of, 5))).length, 1);
});

test('a key whose replicas are silent holds up other keys for one interval only', (t) => {
  const { node, of } = watching();
  node.receive(2, named(of, 5));
  t.deepEqual(peekedKeys(node.receive(2, named(key('kk'), 6, 1))), []);
  t.true(peekedKeys(node.elapse(TIMER)).includes('kk'));
});

test('after a large value, the next poll waits for the client', (t) => {
  const { node, of } = watching();
  node.receive(2, named(of, 5));
  for (const from of [2, 3]) node.receive(from, { ...EMPTY_REPLY, records: [recordAt(5, LARGE, of)] });
  t.deepEqual(peekedKeys(node.receive(2, named(of, 6, 1))), []);
  t.true(peekedKeys(node.wantMore(WATCH, 1)).includes(of));
});

test('a replica ends its reply after a large value', (t) => {
  const node = createIntroducer(3);
  const keys = [key('k1'), key('k2')];
  node.receive(3, { kind: 'store', request: undefined, records: keys.map((one) => recordAt(5, LARGE, one)) });
  node.syncDisk();
  const replies = sends(node.receive(2, { kind: 'peek', watch: WATCH, poll: 1, keys }));
  t.deepEqual(
    replies.map(
      ({ message }) => message.kind === 'peeked' && [message.records.length, message.absentKeys.length],
    ),
    [[1, 0]],
  );
});
