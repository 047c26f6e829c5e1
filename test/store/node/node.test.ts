import test from 'ava';
import { InvariantError } from '../../../src/base/lib/assert.ts';
import { nodeId } from '../../../src/base/model/ids.ts';
import { DEFAULT_SEAT } from '../../../src/store/node/core/membership/seat.ts';
import { createTimerId } from '../../../src/store/node/core/timer.ts';
import type { Message } from '../../../src/store/node/message.ts';
import { CLASSIC, LAN } from '../../../src/store/node/profiles.ts';
import { freezeDeep, hashArrays } from './freeze.ts';
import { createIntroducer, LoneNode } from './lone-node.ts';
import { type Effect, kinds, sends } from './recorded-effects.ts';

/** Inputs after which the node has met others, coordinated operations, stored records, and lost a member. */
function playInputs(node: LoneNode): readonly Effect[] {
  const effects = [...node.start()];
  for (let id = 2; id <= 5; id += 1)
    effects.push(...node.receive(id, { kind: 'join', incarnation: 1, beat: 1 }));
  const key = node.findKey((replicas) => replicas.includes(nodeId(1)));
  effects.push(...node.request(0, { kind: 'create', key, value: 'a' }), ...node.appended(0));
  for (node.now = 1; node.now < 40; node.now += 1) {
    effects.push(...node.receive(2, { kind: 'join', incarnation: 1, beat: node.now + 1 }));
    effects.push(...node.elapse(createTimerId('gossip')), ...node.elapse(createTimerId('stabilize')));
  }
  return effects;
}

test('the same inputs in the same order give the same effects', (t) => {
  t.deepEqual(playInputs(new LoneNode(1, 1)), playInputs(new LoneNode(1, 1)));
});

test('a node sends no message to itself through the driver', (t) => {
  const to = sends(playInputs(new LoneNode(1, 1))).map((sent) => Number(sent.to));
  t.true(to.length > 50);
  t.false(to.includes(1));
});

test('a node never changes a message after sending it', (t) => {
  const node = new LoneNode(1, 1);
  const early = [
    ...sends(node.start()),
    ...sends(node.receive(2, { kind: 'join', incarnation: 1, beat: 1 })),
  ];
  const messages: readonly Message[] = early.map(({ message }) => message);
  const before = messages.map(hashArrays);
  playInputs(node);
  t.deepEqual(messages.map(hashArrays), before);
});

test('an operation fails at its time-out if all other replicas are dead', (t) => {
  const node = createIntroducer(3);
  const key = node.findKey(() => true);
  const asked = node.request(9, { kind: 'read', key });
  t.deepEqual(
    kinds(asked)
      .filter((kind) => kind !== 'note')
      .sort(),
    ['fetch', 'fetch', 'set-timer'],
  );
  node.now += 30;
  const ended = node.elapse(createTimerId('operation', 9));
  t.deepEqual(ended.at(-1), {
    kind: 'reply',
    request: 9,
    outcome: { kind: 'failed', reason: 'unavailable' },
  } as Effect);
  t.deepEqual(node.elapse(createTimerId('operation', 9)), []);
});

test('freezing covers every part of a message, except numbers in typed arrays, which are hashed', (t) => {
  const message = freezeDeep({ a: { b: [{ c: 1 }] }, words: Int32Array.of(1, 2) });
  t.true(Object.isFrozen(message.a.b[0]));
  const before = hashArrays(message);
  message.words[1] = 3;
  t.not(hashArrays(message), before);
});

test('a node that restarts knows the replicas of a key when it has heard the incarnations of a quorum', (t) => {
  const members = [2, 3].map((id) => ({
    kind: 'member' as const,
    member: nodeId(id),
    present: true,
    seat: DEFAULT_SEAT,
  }));
  const node = new LoneNode(1, 1, LAN, { entries: members, nextIndex: 2 });
  node.start();
  const key = node.findKey((replicas) => replicas.length === 3);
  t.false(node.node.knowsReplicas(key));
  node.receive(2, { kind: 'join', incarnation: 4, beat: 1 });
  t.true(node.node.knowsReplicas(key));
});

for (const detector of ['heartbeat', 'waves', 'swim'] as const) {
  test(`a message that no part handles is an assertion, with the detector ${detector}`, (t) => {
    const node = new LoneNode(1, 1, { ...CLASSIC, detector });
    node.start();
    const unknown = { kind: 'pull' } as unknown as Message;
    t.throws(() => node.receive(2, unknown), { instanceOf: InvariantError, message: /pull/ });
  });
}
