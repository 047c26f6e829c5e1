/** Groups a history's operations by key. A history is linearizable exactly if each key is. */
import type { History } from './history.ts';

/** An index of operations by key. */
export interface OperationsByKey {
  /** Offsets into `ids`: key k owns the range from `starts[k]` up to, but excluding, `starts[k + 1]`. */
  readonly starts: Int32Array;
  /** Operation IDs, sorted by key and then by call order. */
  readonly ids: Int32Array;
  /** The inverse of `ids`: each operation's index in `ids`, which is its row in the grouped history. */
  readonly rowById: Int32Array;
}

/** A history together with its index by key. */
export interface PartitionedHistory {
  readonly history: History;
  readonly partition: OperationsByKey;
  /** `history` with each key's rows contiguous. Checkers run on this copy; witnesses use `history`. */
  readonly grouped: History;
}

export function partitionHistory(history: History): PartitionedHistory {
  const partition = partitionByKey(history);
  return { history, partition, grouped: groupColumns(history, partition) };
}

/** Builds the index with a stable counting sort. */
export function partitionByKey(history: History): OperationsByKey {
  const { key, size, keys } = history;
  const starts = new Int32Array(keys.length + 1);
  // Count each key's operations one slot ahead, so that the running sum below gives the start offsets.
  for (let id = 0; id < size; id++) {
    const slot = (key[id] ?? 0) + 1;
    starts[slot] = (starts[slot] ?? 0) + 1;
  }
  for (let k = 1; k <= keys.length; k++) starts[k] = (starts[k] ?? 0) + (starts[k - 1] ?? 0);
  const nextRows = starts.slice();
  const ids = new Int32Array(size);
  const rowById = new Int32Array(size);
  for (let id = 0; id < size; id++) {
    const keyIndex = key[id] ?? 0;
    const row = nextRows[keyIndex] ?? 0;
    nextRows[keyIndex] = row + 1;
    ids[row] = id;
    rowById[id] = row;
  }
  return { starts, ids, rowById };
}

export function idsOfKey(partition: OperationsByKey, keyIndex: number): Int32Array {
  return partition.ids.subarray(partition.starts[keyIndex], partition.starts[keyIndex + 1]);
}

/**
 * Returns a copy of the history in which each key's operations are contiguous, for cache locality: row i of
 * the copy is operation `ids[i]`. The copy is in call order only within each key, and its `process` column is
 * empty.
 */
function groupColumns(history: History, { starts, rowById }: OperationsByKey): History {
  const { size } = history;
  const keyColumn = new Int32Array(size);
  for (let k = 0; k + 1 < starts.length; k++) keyColumn.fill(k, starts[k], starts[k + 1]);
  // Sequential reads with scattered writes are faster than the reverse. One function per array type keeps
  // each loop monomorphic.
  const groupInts = (column: Int32Array): Int32Array => {
    const grouped = new Int32Array(size);
    for (let id = 0; id < size; id++) grouped[rowById[id] ?? 0] = column[id] ?? 0;
    return grouped;
  };
  const groupBytes = (column: Uint8Array): Uint8Array => {
    const grouped = new Uint8Array(size);
    for (let id = 0; id < size; id++) grouped[rowById[id] ?? 0] = column[id] ?? 0;
    return grouped;
  };
  return {
    ...history,
    process: new Int32Array(0),
    verb: groupBytes(history.verb),
    key: keyColumn,
    observed: groupInts(history.observed),
    written: groupInts(history.written),
    call: groupInts(history.call),
    return: groupInts(history.return),
    outcome: groupBytes(history.outcome),
  };
}

/** Returns the row numbers of a key in `PartitionedHistory.grouped`. */
export function rowsOfKey({ starts }: OperationsByKey, keyIndex: number): Int32Array {
  const from = starts[keyIndex] ?? 0;
  const rows = new Int32Array((starts[keyIndex + 1] ?? 0) - from);
  for (let i = 0; i < rows.length; i++) rows[i] = from + i;
  return rows;
}
