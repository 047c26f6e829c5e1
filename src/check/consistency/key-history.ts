import type { Json } from '../../lib/json.ts';
import type { History } from '../history/history.ts';
import { NO_RETURN, outcomeCode } from '../history/history.ts';
import type { OperationsByKey } from '../history/partition.ts';
import { idsOfKey } from '../history/partition.ts';
import { ABSENT } from '../history/value-table.ts';
import { isBlindWrite, isReadOnly } from '../history/verb.ts';
import { findInitialValue } from '../specification/register.ts';
import type { HistoryWitness } from '../verdict.ts';
import { createHistoryWitness } from '../verdict.ts';

/** Stands for the writer of the initial value. */
export const INITIAL = -1;

/**
 * One key as a register whose values are all different: which write each read returned. Failed operations and
 * reads without a result are left out.
 */
export interface KeyHistory {
  readonly operations: History;
  /** Number of the initial value. */
  readonly initial: number;
  /** All operations of the key, ordered by their calls. */
  readonly ids: Int32Array;
  readonly writes: readonly number[];
  readonly reads: readonly number[];
  /** For each read its write, or `INITIAL`, or `undefined` if no operation wrote the value. */
  readonly writers: ReadonlyMap<number, number | undefined>;
}

/**
 * `undefined` if the key has operations other than reads and writes, or if a value is written twice or is also the initial
 * one.
 */
export function buildKeyHistory(
  operations: History,
  partition: OperationsByKey,
  key: number,
  initial: Json = null,
): KeyHistory | undefined {
  const ids = idsOfKey(partition, key);
  const initialNumber = findInitialValue(operations, operations.family === 'store' ? undefined : initial);
  const writerByValue = new Map<number, number>([[initialNumber, INITIAL]]);
  const writes: number[] = [];
  const reads: number[] = [];
  for (const id of ids) {
    const verb = operations.verb[id] ?? 0;
    const outcome = operations.outcome[id];
    if (isReadOnly(verb)) {
      if (outcome === outcomeCode.ok) reads.push(id);
      continue;
    }
    if (!isBlindWrite(verb)) return undefined;
    if (outcome === outcomeCode.failed) continue;
    const value = operations.written[id] ?? ABSENT;
    if (writerByValue.has(value)) return undefined;
    writerByValue.set(value, id);
    writes.push(id);
  }
  const writers = new Map(reads.map((id) => [id, writerByValue.get(operations.observed[id] ?? ABSENT)]));
  return { operations, initial: initialNumber, ids, writes, reads, writers };
}

/** Position of the call; -1 for the initial value. */
export function getCall(history: KeyHistory, id: number): number {
  return id === INITIAL ? -1 : (history.operations.call[id] ?? 0);
}

/** Position of the return; `NO_RETURN` if the result is unknown, -1 for the initial value. */
export function getReturn(history: KeyHistory, id: number): number {
  return id === INITIAL ? -1 : (history.operations.return[id] ?? NO_RETURN);
}

/** The witness of a read of a value whose write had not been called, which violates every model. */
export function findImpossibleRead(history: KeyHistory): HistoryWitness | undefined {
  const impossible = history.reads.find((read) => {
    const writer = history.writers.get(read);
    return writer === undefined || getCall(history, writer) > getReturn(history, read);
  });
  if (impossible === undefined) return undefined;
  return createHistoryWitness(history.operations, 'a read of a value whose write had not been called', [
    impossible,
  ]);
}
