import test from 'ava';
import { nodeId } from '../../../src/core/ids.ts';
import type { StoreProcess } from '../../../src/hosted/store/connections.ts';
import { Connections } from '../../../src/hosted/store/connections.ts';

const SILENCE_TICKS = 50;
const [N1, N2, N3] = [nodeId(1), nodeId(2), nodeId(3)];

/** Nodes 1 and 2, and host 3, which runs a second process of node 2 from tick 0 on. It is tick 200. */
function openWorld() {
  const state = { now: 0, known: 0, isUp: true };
  const connections = new Connections(() => state.now, SILENCE_TICKS);
  const processOf = (address: typeof N1, node = address): StoreProcess => ({
    address,
    node,
    nonce: address,
    isKnown: (_, name) => name === state.known,
    isUp: () => address !== N2 || state.isUp,
  });
  const [one, two, copy] = [processOf(N1), processOf(N2), processOf(N3, N2)];
  for (const process of [one, two, copy]) connections.addProcess(process);
  state.now = 200;
  return { state, connections, one, two, copy };
}

test('of two processes that call themselves one node a peer hears the first, and sends to it', (t) => {
  const { connections, one } = openWorld();
  t.is(connections.identifySender(one, N3), N2);
  t.is(connections.identifySender(one, N2), 'duplicate');
  t.is(connections.findAddress(one, N2), N3);
});

for (const [why, change] of [
  ['is gone', { isUp: false }],
  ['was silent for long', { now: 200 + SILENCE_TICKS }],
  ['is remembered as an earlier process', { known: 3 }],
] as const)
  test(`a peer hears the second process when the first one ${why}`, (t) => {
    const { state, connections, one } = openWorld();
    t.is(connections.identifySender(one, N2), N2);
    t.is(connections.identifySender(one, N3), 'duplicate');
    Object.assign(state, change);
    t.is(connections.identifySender(one, N3), N2);
  });

test('two processes of one node do not hear each other, and nobody finds the node whose host runs another', (t) => {
  const { connections, one, two } = openWorld();
  t.is(connections.identifySender(two, N3), undefined);
  t.is(connections.findAddress(one, N3), undefined);
});

test('a process that has hung up is not heard for a while, so that the other one is', (t) => {
  const { state, connections, one, copy } = openWorld();
  t.is(connections.identifySender(one, N3), N2);
  connections.closeAll(copy, 10);
  t.is(connections.identifySender(one, N3), undefined);
  t.is(connections.identifySender(one, N2), N2);
  state.now += 10;
  t.is(connections.identifySender(one, N3), 'duplicate');
});
