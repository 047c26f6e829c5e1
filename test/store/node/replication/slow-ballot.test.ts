import test from 'ava';
import { must } from '../../../../src/base/lib/assert.ts';
import { nodeId, requestId } from '../../../../src/base/model/ids.ts';
import { createTimerId } from '../../../../src/store/node/core/timer.ts';
import type { Message } from '../../../../src/store/node/message.ts';
import { CLASSIC } from '../../../../src/store/node/profiles.ts';
import { createIntroducer } from '../lone-node.ts';
import { type Effect, sends } from '../recorded-effects.ts';

const request = requestId(0);
const describe = (effects: readonly Effect[]): readonly string[] =>
  sends(effects)
    .map(({ to, message }) => `${message.kind} ${to}`)
    .sort();

/** A node that has sent `prepare` for a key of which it is no replica. */
function beginBallot() {
  const node = createIntroducer(4);
  const key = node.findKey((replicas) => !replicas.includes(nodeId(1)));
  const [sent] = sends(node.requestMany(request, [{ kind: 'cas', key, expected: null, value: 'v' }]));
  const ballot = must(sent?.message.kind === 'prepare' ? sent.message.ballot : undefined, 'ballot');
  const timeOut = (): readonly Effect[] => {
    node.now += CLASSIC.ballotPatienceTicks;
    return node.elapse(createTimerId('register', 0));
  };
  return {
    node,
    ballot,
    timeOut,
    promised: { kind: 'promised', request, ballot, record: undefined } as const,
  };
}

test('a timeout keeps both phases open, and a late promise is no acceptance', (t) => {
  const { node, ballot, timeOut, promised } = beginBallot();
  const accepted: Message = { kind: 'accepted', request, ballot };
  node.receive(2, promised);
  t.deepEqual(describe(timeOut()), ['prepare 3', 'prepare 4']);
  t.deepEqual(node.receive(2, promised), []);
  t.deepEqual(describe(node.receive(3, promised)), ['accept 2', 'accept 3', 'accept 4']);
  node.receive(2, accepted);
  t.deepEqual(node.receive(4, promised), []);
  t.deepEqual(describe(timeOut()), ['accept 3', 'accept 4']);
  t.true(node.receive(4, accepted).some(({ kind }) => kind === 'reply'));
});

test('after a refusal, a timeout begins a new ballot, for which old promises do not count', (t) => {
  const { node, ballot, timeOut, promised } = beginBallot();
  node.receive(2, { ...promised, higher: { ...ballot, counter: ballot.counter + 1 } });
  t.deepEqual(describe(timeOut()), ['prepare 2', 'prepare 3', 'prepare 4']);
  t.deepEqual([...node.receive(3, promised), ...node.receive(4, promised)], []);
});
