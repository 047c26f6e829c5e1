import test from 'ava';
import { must } from '../../../../src/base/lib/assert.ts';
import { nodeId } from '../../../../src/base/model/ids.ts';
import type { Epoch } from '../../../../src/store/node/ownership/epoch.ts';
import { cancelChange } from '../../../../src/store/node/ownership/next-epoch.ts';
import { TIMERS } from '../../../../src/store/node/timer.ts';
import { type Effect, sends } from '../recorded-effects.ts';
import { AgreedNode } from './agreed-node.ts';
import { epochOf } from './epochs.ts';

const PENDING = epochOf(2, [1, 2, 3], [1, 2]);
const paused = (number: number): Epoch => ({ ...PENDING, number, paused: true });
const startIn = (epoch: Epoch) => new AgreedNode([{ kind: 'epoch', epoch, anew: false }]);

/** Lets node 2 vote for the ballot that `effects` begin. It has accepted `earlier` before, if that is given. */
function vote(one: AgreedNode, effects: readonly Effect[], earlier?: Epoch): void {
  const prepares = sends(effects).flatMap(({ message }) =>
    message.kind === 'prepare-epoch' ? [message] : [],
  );
  const { slot, ballot } = must(prepares[0], 'a ballot');
  const accepted = earlier && { accepted: { ballot: { ...ballot, counter: 0 }, epoch: earlier } };
  one.syncDisk();
  const replies = sends(one.receive(2, { kind: 'epoch-promised', slot, ballot, ...accepted }));
  if (!replies.some(({ message }) => message.kind === 'accept-epoch')) return;
  one.syncDisk();
  one.receive(2, { kind: 'epoch-accepted', slot, ballot });
  one.syncDisk();
}

for (const [action, outdated, newest, result] of [
  ['halt', paused(3), { ...PENDING, number: 4 }, paused(5)],
  ['go-on', PENDING, paused(5), { ...PENDING, number: 6 }],
  ['cancel', PENDING, paused(3), cancelChange(paused(3))],
] as const)
  test(`${action} at an outdated node is done only when the newest epoch shows it`, (t) => {
    const one = startIn(outdated);
    one.requestAction(action);
    one.syncDisk();
    one.adopt(newest);
    t.is(one.node.ringActionOutcome, undefined);
    vote(one, one.elapse(TIMERS.ring));
    t.deepEqual([one.node.ringActionOutcome, one.node.epoch], ['done', result]);
  });

test('an action that changes nothing needs a majority each time, but no epoch', (t) => {
  const one = startIn(PENDING);
  vote(one, one.requestAction('go-on'));
  t.deepEqual([one.node.ringActionOutcome, one.node.epoch], ['done', PENDING]);
  one.requestAction('go-on');
  one.syncDisk();
  one.now = 10_000;
  one.elapse(TIMERS.ring);
  t.is(one.node.ringActionOutcome, 'unknown');
});

test('a go-on also ends a halt that is decided, but that no voter has adopted yet', (t) => {
  const one = startIn(PENDING);
  vote(one, one.requestAction('go-on'), paused(3));
  t.is(one.node.ringActionOutcome, undefined);
  vote(one, one.elapse(TIMERS.ring));
  t.deepEqual([one.node.ringActionOutcome, one.node.epoch], ['done', { ...PENDING, number: 4 }]);
});

test('a cancel fails if the change was completed, merely rolled back, or followed by another one', (t) => {
  for (const epoch of [epochOf(3, [1, 2]), epochOf(3, [1, 2, 3]), epochOf(4, [1, 2], [1, 2, 4])]) {
    const one = startIn(PENDING);
    one.requestAction('cancel');
    one.adopt(epoch);
    t.is(one.node.ringActionOutcome, 'nothing-pending');
  }
});

test('a confirmation finds a cancellation that would void a removal', (t) => {
  const one = startIn(PENDING);
  const cancelled = cancelChange(PENDING);
  vote(one, one.requestAction('confirm'), cancelled);
  t.deepEqual([one.node.ringActionOutcome, one.node.epoch], ['done', cancelled]);
  one.requestChange({ kind: 'leave', node: nodeId(3), epoch: 3 });
  t.true(one.node.hasUnsyncedRingRequest);
  one.syncDisk();
  t.false(one.node.hasUnsyncedRingRequest);
  vote(one, one.requestAction('confirm'));
  t.deepEqual([one.node.ringActionOutcome, one.node.epoch], ['done', cancelled]);
});
