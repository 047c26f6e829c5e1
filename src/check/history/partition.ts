/** Groups the operations of a history by key. Linearizability is local, so each key can be checked by itself. */
import type { History } from './history.ts';

/** The operations of each key, in order of their calls: those of key k are `ids[starts[k] … starts[k + 1])`. */
export interface OperationsByKey {
  readonly starts: Int32Array;
  readonly ids: Int32Array;
  /** For each operation its position in `ids`. */
  readonly rows: Int32Array;
}

/** Sorts the operations by key with a counting sort, which keeps their order within each key. */
export function partitionByKey(history: History): OperationsByKey {
  const { key, size, keys } = history;
  const starts = new Int32Array(keys.length + 1);
  for (let id = 0; id < size; id++) {
    const next = (key[id] ?? 0) + 1;
    starts[next] = (starts[next] ?? 0) + 1;
  }
  for (let k = 1; k <= keys.length; k++) starts[k] = (starts[k] ?? 0) + (starts[k - 1] ?? 0);
  const nextPositions = starts.slice();
  const ids = new Int32Array(size);
  const rows = new Int32Array(size);
  for (let id = 0; id < size; id++) {
    const keyNumber = key[id] ?? 0;
    const position = nextPositions[keyNumber] ?? 0;
    nextPositions[keyNumber] = position + 1;
    ids[position] = id;
    rows[id] = position;
  }
  return { starts, ids, rows };
}

export function idsOfKey(partition: OperationsByKey, key: number): Int32Array {
  return partition.ids.subarray(partition.starts[key], partition.starts[key + 1]);
}

/**
 * Copies the history with its operations grouped by key: row i is operation `ids[i]`. So checks that process one key after
 * the other read consecutive memory. Operations are only ordered within each key, and processes are left out.
 */
export function groupByKey(history: History, { starts, rows }: OperationsByKey): History {
  const { size } = history;
  const keys = new Int32Array(size);
  for (let k = 0; k + 1 < starts.length; k++) keys.fill(k, starts[k], starts[k + 1]);
  // Reading in order and writing to several places is faster than the reverse.
  const groupInts = (column: Int32Array): Int32Array => {
    const grouped = new Int32Array(size);
    for (let id = 0; id < size; id++) grouped[rows[id] ?? 0] = column[id] ?? 0;
    return grouped;
  };
  const groupBytes = (column: Uint8Array): Uint8Array => {
    const grouped = new Uint8Array(size);
    for (let id = 0; id < size; id++) grouped[rows[id] ?? 0] = column[id] ?? 0;
    return grouped;
  };
  return {
    ...history,
    process: new Int32Array(0),
    verb: groupBytes(history.verb),
    key: keys,
    observed: groupInts(history.observed),
    written: groupInts(history.written),
    call: groupInts(history.call),
    return: groupInts(history.return),
    outcome: groupBytes(history.outcome),
  };
}

/** The rows of a key in a grouped history. */
export function rowsOfKey({ starts }: OperationsByKey, key: number): Int32Array {
  const from = starts[key] ?? 0;
  const rows = new Int32Array((starts[key + 1] ?? 0) - from);
  for (let i = 0; i < rows.length; i++) rows[i] = from + i;
  return rows;
}
