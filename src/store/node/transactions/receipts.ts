/**
 * A transaction with an idempotency key happens once. Its primary is a cell that the hash of that key selects, and
 * the swap that decides the transaction adds a receipt there. So all attempts meet in one cell, and since the
 * transactions of a busy key spread over all these cells, no receipt has to make room for another.
 */
import { hashText } from '../../../base/lib/hash.ts';
import type { AtomicResult, Transaction, TransactionToken } from '../../../base/model/transaction.ts';
import { type Cell, RECEIPT_CELLS, type Receipt } from './cell.ts';
import { readCell } from './cell-access.ts';
import type { Task, TaskContext } from './task.ts';

/** Ten minutes. */
export const RECEIPT_TICKS = 600_000;
/**
 * Part of the stored format. At 1 000 transactions a second, a cell holds 37 receipts of about 130 bytes. A cell
 * for each transaction would leave as many tombstones.
 */
const RECEIPT_CELL_COUNT = 16_384;

export function getReceiptCellName({ id }: Pick<TransactionToken, 'id'>): string {
  return RECEIPT_CELLS + ((hashText(id, 0) >>> 0) % RECEIPT_CELL_COUNT);
}

/** An idempotency key, and a hash of its transaction, which shows if the key is used for another one. */
export interface FingerprintedToken extends TransactionToken {
  readonly fingerprint: string;
}

export function addFingerprint(token: TransactionToken, transaction: Transaction): FingerprintedToken {
  const text = JSON.stringify(transaction);
  return { ...token, fingerprint: [0, 1].map((seed) => (hashText(text, seed) >>> 0).toString(36)).join('.') };
}

/** Returns the result of an earlier attempt, or undefined if none was decided. */
export function findEarlierResult(
  { receipts }: Cell,
  { id, fingerprint }: FingerprintedToken,
): AtomicResult<'transact'> | undefined {
  const receipt = receipts?.find(({ token }) => token === id);
  if (receipt === undefined) return undefined;
  if (receipt.fingerprint !== fingerprint) return { kind: 'token-reused' };
  const { outcome } = receipt;
  return typeof outcome === 'number'
    ? { kind: 'conflict', check: outcome }
    : { kind: 'committed', rev: outcome, reads: undefined };
}

/** Like `findEarlierResult`, but reads the cell. */
export function* readEarlierResult(
  context: TaskContext,
  token: FingerprintedToken,
): Task<AtomicResult<'transact'> | undefined> {
  return findEarlierResult((yield* readCell(context, getReceiptCellName(token))).cell, token);
}

/** Returns the cell with one more receipt, and without those that are too old. */
export function addReceipt(
  cell: Cell,
  { id, fingerprint }: FingerprintedToken,
  outcome: Receipt['outcome'],
  now: number,
): Cell {
  const current = (cell.receipts ?? []).filter(({ until }) => until > now);
  return { ...cell, receipts: [...current, { token: id, fingerprint, outcome, until: now + RECEIPT_TICKS }] };
}
