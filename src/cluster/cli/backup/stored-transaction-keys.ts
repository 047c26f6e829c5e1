/** The keys of transactions in the folders of stopped nodes. Every node loads this, so it must not import the client. */

import { randomBytes } from 'node:crypto';
import { stringifyDeep } from '../../../base/lib/json.ts';
import { isReserved, RESERVED_PREFIX } from '../../../base/model/reserved-keys.ts';
import { getFinalContent } from '../../../store/node/transactions/backup.ts';
import { type Cell, KEY_CELLS, parseCell } from '../../../store/node/transactions/cell.ts';
import type { SavedKey } from './snapshot-file.ts';

/** Returns the keys of transactions among the records of stopped nodes, with every transaction decided. */
export function findTransactionKeys(
  records: readonly { readonly key: string; readonly value: string | null }[],
): readonly SavedKey[] {
  const cells = new Map<string, Cell>();
  for (const { key, value } of records) {
    const name = key.slice(RESERVED_PREFIX.length);
    if (isReserved(key)) cells.set(name, parseCell(name, value).cell);
  }
  return [...cells].flatMap(([name, cell]) => {
    const content = name.startsWith(KEY_CELLS)
      ? getFinalContent(cell, (other) => cells.get(other))
      : undefined;
    if (content === undefined) return [];
    return [
      {
        key: name.slice(KEY_CELLS.length),
        value: JSON.parse(content.value),
        expires: content.expires,
        txn: true,
      },
    ];
  });
}

/** Returns what a new data folder stores for a key. Its revision is new, so no check from before passes. */
export function toStoredCell({ key, value, expires }: SavedKey): SavedKey {
  const cell: Cell = {
    content: { value: stringifyDeep(value), rev: randomBytes(9).toString('hex'), expires },
  };
  return { key: RESERVED_PREFIX + KEY_CELLS + key, value: cell, expires };
}
