import type { Json } from '../../lib/json.ts';
import { isList } from '../../lib/json.ts';
import type { ClientOperation } from '../operation.ts';
import { holds } from '../verdict.ts';
import type { JsonObject } from './expect-value.ts';
import { badValue, expectObject, isObject } from './expect-value.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory, ObjectModel } from './object-model.ts';
import { createBrokenVerdict, createUnreadVerdict, judgeEach } from './verdicts.ts';

/**
 * Jepsen's `bank` checker: transfers neither create nor destroy money. Each read is checked by itself. It must have a
 * balance for every account, none of them negative, and their sum must be the total. The total or the first balances can
 * be given as the initial value. By default the total is the sum that most reads have.
 */
export const bank = {
  name: 'bank',
  claim: 'every read has the same total, and no balance below zero',
  verbs: ['transfer', 'read'],
  initial: 'a number or an object',
  isLikely: () => true,
  judge: (objects, options) =>
    judgeEach(objects, (operations) => judgeReads(operations, options, 'positive')),
} as const satisfies ObjectModel;

/** The same checker for accounts that may be overdrawn (`:negative-balances? true` in Jepsen). */
export const overdraftBank = {
  ...bank,
  name: 'overdraft-bank',
  claim: 'every read has the same total',
  isLikely: () => false,
  judge: (objects, options) => judgeEach(objects, (operations) => judgeReads(operations, options, 'any')),
} as const satisfies ObjectModel;

interface BankRead {
  readonly operation: ClientOperation;
  readonly balances: JsonObject;
  readonly total: number;
}

function judgeReads(
  operations: ObjectHistory,
  { initial }: ModelOptions,
  balances: 'positive' | 'any',
): ModelVerdict {
  const reads = operations.flatMap(toBankRead);
  const [firstRead] = reads;
  if (firstRead === undefined)
    return createUnreadVerdict('no account was ever read, so nothing shows where the money went');
  const givenTotal = isObject(initial) ? sumBalances(initial) : initial;
  const total = typeof givenTotal === 'number' ? givenTotal : findMostFrequentTotal(reads);
  const accounts = Object.keys(isObject(initial) ? initial : firstRead.balances);
  for (const read of reads) {
    const violation = findViolation(read, accounts, total, balances);
    if (violation === undefined) continue;
    const [anomaly, why] = violation;
    const readWithTotal = reads.find((otherRead) => otherRead !== read && otherRead.total === total);
    return createBrokenVerdict(
      anomaly,
      why,
      anomaly === 'wrong total' ? [read.operation, readWithTotal?.operation] : [read.operation],
    );
  }
  return holds;
}

function toBankRead(operation: ClientOperation): readonly BankRead[] {
  const { f, outcome, output } = operation;
  if (f !== 'read' || outcome !== 'ok' || output === undefined || output === null) return [];
  // Older Jepsen tests list the balances of accounts 0, 1, 2 …
  const balances = isList(output) ? Object.fromEntries(output.entries()) : expectObject(operation, output);
  const invalid = Object.values(balances).find((balance) => balance !== null && typeof balance !== 'number');
  if (invalid !== undefined) throw badValue(operation, output, 'a number for each account');
  return [{ operation, balances, total: sumBalances(balances) }];
}

function sumBalances(balances: JsonObject): number {
  return Object.values(balances).reduce<number>((sum, balance) => sum + toNumber(balance), 0);
}

function toNumber(balance: Json | undefined): number {
  return typeof balance === 'number' ? balance : 0;
}

/** The sum that most reads have; if several are equally frequent, the one that was read first. */
function findMostFrequentTotal(reads: readonly BankRead[]): number {
  const readCounts = new Map<number, number>();
  for (const { total } of reads) readCounts.set(total, (readCounts.get(total) ?? 0) + 1);
  const [total] = [...readCounts].reduce((most, entry) => (entry[1] > most[1] ? entry : most));
  return total;
}

/** Checks in the same order as Jepsen's checker, so that both report the same fault. */
function findViolation(
  { balances, total }: BankRead,
  accounts: readonly string[],
  expected: number,
  allowed: 'positive' | 'any',
): readonly [string, string] | undefined {
  const unknownAccount = Object.keys(balances).find((account) => !accounts.includes(account));
  if (unknownAccount !== undefined)
    return ['unexpected account', `a read has account ${unknownAccount}, which there was not`];
  const accountWithoutBalance = accounts.find((account) => balances[account] === null);
  if (accountWithoutBalance !== undefined)
    return ['missing balance', `account ${accountWithoutBalance} has no balance`];
  if (total !== expected) return ['wrong total', `a read adds up to ${total}, others to ${expected}`];
  const overdrawnAccount = accounts.find((account) => toNumber(balances[account]) < 0);
  if (overdrawnAccount === undefined || allowed === 'any') return undefined;
  return ['negative balance', `account ${overdrawnAccount} has ${toNumber(balances[overdrawnAccount])}`];
}
