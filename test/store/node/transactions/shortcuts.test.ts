import test from 'ava';
import { key as toKey } from '../../../../src/base/model/ids.ts';
import type { Transaction } from '../../../../src/base/model/transaction.ts';
import { InstantCluster } from '../locks/instant-cluster.ts';

const transact = (cluster: InstantCluster, at: number, parts: Partial<Transaction>) =>
  cluster.call(at, 'transact', { transaction: { checks: [], reads: [], writes: [], ...parts } });
const write = (cluster: InstantCluster, at: number, values: Record<string, string | null>) =>
  transact(cluster, at, { writes: Object.entries(values).map(([key, value]) => ({ key, value })) });
const holdRead = (cluster: InstantCluster, name: string) =>
  cluster.holdBack(({ kind, key }) => kind === 'read' && key === `txn/${name}`);

test('a transaction prepares each key once, and one that only reads writes nothing', (t) => {
  const cluster = new InstantCluster(3);
  const counts = { prepare: 0, accept: 0 };
  cluster.onSend = ({ kind }) => (kind === 'prepare' || kind === 'accept') && counts[kind]++;
  write(cluster, 0, { a: '1', b: '2' });
  t.like(transact(cluster, 1, { reads: ['a', 'b', 'c'] }).result, {
    reads: [{ value: '1' }, { value: '2' }, null],
  });
  t.deepEqual(counts, { prepare: 2, accept: 5 * 2 });
});

test('the intents after the primary do not wait for each other', (t) => {
  const cluster = new InstantCluster(1);
  const resume = cluster.holdBack(({ kind, key }) => kind === 'cas' && key === 'txn/b');
  const call = write(cluster, 0, { a: '1', b: '1', c: '1' });
  t.regex(cluster.nodes[0]?.getRecord(toKey('txn/c'))?.value ?? '', /intent/);
  resume();
  t.is(call.result?.kind, 'committed');
});

test('a cell lists only the last write of each node', (t) => {
  const cluster = new InstantCluster(3);
  for (let nth = 0; nth < 40; nth += 1) write(cluster, nth % 2, { a: `${nth}` });
  t.is(cluster.nodes[0]?.getRecord(toKey('txn/a'))?.lineage?.recent.length, 2);
});

test('a value that moves between two keys is found, even if each read misses it twice', (t) => {
  const cluster = new InstantCluster(3);
  write(cluster, 1, { b: '1' });
  const readB = holdRead(cluster, 'b');
  const call = transact(cluster, 0, { reads: ['a', 'b'] });
  write(cluster, 1, { a: '1', b: null });
  const returnToA = cluster.holdBack(({ key }) => key.endsWith('txn/a'));
  readB();
  write(cluster, 1, { a: null, b: '1' });
  returnToA();
  cluster.advance(500);
  t.like(call.result, { reads: [null, { value: '1' }] });
});

test('a transaction is refused if its values do not fit into memory, alone or beside others', (t) => {
  const cluster = new InstantCluster(1);
  for (const key of ['a', 'b']) write(cluster, 0, { [key]: 'v'.repeat(600_000) });
  t.deepEqual(transact(cluster, 0, { reads: ['a', 'b'] }).result, { kind: 'failed', reason: 'too-large' });
  const resume = cluster.holdBack(({ kind }) => kind === 'cas');
  write(cluster, 0, { a: '1' });
  t.deepEqual(transact(cluster, 0, { reads: ['b'] }).result, { kind: 'failed', reason: 'busy' });
  resume();
  t.is(transact(cluster, 0, { reads: ['b'] }).result?.kind, 'committed');
});

test('queued transactions that a commit has outdated do not wait for each other', (t) => {
  const cluster = new InstantCluster(1);
  const create = () =>
    transact(cluster, 0, { checks: [{ key: 'a', rev: null }], writes: [{ key: 'a', value: '1' }] });
  const resume = cluster.holdBack(({ kind }) => kind === 'cas');
  const calls = [create(), create(), create()];
  holdRead(cluster, 'a');
  resume();
  t.deepEqual(
    calls.map(({ result }) => result?.kind),
    ['committed', undefined, 'conflict'],
  );
});
