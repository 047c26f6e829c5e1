import test from 'ava';
import { nodeId } from '../../../../src/base/model/ids.ts';
import type { NodeParts } from '../../../../src/store/node/node-parts.ts';
import { SharedTrees } from '../../../../src/store/node/repair/shared-trees.ts';
import { AgreedNode } from '../ownership/agreed-node.ts';
import { RecordedEffects } from '../recorded-effects.ts';
import { manyKeys, putAll } from './pair.ts';

const OWNERS = Array.from({ length: 20 }, (_, index) => index + 1);

function startNode(...log: Parameters<typeof putAll>): NodeParts {
  const node = new AgreedNode(putAll(...log), OWNERS, { tokensPerNode: 4 });
  node.start();
  node.syncDisk();
  return (node.node as unknown as { parts: NodeParts }).parts;
}

test('only a peer that shares a record has a tree', (t) => {
  const { view: ring } = startNode([]);
  const keys = manyKeys(100)
    .filter((key) => ring.getReplicas(key).includes(nodeId(1)))
    .slice(0, 1);
  const { view, store, log } = startNode(keys);
  const trees = new SharedTrees(nodeId(1), view, store);
  t.true(trees.build(Infinity));
  for (const peer of view.others) trees.treeWith(peer);
  const replicas = keys.flatMap((key) => view.getReplicas(key));
  t.deepEqual(
    [...trees.listPeers()],
    replicas.filter((id) => id !== 1),
  );
  const effects = new RecordedEffects();
  for (const key of keys) store.drop(key, effects);
  log.markDurable(log.durableLength, effects);
  t.deepEqual([...trees.listPeers()], []);
});

test('a record that is dropped while the trees are built leaves nothing in them', (t) => {
  const keys = manyKeys(100);
  const { view, store, log } = startNode(keys);
  const effects = new RecordedEffects();
  for (const key of keys) store.drop(key, effects);
  const trees = new SharedTrees(nodeId(1), view, store);
  t.true(trees.build(Infinity));
  log.markDurable(log.durableLength + keys.length - 1, effects);
  t.deepEqual([...trees.listPeers()], []);
});

test('a key that moves to a later row while the trees are built counts once', (t) => {
  const { view: ring } = startNode([]);
  const [moved, ...others] = manyKeys(100).filter((key) => ring.getReplicas(key).includes(nodeId(1)));
  const { view, store, log } = startNode([moved, ...others.slice(1)]);
  const trees = new SharedTrees(nodeId(1), view, store);
  t.false(trees.build(1));
  log.state.apply({ kind: 'drop', key: moved });
  // The first of these takes the free row.
  for (const entry of putAll([others[0], moved], 2)) log.state.apply(entry);
  t.true(trees.build(Infinity));
  for (const entry of putAll([moved], 3)) log.state.apply(entry);
  const fresh = new SharedTrees(nodeId(1), view, store);
  fresh.build(Infinity);
  for (const peer of view.others) t.deepEqual(trees.treeWith(peer).hashAt(0), fresh.treeWith(peer).hashAt(0));
});
