import test from 'ava';
import { nodeId } from '../../../src/base/model/ids.ts';
import { DuplicateArbiter, type StoreProcess } from '../../../src/store/simulated/duplicate-arbiter.ts';

const SILENCE_TICKS = 50;
const [N1, N2, N3] = [nodeId(1), nodeId(2), nodeId(3)];

/** Nodes 1 and 2, and host 3, which runs a second process of node 2 from tick 0 on. It is tick 200. */
function openWorld() {
  const state = { now: 0, known: 0, isUp: true };
  const arbiter = new DuplicateArbiter(() => state.now, SILENCE_TICKS);
  const processOf = (address: typeof N1, node = address): StoreProcess => ({
    address,
    node,
    nonce: address,
    isRightfulNode: (_, name) => name === state.known,
    isUp: () => address !== N2 || state.isUp,
  });
  const [one, two, copy] = [processOf(N1), processOf(N2), processOf(N3, N2)];
  for (const process of [one, two, copy]) arbiter.addProcess(process);
  state.now = 200;
  return { state, arbiter, one, two, copy };
}

test('of two processes that call themselves one node a peer hears the first, and sends to it', (t) => {
  const { arbiter, one } = openWorld();
  t.is(arbiter.acceptPacket(one, N3), N2);
  t.is(arbiter.acceptPacket(one, N2), 'duplicate');
  t.is(arbiter.findAddress(one, N2), N3);
});

for (const [why, change] of [
  ['is gone', { isUp: false }],
  ['was silent for long', { now: 200 + SILENCE_TICKS }],
  ['is remembered as an earlier process', { known: 3 }],
] as const)
  test(`a peer hears the second process when the first one ${why}`, (t) => {
    const { state, arbiter, one } = openWorld();
    t.is(arbiter.acceptPacket(one, N2), N2);
    t.is(arbiter.acceptPacket(one, N3), 'duplicate');
    Object.assign(state, change);
    t.is(arbiter.acceptPacket(one, N3), N2);
  });

test('two processes of one node do not hear each other, and nobody finds the node whose host runs another', (t) => {
  const { arbiter, one, two } = openWorld();
  t.is(arbiter.acceptPacket(two, N3), undefined);
  t.is(arbiter.findAddress(one, N3), undefined);
});

test('a process that has hung up is not heard for a while, so that the other one is', (t) => {
  const { state, arbiter, one, copy } = openWorld();
  t.is(arbiter.acceptPacket(one, N3), N2);
  arbiter.backOff(copy, 10);
  t.is(arbiter.acceptPacket(one, N3), undefined);
  t.is(arbiter.acceptPacket(one, N2), N2);
  state.now += 10;
  t.is(arbiter.acceptPacket(one, N3), 'duplicate');
});
