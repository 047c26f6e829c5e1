import { must } from '../../base/lib/assert.ts';
import type { Json } from '../../base/lib/json.ts';
import { type Anomaly, AnomalyList } from './anomaly.ts';
import type { Append, AppendedList, Lists } from './appended-list.ts';
import { findInternalContradiction, getReadList, isSameJson } from './list-reads.ts';
import { hasKnownReads, isRead, type Transaction, toMapKey } from './transaction.ts';

/**
 * Finds the `list-append` anomalies that need no dependency graph. As a side effect, registers each
 * consistent read in `AppendedList.readersByLength`, which `buildListGraph` relies on.
 */
export function findListAnomalies(lists: Lists, transactions: readonly Transaction[]): readonly Anomaly[] {
  const anomalies = new AnomalyList(transactions);
  for (const [transactionId, transaction] of transactions.entries()) {
    if (!hasKnownReads(transaction)) continue;
    const contradiction = findInternalContradiction(transaction);
    if (contradiction === 'own append missing')
      anomalies.add(
        'internal',
        [transactionId],
        (reader) => `${reader} does not read what it appended itself`,
      );
    if (contradiction === 'future read')
      anomalies.add(
        contradiction,
        [transactionId],
        (reader) => `${reader} reads an element that it appends only later`,
      );
    if (contradiction === 'non-repeatable read')
      anomalies.add(
        contradiction,
        [transactionId],
        (reader) => `${reader} reads a list that others changed meanwhile`,
      );
    checkOrderAndAddReaders(lists, transactions, transactionId, anomalies);
  }
  for (const list of lists.values()) {
    reportWrongElements(list, list.longestRead, list.longestReader, transactions, anomalies);
    for (const [length, readers] of list.readersByLength)
      reportWrongReaders(list, length, readers, transactions, anomalies);
  }
  return anomalies.all();
}

/** Checks that each list that the transaction read is a prefix of the longest read of that key. */
function checkOrderAndAddReaders(
  lists: Lists,
  transactions: readonly Transaction[],
  transactionId: number,
  anomalies: AnomalyList,
): void {
  const transaction = must(transactions[transactionId], 'transaction');
  for (const step of transaction.steps) {
    const list = isRead(step) ? lists.get(toMapKey(step[1])) : undefined;
    if (list === undefined) continue;
    const readList = getReadList(transaction, step);
    const index = readList.findIndex((element, i) => !isSameJson(element, list.longestRead[i]));
    if (index >= 0) {
      const explain = (reader: string, otherReader: string) =>
        `${reader} reads ${formatValue(readList[index])} at place ${index + 1} of ${formatValue(list.key)}, and ${otherReader} reads ${formatValue(list.longestRead[index])}`;
      anomalies.add('incompatible order', [transactionId, list.longestReader], explain);
      // The weakest level allows the order, but not every element.
      reportWrongElements(list, readList, transactionId, transactions, anomalies);
    }
    // A list that ends with the transaction's own append depends on others only through that append.
    else if (list.findAppend(readList.at(-1))?.transactionId !== transactionId)
      list.addReader(readList.length, transactionId);
  }
}

/** Reports elements of a read that are duplicates, never appended, out of turn, or of a failed transaction. */
function reportWrongElements(
  { key, findAppend }: AppendedList,
  elements: readonly Json[],
  readerId: number,
  transactions: readonly Transaction[],
  anomalies: AnomalyList,
): void {
  const earlierAppends = new Set<Append>();
  for (const element of elements) {
    const append = findAppend(element);
    const formatRead = (reader: string) => `${reader} reads ${formatValue(element)} from ${formatValue(key)}`;
    if (append === undefined) {
      anomalies.add(
        'fabricated element',
        [readerId],
        (reader) => `${formatRead(reader)}, which nobody appended`,
      );
      continue;
    }
    const { transactionId: writerId, previous } = append;
    if (earlierAppends.has(append))
      anomalies.add(
        'duplicate element',
        [readerId],
        (reader) => `${reader} reads an element of ${formatValue(key)} twice`,
      );
    if (previous !== undefined && !earlierAppends.has(previous)) {
      const explain = (writer: string, reader: string) =>
        `${formatRead(reader)} without ${formatValue(previous.element)} before it, which ${writer} appended first`;
      anomalies.add('reordered appends', [writerId, readerId], explain);
    }
    if (transactions[writerId]?.operation.outcome === 'failed') {
      const explain = (writer: string, reader: string) =>
        `${formatRead(reader)}, and ${writer}, which appended it, failed`;
      anomalies.add('G1a aborted read', [writerId, readerId], explain);
    }
    earlierAppends.add(append);
  }
}

/** Reports intermediate reads and lost updates among the transactions that read the list at this length. */
function reportWrongReaders(
  { key, longestRead, findAppend }: AppendedList,
  length: number,
  readers: readonly number[],
  transactions: readonly Transaction[],
  anomalies: AnomalyList,
): void {
  const lastAppend = findAppend(longestRead[length - 1]);
  const [otherReader] = readers;
  if (lastAppend !== undefined && !lastAppend.isFinal && otherReader !== undefined) {
    const explain = (writer: string, reader: string) =>
      `${reader} reads ${formatValue(key)} up to ${formatValue(lastAppend.element)}, after which ${writer} appended more`;
    anomalies.add('G1b intermediate read', [lastAppend.transactionId, otherReader], explain);
  }
  const appenders = readers.filter((reader) => appendsTo(key, transactions[reader]));
  if (appenders.length < 2) return;
  const explain = (first: string, second: string) =>
    `${first} and ${second} both read ${formatValue(key)} with ${length} elements, and both appended to it`;
  anomalies.add('lost update', appenders.slice(0, 2), explain);
}

function appendsTo(key: Json, transaction: Transaction | undefined): boolean {
  return transaction?.steps.some((step) => !isRead(step) && toMapKey(step[1]) === toMapKey(key)) === true;
}

function formatValue(value: Json | undefined): string {
  return JSON.stringify(value) ?? 'nothing';
}
