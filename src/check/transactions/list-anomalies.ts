import type { Json } from '../../base/lib/json.ts';
import { type Anomaly, AnomalyList } from './anomaly.ts';
import type { AppendedList, Lists } from './appended-list.ts';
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
    if (contradiction === 'non-repeatable read')
      anomalies.add(
        contradiction,
        [transactionId],
        (reader) => `${reader} reads a list that others changed meanwhile`,
      );
    checkOrderAndAddReaders(lists, transaction, transactionId, anomalies);
  }
  for (const list of lists.values()) {
    reportWrongElements(list, transactions, anomalies);
    for (const [length, readers] of list.readersByLength)
      reportWrongReaders(list, length, readers, transactions, anomalies);
  }
  return anomalies.all();
}

/** Checks that each list that the transaction read is a prefix of the longest read of that key. */
function checkOrderAndAddReaders(
  lists: Lists,
  transaction: Transaction,
  transactionId: number,
  anomalies: AnomalyList,
): void {
  const appendedKeys = new Set<string | number>();
  for (const step of transaction.steps) {
    const [, key] = step;
    const keyId = toMapKey(key);
    const list = lists.get(keyId);
    if (!isRead(step)) appendedKeys.add(keyId);
    if (list === undefined || !isRead(step)) continue;
    const readList = getReadList(transaction, step);
    const index = readList.findIndex((element, i) => !isSameJson(element, list.longestRead[i]));
    if (index >= 0) {
      const explain = (reader: string, otherReader: string) =>
        `${reader} reads ${formatValue(readList[index])} at place ${index + 1} of ${formatValue(list.key)}, and ${otherReader} reads ${formatValue(list.longestRead[index])}`;
      anomalies.add('incompatible order', [transactionId, list.longestReader], explain);
    }
    // A read after the transaction's own append does not show the list as the transaction found it.
    else if (!appendedKeys.has(keyId)) list.addReader(readList.length, transactionId);
  }
}

/** Reports elements of the longest read that are duplicates, never appended, or from a failed transaction. */
function reportWrongElements(
  { key, longestRead, longestReader, findAppend }: AppendedList,
  transactions: readonly Transaction[],
  anomalies: AnomalyList,
): void {
  const keyText = formatValue(key);
  if (new Set(longestRead.map(toMapKey)).size < longestRead.length)
    anomalies.add(
      'duplicate element',
      [longestReader],
      (reader) => `${reader} reads an element of ${keyText} twice`,
    );
  for (const element of longestRead) {
    const append = findAppend(element);
    if (append !== undefined && transactions[append.transactionId]?.operation.outcome !== 'failed') continue;
    const read = `reads ${formatValue(element)} from ${keyText}`;
    if (append === undefined)
      anomalies.add(
        'fabricated element',
        [longestReader],
        (reader) => `${reader} ${read}, which nobody appended`,
      );
    else {
      const explain = (writer: string, reader: string) =>
        `${reader} ${read}, and ${writer}, which appended it, failed`;
      anomalies.add('G1a aborted read', [append.transactionId, longestReader], explain);
    }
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
  // A transaction may read its own intermediate append.
  const otherReader = readers.find((reader) => reader !== lastAppend?.transactionId);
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
