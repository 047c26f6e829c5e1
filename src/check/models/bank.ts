import { isList, type Json } from '../../base/lib/json.ts';
import { isObject, type JsonObject } from '../json-shapes.ts';
import type { ClientOperation } from '../operation.ts';
import { holds } from '../verdict.ts';
import { createValueError, expectObject } from './expect-value.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory, ObjectModel } from './object-model.ts';
import { createBrokenVerdict, createVacuousVerdict, judgeEach } from './verdicts.ts';

/**
 * The `bank` model, after Jepsen's checker: transfers must neither create nor destroy money. Each read is
 * checked on its own: it must list only known accounts, have no null or negative balance, and add up to the
 * expected total. The initial value gives that total or the starting balances. Without it, the most common
 * total among the reads is used.
 */
export const bank = {
  name: 'bank',
  claim: 'every read has the same total, and no balance below zero',
  verbs: ['transfer', 'read'],
  initialType: 'a number or an object',
  autoDetect: 'by-verbs',
  judge: (histories, options) =>
    judgeEach(histories, (operations) => judgeReads(operations, options, 'non-negative')),
} as const satisfies ObjectModel;

/** Like `bank`, but balances may be negative (`:negative-balances? true` in Jepsen). */
export const overdraftBank = {
  ...bank,
  name: 'overdraft-bank',
  claim: 'every read has the same total',
  autoDetect: () => false,
  judge: (histories, options) => judgeEach(histories, (operations) => judgeReads(operations, options, 'any')),
} as const satisfies ObjectModel;

interface BankRead {
  readonly operation: ClientOperation;
  readonly balances: JsonObject;
  readonly total: number;
}

function judgeReads(
  operations: ObjectHistory,
  { initial }: ModelOptions,
  allowedBalances: 'non-negative' | 'any',
): ModelVerdict {
  const reads = operations.flatMap(toBankRead);
  const firstRead = reads.find(({ balances }) => Object.keys(balances).length > 0);
  if (firstRead === undefined)
    return createVacuousVerdict(
      operations,
      'no account was ever read, so nothing shows where the money went',
    );
  const givenTotal = isObject(initial) ? sumBalances(initial) : initial;
  const expectedTotal = typeof givenTotal === 'number' ? givenTotal : findMostFrequentTotal(reads);
  const accounts = Object.keys(isObject(initial) ? initial : firstRead.balances);
  for (const read of reads) {
    const violation = findViolation(read, accounts, expectedTotal, allowedBalances);
    if (violation === undefined) continue;
    // A wrong total is evident only next to a read with the right one.
    const correctRead = reads.find((other) => other !== read && other.total === expectedTotal);
    const comparison = violation.anomaly === 'wrong total' ? correctRead?.operation : undefined;
    return createBrokenVerdict(violation.anomaly, violation.why, [read.operation, comparison]);
  }
  return holds;
}

/** Parses a successful read. Returns an empty array for any other operation, for use with `flatMap`. */
function toBankRead(operation: ClientOperation): readonly BankRead[] {
  const { f, outcome, output } = operation;
  if (f !== 'read' || outcome !== 'ok') return [];
  // Older Jepsen tests return an array, indexed by account number.
  const balances =
    output !== undefined && isList(output)
      ? Object.fromEntries(output.entries())
      : expectObject(operation, output ?? {});
  const invalid = Object.values(balances).find((balance) => balance !== null && typeof balance !== 'number');
  if (invalid !== undefined) throw createValueError(operation, output, 'a number for each account');
  return [{ operation, balances, total: sumBalances(balances) }];
}

function sumBalances(balances: JsonObject): number {
  return Object.values(balances).reduce<number>((sum, balance) => sum + toNumber(balance), 0);
}

function toNumber(balance: Json | undefined): number {
  return typeof balance === 'number' ? balance : 0;
}

/** Returns the most common total. Ties go to the total that was read first. */
function findMostFrequentTotal(reads: readonly BankRead[]): number {
  const readCounts = new Map<number, number>();
  for (const { total } of reads) readCounts.set(total, (readCounts.get(total) ?? 0) + 1);
  const [total] = [...readCounts].reduce((most, entry) => (entry[1] > most[1] ? entry : most));
  return total;
}

/** Returns a read's first problem. Checks in the same order as Jepsen, so that both name the same anomaly. */
function findViolation(
  { balances, total }: BankRead,
  accounts: readonly string[],
  expectedTotal: number,
  allowedBalances: 'non-negative' | 'any',
): { readonly anomaly: string; readonly why: string } | undefined {
  const unknownAccount = Object.keys(balances).find((account) => !accounts.includes(account));
  if (unknownAccount !== undefined)
    return { anomaly: 'unexpected account', why: `a read has the unknown account ${unknownAccount}` };
  const accountWithoutBalance = accounts.find((account) => balances[account] === null);
  if (accountWithoutBalance !== undefined)
    return { anomaly: 'missing balance', why: `account ${accountWithoutBalance} has no balance` };
  if (total !== expectedTotal)
    return { anomaly: 'wrong total', why: `a read adds up to ${total} instead of ${expectedTotal}` };
  const overdrawnAccount = accounts.find((account) => toNumber(balances[account]) < 0);
  if (overdrawnAccount === undefined || allowedBalances === 'any') return undefined;
  const why = `account ${overdrawnAccount} has ${toNumber(balances[overdrawnAccount])}`;
  return { anomaly: 'negative balance', why };
}
