import test from 'ava';
import type { Transaction } from '../../../../src/base/model/transaction.ts';
import { Cluster, TIMEOUT, write } from './busy-cluster.ts';

/** Sends transactions to one coordinator, ten ticks apart. Returns how each ended, and after how many ticks. */
function sendInTurn(cluster: Cluster, transactions: readonly Partial<Transaction>[]) {
  const ends: { readonly kind: string; readonly ticks: number }[] = [];
  for (const [index, transaction] of transactions.entries())
    cluster.after(10 * index, () =>
      cluster.send(0, transaction, ({ kind }) => {
        ends[index] = { kind, ticks: cluster.now - 10 * index };
      }),
    );
  cluster.run();
  return ends;
}

test('a transaction with a key that cannot be read does not hold up others on its other keys', (t) => {
  const cluster = new Cluster(1);
  cluster.isUnavailable = ({ key }) => key === 'txn/a1';
  const [stuck, other] = sendInTurn(cluster, [{ writes: write(0, 1) }, { writes: write(0, 2) }]);
  t.deepEqual([stuck?.kind, other?.kind], ['failed', 'committed']);
  t.true((other?.ticks ?? TIMEOUT) < TIMEOUT / 10);
});

test('a transaction with a key that cannot be written holds up the next one for about one timeout', (t) => {
  const cluster = new Cluster(1);
  cluster.isUnavailable = ({ key, kind }) => key === 'txn/a1' && kind === 'cas';
  const [stuck, other] = sendInTurn(cluster, [{ writes: write(0, 1) }, { writes: write(0, 2) }]);
  t.deepEqual([stuck?.kind, other?.kind], ['failed', 'committed']);
  t.true((other?.ticks ?? Number.POSITIVE_INFINITY) < 1.5 * TIMEOUT);
});

test('a read of one key waits for one transaction at most, however many follow', (t) => {
  const cluster = new Cluster(1);
  for (let count = 0; count < 50; count += 1) cluster.send(0, { writes: write(0) }, () => {});
  const waits: number[] = [];
  for (let sentAt = 300; sentAt < 1_000; sentAt += 7)
    cluster.after(sentAt, () => cluster.send(1, { reads: ['a0'] }, () => waits.push(cluster.now - sentAt)));
  cluster.run();
  t.is(waits.length, 100);
  t.true(Math.max(...waits) < 80, String(Math.max(...waits)));
});
