import test from 'ava';
import { getConflictPauseMs } from '../../../src/cluster/client/transaction.ts';
import { Cluster, write } from '../../store/node/transactions/busy-cluster.ts';

const CLIENTS = 20;
const ACCOUNTS = 10;
const DURATION = 4_000;
const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8];

/** Lets clients write pairs of accounts, with or without reading and checking them first. */
function contend(seed: number, mode: 'checked' | 'blind', slowdown = 1) {
  const cluster = new Cluster(seed, slowdown);
  const commits = Array.from({ length: CLIENTS }, () => 0);
  const kinds = new Set<string>();
  const begin = (client: number): void => {
    const from = cluster.dice.below(ACCOUNTS);
    attempt(client, [from, (from + 1 + cluster.dice.below(ACCOUNTS - 1)) % ACCOUNTS], 0);
  };
  const attempt = (client: number, accounts: readonly number[], nth: number): void => {
    if (cluster.now >= DURATION) return;
    const startedAt = cluster.now;
    const checks: { key: string; rev: string | null }[] = [];
    const commit = () =>
      cluster.send(Math.min(...accounts), { checks, writes: write(...accounts) }, ({ kind }) => {
        kinds.add(kind);
        const pause = getConflictPauseMs(nth, cluster.now - startedAt, cluster.drawShare());
        if (kind !== 'committed') return cluster.after(pause, () => attempt(client, accounts, nth + 1));
        commits[client] = (commits[client] ?? 0) + 1;
        begin(client);
      });
    if (mode === 'blind') return commit();
    for (const account of accounts)
      cluster.send(account, { reads: [`a${account}`] }, (result) => {
        const rev = result.kind === 'committed' ? result.reads?.[0]?.rev : undefined;
        if (checks.push({ key: `a${account}`, rev: rev ?? null }) === accounts.length) commit();
      });
  };
  for (const client of commits.keys()) begin(client);
  cluster.run();
  const total = commits.reduce((sum, count) => sum + count, 0);
  const { read, swap } = cluster.counts;
  return { fewest: Math.min(...commits), reads: read / total, swaps: swap / total, kinds: [...kinds].sort() };
}

// Without rivals, a transfer takes six reads and seven swaps.
test('twenty clients that transfer between ten accounts all commit, and waste little work', (t) => {
  for (const seed of SEEDS) {
    const { fewest, reads, swaps, kinds } = contend(seed, 'checked');
    t.true(fewest > 0 && reads < 30 && swaps < 10, `seed ${seed}: ${fewest}, ${reads}, ${swaps}`);
    t.deepEqual(kinds, ['committed', 'conflict']);
  }
});

test('on a busy machine, with time for four transfers each, a client without any is rare', (t) => {
  const seeds = Array.from({ length: 24 }, (_, index) => index + 1);
  const starvedSeeds = seeds.filter((seed) => contend(seed, 'checked', 1.6).fewest === 0);
  t.true(starvedSeeds.length <= 4, `seeds ${starvedSeeds}`);
});

test('the pause shrinks with the second conflict, however slow the attempts are', (t) => {
  for (const attemptMs of [1, 30, 300, 1_000])
    t.true(getConflictPauseMs(1, attemptMs, 1) < getConflictPauseMs(0, attemptMs, 0), `${attemptMs} ms`);
});

test('twenty clients that overwrite pairs of ten keys all commit, and none runs out of time', (t) => {
  for (const seed of SEEDS.slice(0, 3)) {
    const { fewest, reads, swaps, kinds } = contend(seed, 'blind');
    t.true(fewest >= 5 && reads < 12 && swaps < 8, `seed ${seed}: ${fewest}, ${reads}, ${swaps}`);
    t.deepEqual(kinds, ['committed']);
  }
});
