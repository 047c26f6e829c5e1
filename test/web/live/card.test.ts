import test from 'ava';
import { createCards, findExitedProcesses, findLostOwners } from '../../../src/web/live/card.ts';
import { processes, self } from './cluster-state.ts';

const NOBODY = new Set<string>();

test('a process that was restarted between two updates counts as ended', (t) => {
  const [first, second] = [processes(['online', 1], ['online', 1]), processes(['online', 2], ['online', 1])];
  t.deepEqual(findExitedProcesses(undefined, first), []);
  t.deepEqual(findExitedProcesses(first, second), ['1']);
  t.deepEqual(findExitedProcesses(second, second), []);
  t.deepEqual(findExitedProcesses(second, processes(['offline', 2], ['online', 1])), ['1']);
});

test('a card shows whether its process is up, paused, starting, or ended a moment ago', (t) => {
  const nodeStates = (update: ReturnType<typeof processes>, lately = NOBODY) =>
    createCards(update, new Map(), lately).map(({ nodeState }) => nodeState);
  t.deepEqual(nodeStates(processes(['online'], ['paused'], ['offline'])), ['up', 'paused', 'gone']);
  t.deepEqual(nodeStates(processes(['online'], ['online']), new Set(['2'])), ['up', 'gone']);
  const fresh = processes(['offline']);
  t.deepEqual(nodeStates({ ...fresh, nodes: fresh.nodes.map((node) => ({ ...node, node_id: null })) }), [
    'starting',
  ]);
});

test('a card names the running nodes that suspect or have removed its node, and marks an older ring', (t) => {
  const statuses = new Map([
    self(1, [1, 2], { suspected: [3], epoch: 4 }),
    self(2, [1, 2], { epoch: 4 }),
    self(3, [3], { epoch: 3 }),
  ]);
  const cards = createCards(processes(['online'], ['online'], ['paused']), statuses, NOBODY);
  t.deepEqual(
    cards.map(({ suspectedBy }) => suspectedBy),
    [[], [], [1, 2]],
  );
  t.deepEqual(
    cards.map(({ isBehind }) => isBehind),
    [false, false, true],
  );
});

test('an owner without a process is lost, unless a starting process may still be that owner', (t) => {
  const { nodes, ...rest } = processes(['online'], ['offline'], ['online']);
  t.deepEqual(findLostOwners({ ...rest, nodes }), []);
  const named = (id: number | null) =>
    nodes.map((one) => (one.node_id === 2 ? { ...one, node_id: id } : one));
  t.deepEqual(findLostOwners({ ...rest, nodes: named(4) }), [{ node: 2, share: 1 / 3 }]);
  t.deepEqual(findLostOwners({ ...rest, nodes: named(null) }), []);
});
