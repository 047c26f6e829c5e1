import type { Json } from '../../lib/json.ts';
import type { Anomaly } from './anomaly.ts';
import { AnomalyList } from './anomaly.ts';
import type { AppendedList, Lists } from './appended-list.ts';
import { findInternalContradiction, getReadList, isSame } from './list-reads.ts';
import type { Transaction } from './transaction.ts';
import { hasKnownReads, isRead, valueId } from './transaction.ts';

/**
 * Finds anomalies that a single read of a list proves. Reads that are consistent are added to the readers of
 * their list.
 */
export function findListAnomalies(lists: Lists, transactions: readonly Transaction[]): readonly Anomaly[] {
  const anomalies = new AnomalyList(transactions);
  for (const [number, transaction] of transactions.entries()) {
    if (!hasKnownReads(transaction)) continue;
    const internal = findInternalContradiction(transaction);
    if (internal === 'own append missing')
      anomalies.add('internal', 'read-uncommitted', () => 'T1 does not read what it appended itself', number);
    if (internal === 'changed')
      anomalies.add(
        'non-repeatable read',
        'snapshot-isolation',
        () => 'T1 reads a list that others changed meanwhile',
        number,
      );
    findOrderAnomalies(lists, transaction, number, anomalies);
  }
  for (const list of lists.values()) {
    findElementAnomalies(list, transactions, anomalies);
    for (const [length, readers] of list.readers)
      findReaderAnomalies(list, length, readers, transactions, anomalies);
  }
  return anomalies.all();
}

/** Compares each read of a transaction with the longest read of the same list, which must begin with it. */
function findOrderAnomalies(
  lists: Lists,
  transaction: Transaction,
  number: number,
  anomalies: AnomalyList,
): void {
  const appendedKeys = new Set<string | number>();
  for (const step of transaction.steps) {
    const name = valueId(step[1]);
    const list = lists.get(name);
    if (!isRead(step)) appendedKeys.add(name);
    if (list === undefined || !isRead(step)) continue;
    const readList = getReadList(transaction, step);
    const firstDifference = readList.findIndex((element, index) => !isSame(element, list.longest[index]));
    if (firstDifference < 0 && !appendedKeys.has(name)) list.addReader(readList.length, number);
    if (firstDifference >= 0)
      anomalies.add(
        'incompatible order',
        'read-committed',
        (one, other) =>
          `${one} reads ${formatValue(readList[firstDifference])} at place ${firstDifference + 1} of ${formatValue(list.key)}, and ${other} ${formatValue(list.longest[firstDifference])}`,
        number,
        list.longestReader,
      );
  }
}

/** Elements of the longest read that are duplicated, were never appended, or belong to a failed transaction. */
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

/** Reads of a list at one length that show an intermediate state or a lost update. */
function findReaderAnomalies(
  { key, longest, findAppend }: AppendedList,
  length: number,
  readers: readonly number[],
  transactions: readonly Transaction[],
  anomalies: AnomalyList,
): void {
  const lastAppend = findAppend(longest[length - 1]);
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
  const [firstAppender, secondAppender] = readers.filter((number) => appendsTo(key, transactions[number]));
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
