import type { StoredRecord } from '../../../../src/base/model/record.ts';
import { PackedRecords } from '../../../../src/base/packed/packed-records.ts';
import type { OrderedRecords } from '../../../../src/store/node/listing/scan-keys.ts';

export function orderRecords(records: readonly StoredRecord[]): OrderedRecords {
  const table = new PackedRecords();
  for (const record of records) table.set(record.key, record);
  const read = (rows: Iterable<number>) => Array.from(rows, (row) => table.getOutlineAt(row));
  return {
    recordsFrom: (start) => read(table.rowsFrom(start)),
    recordsDescending: (isBelow) => read(table.rowsDescending(isBelow)),
  };
}
