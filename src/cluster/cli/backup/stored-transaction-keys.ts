/** The keys of transactions in the folders of stopped nodes. Every node loads this, so it must not import the client. */

import { randomBytes } from 'node:crypto';
import { stringifyDeep } from '../../../base/lib/json.ts';
import { key as toKey } from '../../../base/model/ids.ts';
import { RESERVED_PREFIX } from '../../../base/model/reserved-keys.ts';
import { getFinalContent } from '../../../store/node/transactions/backup.ts';
import { type Cell, KEY_CELLS, parseCell } from '../../../store/node/transactions/cell.ts';
import type { MergedRecords } from '../../server/storage/merged-records.ts';
import type { SavedKey } from './snapshot-file.ts';

/** Yields the keys of transactions among the records of stopped nodes, with every transaction decided. */
export function* findTransactionKeys(records: MergedRecords): Generator<SavedKey, undefined> {
  const findCell = (name: string): Cell | undefined => {
    const record = records.get(toKey(RESERVED_PREFIX + name));
    return record && parseCell(name, record.value).cell;
  };
  for (const { key, value } of records.from(RESERVED_PREFIX + KEY_CELLS)) {
    const name = key.slice(RESERVED_PREFIX.length);
    if (!name.startsWith(KEY_CELLS)) return;
    const content = getFinalContent(parseCell(name, value).cell, findCell);
    if (content === undefined) continue;
    yield {
      key: name.slice(KEY_CELLS.length),
      value: JSON.parse(content.value),
      expires: content.expires,
      txn: true,
    };
  }
}

/** Returns what a new data folder stores for a key. Its revision is new, so no check from before passes. */
export function toStoredCell({ key, value, expires }: SavedKey): SavedKey {
  const cell: Cell = {
    content: { value: stringifyDeep(value), rev: randomBytes(9).toString('hex'), expires },
  };
  return { key: RESERVED_PREFIX + KEY_CELLS + key, value: cell, expires };
}
