/**
 * What the node knows about the cells of `../transactions`, in order to spend less on them. It relies on two
 * facts: cells are written only through consensus, and never under an idempotency token.
 */

import type { StoredRecord } from '../../../base/model/record.ts';
import { hasLongPrefix } from '../../../base/model/reserved-keys.ts';
import { isTransient, LOCK_CELLS, RECEIPT_CELLS } from '../transactions/cell.ts';

/** `cellPrefix` is that of `Settings`, here and below. */
export function isCell(key: string, cellPrefix: string | undefined): boolean {
  return cellPrefix !== undefined && hasLongPrefix(key, cellPrefix);
}

/** Whether the writer of this record is about to replace it. */
export function expectsNextWrite({ key, value }: StoredRecord, cellPrefix: string | undefined): boolean {
  return value !== null && isTransient(value) && isCell(key, cellPrefix);
}

/** The tombstone of a lock is purged early. */
export function isLockCell(key: string, cellPrefix: string): boolean {
  return key.startsWith(LOCK_CELLS, cellPrefix.length) && isCell(key, cellPrefix);
}

export function isReceiptCell(key: string, cellPrefix: string | undefined): boolean {
  return key.startsWith(RECEIPT_CELLS, cellPrefix?.length) && isCell(key, cellPrefix);
}
