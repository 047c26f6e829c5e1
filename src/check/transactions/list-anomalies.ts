import type { Json } from '../../lib/json.ts';
import type { Anomaly } from './anomaly.ts';
import { AnomalyList } from './anomaly.ts';
import type { AppendedList, Lists } from './appended-list.ts';
import { findInternalContradiction, getReadList, isSame } from './list-reads.ts';
import type { Transaction } from './transaction.ts';
import { hasKnownReads, isRead, valueId } from './transaction.ts';

/**
 * Finds the `list-append` anomalies that need no dependency graph. As a side effect, registers each
 * consistent read in `AppendedList.readers`, which `buildListGraph` relies on.
 */
export function findListAnomalies(lists: Lists, transactions: readonly Transaction[]): readonly Anomaly[] {
  const anomalies = new AnomalyList(transactions);
  for (const [transactionId, transaction] of transactions.entries()) {
    if (!hasKnownReads(transaction)) continue;
    const contradiction = findInternalContradiction(transaction);
    if (contradiction === 'own append missing')
      anomalies.add(
        'internal',
        'read-uncommitted',
        () => 'T1 does not read what it appended itself',
        transactionId,
      );
    if (contradiction === 'changed')
      anomalies.add(
        'non-repeatable read',
        'snapshot-isolation',
        () => 'T1 reads a list that others changed meanwhile',
        transactionId,
      );
    findOrderAnomalies(lists, transaction, transactionId, anomalies);
  }
  for (const list of lists.values()) {
    findElementAnomalies(list, transactions, anomalies);
    for (const [length, readers] of list.readers)
      findReaderAnomalies(list, length, readers, transactions, anomalies);
  }
  return anomalies.all();
}

/** Checks that each list that the transaction read is a prefix of the longest read of that key. */
function findOrderAnomalies(
  lists: Lists,
  transaction: Transaction,
  transactionId: number,
  anomalies: AnomalyList,
): void {
  const appendedKeys = new Set<string | number>();
  for (const step of transaction.steps) {
    const [, key] = step;
    const keyId = valueId(key);
    const list = lists.get(keyId);
    if (!isRead(step)) appendedKeys.add(keyId);
    if (list === undefined || !isRead(step)) continue;
    const readList = getReadList(transaction, step);
    const firstDifference = readList.findIndex((element, index) => !isSame(element, list.longest[index]));
    if (firstDifference < 0 && !appendedKeys.has(keyId)) list.addReader(readList.length, transactionId);
    if (firstDifference >= 0)
      anomalies.add(
        'incompatible order',
        'read-committed',
        (readerName, longestReaderName) =>
          `${readerName} reads ${formatValue(readList[firstDifference])} at place ${firstDifference + 1} of ${formatValue(list.key)}, and ${longestReaderName} ${formatValue(list.longest[firstDifference])}`,
        transactionId,
        list.longestReader,
      );
  }
}

/**
 * Reports elements of the longest read that are duplicates, were never appended, or come from a failed
 * transaction.
 */
function findElementAnomalies(
  { key, longest, longestReader, findAppend }: AppendedList,
  transactions: readonly Transaction[],
  anomalies: AnomalyList,
): void {
  if (new Set(longest.map(valueId)).size < longest.length)
    anomalies.add(
      'duplicate element',
      'read-uncommitted',
      () => `T1 reads an element of ${formatValue(key)} twice`,
      longestReader,
    );
  for (const element of longest) {
    const append = findAppend(element);
    if (append === undefined)
      anomalies.add(
        'fabricated element',
        'read-uncommitted',
        () => `T1 reads ${formatValue(element)} from ${formatValue(key)}, which nobody appended`,
        longestReader,
      );
    else if (transactions[append.transaction]?.operation.outcome === 'failed')
      anomalies.add(
        'G1a aborted read',
        'read-committed',
        (writer, reader) =>
          `${reader} reads ${formatValue(element)} from ${formatValue(key)}, and ${writer}, which appended it, failed`,
        append.transaction,
        longestReader,
      );
  }
}

/** Reports intermediate reads and lost updates among the transactions that read the list at this length. */
function findReaderAnomalies(
  { key, longest, findAppend }: AppendedList,
  length: number,
  readers: readonly number[],
  transactions: readonly Transaction[],
  anomalies: AnomalyList,
): void {
  const lastAppend = findAppend(longest[length - 1]);
  // A transaction may read its own intermediate append.
  const otherReader = readers.find((reader) => reader !== lastAppend?.transaction);
  if (lastAppend !== undefined && !lastAppend.isFinal && otherReader !== undefined)
    anomalies.add(
      'G1b intermediate read',
      'read-committed',
      (writer, reader) =>
        `${reader} reads ${formatValue(key)} up to ${formatValue(lastAppend.element)}, after which ${writer} appended more`,
      lastAppend.transaction,
      otherReader,
    );
  const [firstAppender, secondAppender] = readers.filter((reader) => appendsTo(key, transactions[reader]));
  if (firstAppender !== undefined && secondAppender !== undefined)
    anomalies.add(
      'lost update',
      'snapshot-isolation',
      () => `T1 and T2 both read ${formatValue(key)} with ${length} elements, and both appended to it`,
      firstAppender,
      secondAppender,
    );
}

function appendsTo(key: Json, transaction: Transaction | undefined): boolean {
  return transaction?.steps.some((step) => !isRead(step) && valueId(step[1]) === valueId(key)) === true;
}

function formatValue(value: Json | undefined): string {
  return JSON.stringify(value) ?? 'nothing';
}
