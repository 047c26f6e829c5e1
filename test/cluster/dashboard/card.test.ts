import test from 'ava';
import { createCards, findLostOwners } from '../../../src/cluster/dashboard/card.ts';
import type { NodeStatus, ProcessInfo } from '../../../src/cluster/dashboard/updates.ts';
import { processes, self } from './cluster-state.ts';

test("a card's state follows from its process and from the node's answer", (t) => {
  const getState = (process: Partial<ProcessInfo>, answer?: Partial<NodeStatus>) => {
    const update = processes(['online']);
    const [address, status] = self(1, [1]);
    return createCards({
      update: { ...update, nodes: update.nodes.map((node) => ({ ...node, ...process })) },
      statuses: new Map(answer && [[address, { ...status, ...answer }]]),
    })[0]?.nodeState;
  };
  t.is(getState({}, {}), 'up');
  t.is(getState({}, { status: 'not_ready', recovering: false }), 'up');
  t.is(getState({}, { status: 'not_ready', recovering: true }), 'recovering');
  t.is(getState({}, { status: 'not_ready', keys: 0 }), 'recovering');
  t.is(getState({}), 'silent');
  t.is(getState({ status: 'paused' }, {}), 'paused');
  t.is(getState({ status: 'offline' }, {}), 'recovering');
  t.is(getState({ status: 'offline', pid: null }), 'gone');
  t.is(getState({ status: 'offline', node_id: null }), 'starting');
});

test('a card names the running nodes that suspect or have removed its node, and marks an older ring', (t) => {
  const statuses = new Map([
    self(1, [1, 2], { suspected: [3] }),
    self(2, [1, 2], { epoch: 0 }),
    self(3, [3]),
  ]);
  const cards = createCards({ update: processes(['online'], ['online'], ['paused']), statuses });
  t.deepEqual(
    cards.map(({ suspectedBy }) => suspectedBy),
    [[], [], [1, 2]],
  );
  t.deepEqual(
    cards.map(({ isBehind }) => isBehind),
    [false, true, false],
  );
});

test('a new node that does not know the members yet suspects none of them', (t) => {
  const statuses = new Map([self(1, [1, 2]), self(2, [1, 2]), self(3, [3])]);
  const update = {
    ...processes(['online'], ['online'], ['online']),
    ring: processes(['online'], ['online']).ring,
  };
  t.deepEqual(
    createCards({ update, statuses }).flatMap(({ suspectedBy }) => suspectedBy),
    [],
  );
});

test('nodes that agree are not behind a ring that was fetched later', (t) => {
  const statuses = new Map([1, 2].map((id) => self(id, [1, 2], { epoch: 0 })));
  t.like(createCards({ update: processes(['online'], ['online']), statuses }), [
    { isBehind: false },
    { isBehind: false },
  ]);
});

test('the advice to remove a node is not shown while its process runs', (t) => {
  const [address, status] = self(1, [1], { suspected: [2] });
  const statuses = new Map([[address, { ...status, detail: 'remove-node' }]]);
  const getReason = (other: ProcessInfo['status'], pid: number | null) => {
    const update = processes(['online'], [other], [other]);
    const nodes = update.nodes.map((node) => ({ ...node, pid }));
    return createCards({ update: { ...update, nodes }, statuses })[0]?.unreadyReason;
  };
  for (const other of ['online', 'paused', 'offline'] as const)
    t.is(getReason(other, 7), 'it has no contact with n2 and n3');
  t.is(getReason('offline', null), 'remove-node');
});

test('an owner without a process is lost, unless it runs elsewhere, or a starting process may be that owner', (t) => {
  const update = processes(['online'], ['offline'], ['online']);
  const findLost = (id: number | null, alive: readonly number[] = []) => {
    const nodes = update.nodes.map((one) => (one.node_id === 2 ? { ...one, node_id: id } : one));
    return findLostOwners({ update: { ...update, nodes }, statuses: new Map([self(1, alive)]) });
  };
  t.deepEqual(findLost(2), []);
  t.deepEqual(findLost(4), [{ node: 2, share: 1 / 3 }]);
  t.deepEqual(findLost(4, [2]), []);
  t.deepEqual(findLost(null), []);
});

test('a node is outside the ring only if a ring is known that lacks it', (t) => {
  const update = processes(['online'], ['paused']);
  const findOutside = (ring: typeof update.ring) =>
    createCards({ update: { ...update, ring }, statuses: new Map() }).map((card) => card.isOutsideRing);
  t.deepEqual(findOutside(processes(['online']).ring), [false, true]);
  t.deepEqual(findOutside(null), [false, false]);
});
