import type { Json } from '../../lib/json.ts';
import { HistoryError } from '../history/history-error.ts';
import { getReadList } from './list-reads.ts';
import type { Transaction } from './transaction.ts';
import { hasKnownReads, isRead, valueId } from './transaction.ts';

/** One append step in a `list-append` history. */
export interface Append {
  /** The index of the appending transaction. */
  readonly transaction: number;
  readonly key: Json;
  readonly element: Json;
  /** False if the same transaction appended to this list again. */
  isFinal: boolean;
  /** True if the element appears in the longest read of the list. */
  isRead: boolean;
}

/**
 * Everything known about one key in a `list-append` history. Lists only grow, so every valid read is a prefix
 * of the longest read, which therefore gives the order of the appends.
 */
export class AppendedList {
  readonly key: Json;
  /** By list length: the transactions that read the list at that length before appending to it themselves. */
  readonly readers = new Map<number, number[]>();
  /** The longest value that was read. */
  longest: readonly Json[] = [];
  /** The index of the transaction that read `longest`. */
  longestReader = 0;
  readonly #appends = new Map<string | number, Append>();

  constructor(key: Json) {
    this.key = key;
  }

  get appends(): Iterable<Append> {
    return this.#appends.values();
  }

  /** An arrow function, so that callers can destructure it. */
  readonly findAppend = (element: Json | undefined): Append | undefined =>
    element === undefined ? undefined : this.#appends.get(valueId(element));

  /** Records an append. Returns false if the element was already appended. */
  append(transaction: number, element: Json): boolean {
    const elementId = valueId(element);
    if (this.#appends.has(elementId)) return false;
    this.#appends.set(elementId, { transaction, key: this.key, element, isFinal: true, isRead: false });
    return true;
  }

  addReader(length: number, transaction: number): void {
    const readers = this.readers.get(length);
    if (readers === undefined) this.readers.set(length, [transaction]);
    else if (readers.at(-1) !== transaction) readers.push(transaction);
  }
}

export type Lists = ReadonlyMap<string | number, AppendedList>;

/**
 * Indexes the appends and the longest read of every list, keyed by `valueId`.
 * @throws HistoryError if an element is appended twice, which would make reads ambiguous
 */
export function collectLists(transactions: readonly Transaction[]): Lists {
  const lists = new Map<string | number, AppendedList>();
  for (const [transactionId, transaction] of transactions.entries()) {
    // This transaction's latest append to each list.
    const latestAppends = new Map<AppendedList, Append>();
    for (const step of transaction.steps) {
      const [, key, value] = step;
      const keyId = valueId(key);
      const list = lists.get(keyId) ?? new AppendedList(key);
      lists.set(keyId, list);
      if (isRead(step)) {
        if (!hasKnownReads(transaction)) continue;
        const readList = getReadList(transaction, step);
        if (readList.length <= list.longest.length) continue;
        list.longest = readList;
        list.longestReader = transactionId;
        continue;
      }
      if (!list.append(transactionId, value))
        throw new HistoryError(
          transaction.operation.line,
          `${JSON.stringify(value)} is appended to ${JSON.stringify(key)} a second time; expected each element once`,
        );
      const previousAppend = latestAppends.get(list);
      if (previousAppend !== undefined) previousAppend.isFinal = false;
      const append = list.findAppend(value);
      if (append !== undefined) latestAppends.set(list, append);
    }
  }
  for (const list of lists.values())
    for (const element of list.longest) {
      const append = list.findAppend(element);
      if (append !== undefined) append.isRead = true;
    }
  return lists;
}
