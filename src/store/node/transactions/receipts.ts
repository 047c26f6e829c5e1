/** The primary of a transaction with an idempotency key remembers how it ended, so that it happens once. */
import { hashText } from '../../../base/lib/hash.ts';
import type { AtomicResult, Transaction, TransactionToken } from '../../../base/model/transaction.ts';
import type { Cell, Receipt } from './cell.ts';

/** Ten minutes. */
export const RECEIPT_TICKS = 600_000;
/** Every change of a cell writes all its receipts, about 130 bytes each. */
export const MAX_RECEIPTS = 64;

/** An idempotency key, and a hash of its transaction, which shows if the key is used for another one. */
export interface FingerprintedToken extends TransactionToken {
  readonly fingerprint: string;
}

export function addFingerprint(token: TransactionToken, transaction: Transaction): FingerprintedToken {
  const text = JSON.stringify(transaction);
  return { ...token, fingerprint: [0, 1].map((seed) => (hashText(text, seed) >>> 0).toString(36)).join('.') };
}

/** Returns the result of an earlier attempt, `unknown` if it may be forgotten, or undefined if there was none. */
export function findEarlierResult(
  { receipts, incompleteUntil = 0 }: Cell,
  { id, attempt, fingerprint }: FingerprintedToken,
  now: number,
): AtomicResult<'transact'> | undefined {
  const receipt = receipts?.find(({ token }) => token === id);
  if (receipt === undefined)
    return attempt === 'repeated' && incompleteUntil > now ? { kind: 'unknown' } : undefined;
  if (receipt.fingerprint !== fingerprint) return { kind: 'token-reused' };
  const { outcome } = receipt;
  return typeof outcome === 'number'
    ? { kind: 'conflict', check: outcome }
    : { kind: 'committed', rev: outcome, reads: undefined };
}

/** Returns the cell with one more receipt, and without those that are too old or too many. */
export function addReceipt(
  cell: Cell,
  { id, fingerprint }: FingerprintedToken,
  outcome: Receipt['outcome'],
  now: number,
): Cell {
  const current = (cell.receipts ?? []).filter(({ until }) => until > now);
  const receipts = [...current, { token: id, fingerprint, outcome, until: now + RECEIPT_TICKS }];
  const dropped = receipts.length > MAX_RECEIPTS ? receipts.shift() : undefined;
  const incompleteUntil = Math.max(cell.incompleteUntil ?? 0, dropped?.until ?? 0);
  return { ...cell, receipts, incompleteUntil: incompleteUntil > now ? incompleteUntil : undefined };
}
