import { randomInt } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { getConflictPauseMs } from '../../../src/cluster/client/transaction.ts';
import type { Contestant } from './contestant.ts';
import { Histogram } from './histogram.ts';
import { openStoreClient, type StoreClient } from './store-clients.ts';

export interface TransactionFigures {
  readonly name: string;
  /** Median latencies of one client, each with checks of all its keys. Unit: milliseconds. */
  readonly casMs: number;
  readonly transactionMs: number;
  /** Twenty clients move money between ten accounts: transfers per second, and their counts by client. */
  readonly transferRate: number;
  /** Processor time of all nodes for one transfer, with its reads and conflicts. Unit: milliseconds. */
  readonly transferCpuMs: number;
  readonly conflicts: number;
  readonly fewestTransfers: number;
  readonly mostTransfers: number;
}

const WARM_UP_ROUNDS = 300;
const ROUNDS = 500;
const CLIENTS = 20;
const ACCOUNTS = Array.from({ length: 10 }, (_, index) => `account-${index}`);

export async function measureTransactions(
  contestant: Contestant,
  measuredMs: number,
): Promise<TransactionFigures> {
  const { name, cpuMs } = contestant;
  const bank = openStoreClient(contestant);
  const [swaps, transactions] = [new Histogram(), new Histogram()];
  // In turn, so that both meet the same machine.
  for (let round = -WARM_UP_ROUNDS; round < ROUNDS; round += 1) {
    const time = async (histogram: Histogram, request: () => Promise<unknown>) => {
      const startedAt = performance.now();
      if ((await request()) === false) throw new Error(`${name}: a conflict without a rival`);
      if (round >= 0) histogram.add(1_000 * (performance.now() - startedAt));
    };
    const nth = Math.abs(round) % 100;
    await time(swaps, await bank.prepareSwap(`single-${nth}`));
    const accounts = await bank.read([`left-${nth}`, `right-${nth}`]);
    await time(transactions, () => bank.write(accounts));
  }

  let conflicts = 0;
  const cpuBefore = cpuMs();
  const startedAt = performance.now();
  const runClient = async (): Promise<number> => {
    let transferCount = 0;
    while (await transfer(bank, drawAccounts(), startedAt + measuredMs, () => conflicts++))
      transferCount += 1;
    return transferCount;
  };
  const counts = await Promise.all(Array.from({ length: CLIENTS }, runClient));
  const seconds = (performance.now() - startedAt) / 1_000;
  const transferCount = counts.reduce((sum, count) => sum + count, 0);
  const transferCpuMs = (cpuMs() - cpuBefore) / transferCount;
  const total = (await bank.read(ACCOUNTS)).reduce((sum, { balance }) => sum + balance, 0);
  await bank.close();
  if (total !== 0) throw new Error(`${name}: the accounts add up to ${total}`);
  return {
    name,
    casMs: swaps.percentile(50),
    transactionMs: transactions.percentile(50),
    transferRate: transferCount / seconds,
    transferCpuMs,
    conflicts,
    fewestTransfers: Math.min(...counts),
    mostTransfers: Math.max(...counts),
  };
}

/** Returns two of the ten accounts. */
export function drawAccounts(): readonly string[] {
  const from = randomInt(ACCOUNTS.length);
  return [`account-${from}`, `account-${(from + 1 + randomInt(ACCOUNTS.length - 1)) % ACCOUNTS.length}`];
}

/** Repeats one transfer as `Client.transact` does. Returns false if the time is over first. */
export async function transfer(
  bank: StoreClient,
  keys: readonly string[],
  endAt: number,
  onConflict?: () => void,
): Promise<boolean> {
  for (let attempt = 0; performance.now() < endAt; attempt += 1) {
    const attemptedAt = performance.now();
    const moved = (await bank.read(keys)).map((account, index) => ({
      ...account,
      balance: account.balance + (index === 0 ? -1 : 1),
    }));
    if (await bank.write(moved)) return true;
    onConflict?.();
    const now = performance.now();
    await sleep(Math.max(0, Math.min(getConflictPauseMs(attempt, now - attemptedAt), endAt - now)));
  }
  return false;
}
