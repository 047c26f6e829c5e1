import test from 'ava';
import { Dice, openStream } from '../../../../src/base/lib/random.ts';
import { key } from '../../../../src/base/model/ids.ts';
import type { Operation, OperationResult } from '../../../../src/base/model/operation.ts';
import type { AtomicResult, Transaction } from '../../../../src/base/model/transaction.ts';
import { getConflictPauseMs } from '../../../../src/cluster/client/transaction.ts';
import { PROTECTED } from '../../../../src/store/node/protections.ts';
import { AtomicCoordinator } from '../../../../src/store/node/transactions/coordinator.ts';

const TIMEOUT = 1_000;
const CLIENTS = 20;
const ACCOUNTS = 10;
const DURATION = 4_000;
const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8];
/** In ticks, as measured on two slow cores. All nodes share the processor, so useless work slows everybody. */
const COSTS = {
  request: { cpu: 1, wait: 1 },
  read: { cpu: 0.4, wait: 1 },
  swap: { cpu: 1.6, wait: 4 },
};

type Result = AtomicResult<'transact'>;

/** Three coordinators on registers in memory, in virtual time. */
class Cluster {
  now = 0;
  readonly counts = { request: 0, read: 0, swap: 0 };
  /** Operations for which this returns true take an operation timeout, and fail. */
  isUnavailable: (operation: Operation) => boolean = () => false;
  readonly dice: Dice;
  readonly #values = new Map<string, string | null>();
  /** The next one last. */
  readonly #events: { readonly at: number; readonly run: () => void }[] = [];
  readonly #coordinators: readonly AtomicCoordinator[];
  readonly #slowdown: number;
  #busyUntil = 0;

  /** @param slowdown multiplies all `COSTS` */
  constructor(seed: number, slowdown = 1) {
    this.#slowdown = slowdown;
    this.dice = new Dice(openStream(seed, 'test'), 0, 0);
    const settings = { ...PROTECTED, operationTimeoutTicks: TIMEOUT };
    this.#coordinators = ['p0', 'p1', 'p2'].map(
      (processId) =>
        new AtomicCoordinator(
          { settings, processId, random: openStream(seed, processId) },
          {
            guess: (name) =>
              this.isUnavailable({ kind: 'read', key: key(name) })
                ? undefined
                : (this.#values.get(name) ?? null),
            now: () => Math.floor(this.now),
            sleep: (ticks, onElapsed) => this.after(ticks, onElapsed),
            list: () => {},
            operate: (operation, _, onResult) => {
              if (this.isUnavailable(operation))
                this.after(TIMEOUT, () => onResult({ kind: 'failed', reason: 'unavailable' }));
              else
                this.#work(operation.kind === 'cas' ? 'swap' : 'read', () =>
                  onResult(this.#apply(operation)),
                );
            },
          },
        ),
    );
  }

  drawShare(): number {
    return this.dice.below(1_000) / 1_000;
  }

  after(ticks: number, run: () => void): void {
    const at = this.now + ticks;
    let index = this.#events.length;
    while ((this.#events[index - 1]?.at ?? Number.POSITIVE_INFINITY) <= at) index -= 1;
    this.#events.splice(index, 0, { at, run });
  }

  /** Sends a transaction as the client does: with a token, and to the node of its first account. */
  send(account: number, parts: Partial<Transaction>, onResult: (result: Result) => void): void {
    const token = { id: `token-${this.counts.request}`, attempt: 'first' } as const;
    const request = { transaction: { checks: [], reads: [], writes: [], ...parts }, token };
    const coordinator = this.#coordinators[account % this.#coordinators.length];
    this.#work('request', () =>
      coordinator?.call('transact', request, { timeoutTicks: 4 * TIMEOUT }, onResult),
    );
  }

  run(): void {
    for (let event = this.#events.pop(); event !== undefined; event = this.#events.pop()) {
      this.now = event.at;
      event.run();
    }
  }

  #work(kind: keyof typeof COSTS, onDone: () => void): void {
    this.counts[kind] += 1;
    this.#busyUntil = Math.max(this.#busyUntil, this.now) + COSTS[kind].cpu * this.#slowdown;
    const wait = COSTS[kind].wait * this.#slowdown * (0.5 + this.drawShare());
    this.after(this.#busyUntil - this.now + wait, onDone);
  }

  #apply(operation: Operation): OperationResult {
    const value = this.#values.get(operation.key) ?? null;
    if (operation.kind !== 'cas')
      return value === null ? { kind: 'failed', reason: 'not-found' } : { kind: 'ok', value };
    if (operation.expected !== value) return { kind: 'failed', reason: 'mismatch' };
    this.#values.set(operation.key, operation.value);
    return { kind: 'ok', value: operation.value };
  }
}

const write = (...accounts: number[]) => accounts.map((account) => ({ key: `a${account}`, value: '1' }));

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
