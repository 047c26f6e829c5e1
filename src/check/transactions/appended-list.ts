import type { Json } from '../../lib/json.ts';
import { HistoryError } from '../history/history-error.ts';
import { getReadList } from './list-reads.ts';
import type { Transaction } from './transaction.ts';
import { hasKnownReads, isRead, valueId } from './transaction.ts';

/** An append of an element to a list. */
export interface Append {
  /** Number of the transaction. */
  readonly transaction: number;
  readonly key: Json;
  readonly element: Json;
  /** Whether it is the last append of its transaction to this list. */
  isFinal: boolean;
  /** Whether any transaction read the element. */
  isRead: boolean;
}

/**
 * The appends to the list of one key, and the reads of it. Lists only grow, so the longest one that was read contains the
 * order of all others.
 */
export class AppendedList {
  readonly key: Json;
  /**
   * For each length, the transactions that read the list at this length before they appended to it themselves.
   */
  readonly readers = new Map<number, number[]>();
  /** The longest list that was read, and the number of the transaction that read it. */
  longest: readonly Json[] = [];
  longestReader = 0;
  readonly #appends = new Map<string | number, Append>();

  constructor(key: Json) {
    this.key = key;
  }

  get appends(): Iterable<Append> {
    return this.#appends.values();
  }

  readonly findAppend = (element: Json | undefined): Append | undefined =>
    element === undefined ? undefined : this.#appends.get(valueId(element));

  /** @returns false if the element was appended before */
  append(transaction: number, element: Json): boolean {
    const name = valueId(element);
    if (this.#appends.has(name)) return false;
    this.#appends.set(name, { transaction, key: this.key, element, isFinal: true, isRead: false });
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
 * Collects for each list its appends and the longest value that was read.
 * @throws HistoryError if an element is appended twice, since it would be unknown which one was read
 */
export function collectLists(transactions: readonly Transaction[]): Lists {
  const lists = new Map<string | number, AppendedList>();
  for (const [number, transaction] of transactions.entries()) {
    const latestAppends = new Map<AppendedList, Append>();
    for (const step of transaction.steps) {
      const [, key, value] = step;
      const name = valueId(key);
      const list = lists.get(name) ?? new AppendedList(key);
      lists.set(name, list);
      if (isRead(step)) {
        if (!hasKnownReads(transaction)) continue;
        const readList = getReadList(transaction, step);
        if (readList.length <= list.longest.length) continue;
        list.longest = readList;
        list.longestReader = number;
        continue;
      }
      if (!list.append(number, value))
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
