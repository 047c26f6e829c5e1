import { compareText } from '../../../base/lib/order.ts';
import type { Key } from '../../../base/model/ids.ts';
import type { RecordOutline } from '../../../base/model/record.ts';
import type { PackedMap } from '../../../base/packed/packed-map.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { OrderedRecords } from './scan-keys.ts';

/** Returns the values of a store, and only those tombstones whose keys are in `undecided` or in `shownKeys`. */
export function skipTombstones(
  store: RecordStore,
  undecided: PackedMap<Key, true>,
  shownKeys: readonly Key[],
): OrderedRecords {
  const shown = shownKeys.toSorted(compareText);
  function* read(keys: Iterable<Key>): Iterable<RecordOutline> {
    for (const key of keys) {
      const record = store.getOutline(key);
      if (record !== undefined) yield record;
    }
  }
  function* listUndecidedDescending(isBelow: (key: string) => boolean): Iterable<Key> {
    for (const row of undecided.rowsDescending(isBelow)) yield undecided.getKeyAt(row);
  }
  return {
    recordsFrom: (start) => {
      const kept = merge(read(undecided.keysFrom(start)), read(shown.filter((key) => key >= start)), 1);
      return merge(store.valuesFrom(start), kept, 1);
    },
    recordsDescending: (isBelow) => {
      const kept = merge(read(listUndecidedDescending(isBelow)), read(shown.filter(isBelow).reverse()), -1);
      return merge(store.valuesDescending(isBelow), kept, -1);
    },
  };
}

/** Yields each key of two sequences once. Both ascend with a `direction` of 1, and descend with −1. */
function* merge(
  first: Iterable<RecordOutline>,
  second: Iterable<RecordOutline>,
  direction: 1 | -1,
): Iterable<RecordOutline> {
  const others = second[Symbol.iterator]();
  let other = others.next();
  for (const record of first) {
    for (; !other.done && direction * compareText(other.value.key, record.key) <= 0; other = others.next())
      if (other.value.key !== record.key) yield other.value;
    yield record;
  }
  for (; !other.done; other = others.next()) yield other.value;
}
