import type { Json } from '../../base/lib/json.ts';
import { type History, NO_RETURN, outcomeCode } from '../history/history.ts';
import { idsOfKey, type OperationsByKey } from '../history/partition.ts';
import { ABSENT } from '../history/value-table.ts';
import { isBlindWrite, isReadOnly } from '../history/verb.ts';
import { findInitialNumber } from '../specification/register.ts';
import { createHistoryWitness, type HistoryWitness } from '../verdict.ts';

/** Pseudo operation ID for the write of the initial value, which is called and returns before all events. */
export const INITIAL = -1;

/**
 * The history of one key whose written values are unique, so that each read maps to one write. The input to
 * the checkers for weak consistency models. All numbers are operation IDs unless noted.
 */
export interface KeyHistory {
  /** The full history, of all keys. */
  readonly operations: History;
  /** The `ValueTable` number of the initial value. */
  readonly initialNumber: number;
  /** All operations on the key, in call order. */
  readonly ids: Int32Array;
  /** The writes that did not fail, in call order. */
  readonly writes: readonly number[];
  /** The successful reads, in call order. */
  readonly reads: readonly number[];
  /** Maps each read to the write it saw: an ID, `INITIAL`, or undefined if the value was never written. */
  readonly writers: ReadonlyMap<number, number | undefined>;
}

/**
 * Builds the history of one key. Returns undefined if the key has operations other than reads and blind
 * writes, or if a written value repeats another write or the initial value.
 */
export function buildKeyHistory(
  operations: History,
  partition: OperationsByKey,
  keyIndex: number,
  initial: Json = null,
): KeyHistory | undefined {
  const ids = idsOfKey(partition, keyIndex);
  const initialNumber = findInitialNumber(operations, initial);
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
  return { operations, initialNumber, ids, writes, reads, writers };
}

/** Returns the event index of the call, or -1 for `INITIAL`. */
export function getCallTime(history: KeyHistory, id: number): number {
  return id === INITIAL ? -1 : (history.operations.call[id] ?? 0);
}

/** Returns the event index of the return, `NO_RETURN` if the outcome is unknown, or -1 for `INITIAL`. */
export function getReturnTime(history: KeyHistory, id: number): number {
  return id === INITIAL ? -1 : (history.operations.return[id] ?? NO_RETURN);
}

/** Returns a witness if a read saw a value before any write of it was called. That violates every model. */
export function findImpossibleRead(history: KeyHistory): HistoryWitness | undefined {
  const impossibleRead = history.reads.find((read) => {
    const writer = history.writers.get(read);
    return writer === undefined || getCallTime(history, writer) > getReturnTime(history, read);
  });
  if (impossibleRead === undefined) return undefined;
  const why = 'a read of a value whose write had not been called';
  return createHistoryWitness(history.operations, why, [impossibleRead]);
}
