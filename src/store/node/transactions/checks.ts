import type { TransactionCheck } from '../../../base/model/transaction.ts';
import { type Cell, KEY_CELLS, LOCK_CELLS } from './cell.ts';

export function getCellName(check: TransactionCheck): string {
  return 'lock' in check ? LOCK_CELLS + check.lock : KEY_CELLS + check.key;
}

export function passes(check: TransactionCheck, { content, lease }: Cell): boolean {
  return 'lock' in check ? lease?.token === check.token : (content?.rev ?? null) === check.rev;
}
