import test from 'ava';
import { openStream } from '../../../../src/base/lib/random.ts';
import { nodeId } from '../../../../src/base/model/ids.ts';
import { tick } from '../../../../src/base/model/time.ts';
import { createTimerId } from '../../../../src/store/node/core/timer.ts';
import { GatedNode } from '../../../../src/store/node/identity/gated-node.ts';
import type { Input } from '../../../../src/store/node/input.ts';
import type { Message } from '../../../../src/store/node/message.ts';
import { LAN } from '../../../../src/store/node/profiles.ts';
import { EMPTY_LOG } from '../empty-log.ts';
import { epochOf } from '../ownership/epochs.ts';
import { kinds, RecordedEffects, sends } from '../recorded-effects.ts';

/** Node 3, which knows only node 2. What it writes is durable at once. */
function openNewcomer() {
  const effects = new RecordedEffects();
  const now = tick(0);
  const options = {
    id: nodeId(3),
    incarnation: 1,
    nonce: 9,
    introducers: [nodeId(2)],
    settings: LAN,
    openStream: (name: string) => openStream(1, name),
    recovered: EMPTY_LOG,
  };
  const newcomer = new GatedNode(options, now);
  const step = (input: Input) => {
    newcomer.step(input, effects);
    const first = effects.take();
    const index = first.reduce((last, effect) => (effect.kind === 'append' ? effect.index : last), -1);
    if (index >= 0) newcomer.step({ kind: 'appended', now, index }, effects);
    return [...first, ...effects.take()];
  };
  const hear = (from: number, message: Message) =>
    step({ kind: 'received', now, from: nodeId(from), message });
  const elapse = () => step({ kind: 'elapsed', now, timer: createTimerId('ring') });
  return { newcomer, start: () => step({ kind: 'started', now }), hear, elapse };
}

const granted = {
  kind: 'claimed',
  claimant: { incarnation: 1, nonce: 9 },
  verdict: 'granted',
  newestIncarnation: 1,
} as const;

test('a new process that was granted by a node without a ring goes on asking for the ring', (t) => {
  const { newcomer, start, hear, elapse } = openNewcomer();
  start();
  hear(2, granted);
  t.is(newcomer.node, undefined);
  t.deepEqual(
    sends(elapse()).map(({ to, message }) => [Number(to), message.kind]),
    [[2, 'epoch']],
  );
  hear(2, { kind: 'ring', epoch: epochOf(1, [1, 2]) });
  t.true(
    sends(elapse()).some(({ to, message }) => to === 1 && message.kind === 'claim'),
    'the other owner is asked',
  );
  hear(1, granted);
  t.not(newcomer.node, undefined);
});

test('a process that is not granted yet judges claims, sends and requests the ring, and does nothing else', (t) => {
  const { start, hear } = openNewcomer();
  start();
  const claim = { kind: 'claim', claimant: { incarnation: 1, nonce: 8 }, logLength: 0 } as const;
  t.true(kinds(hear(1, claim)).includes('claimed'));
  t.deepEqual(kinds(hear(1, { kind: 'epoch', number: 4 })), ['ring-wanted']);
  hear(1, { kind: 'ring', epoch: epochOf(4, [1, 2, 3]) });
  t.deepEqual(kinds(hear(1, { kind: 'epoch', number: 3 })), ['ring']);
  t.deepEqual(kinds(hear(1, { kind: 'ring-wanted' })), ['ring']);
  t.deepEqual(hear(1, { kind: 'join', incarnation: 1, beat: 1 }), []);
});

test('a granted process goes on judging claims', (t) => {
  const { newcomer, start, hear } = openNewcomer();
  start();
  hear(2, { kind: 'ring', epoch: epochOf(1, [1, 2]) });
  hear(2, granted);
  hear(1, granted);
  t.not(newcomer.node, undefined);
  const claim = { kind: 'claim', claimant: { incarnation: 1, nonce: 8 }, logLength: 0 } as const;
  t.true(kinds(hear(4, claim)).includes('claimed'));
});
