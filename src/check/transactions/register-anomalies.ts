import type { Json } from '../../lib/json.ts';
import type { Anomaly } from './anomaly.ts';
import { AnomalyList } from './anomaly.ts';
import type { Registers, Version } from './register-history.ts';
import { findVersion } from './register-history.ts';
import type { Transaction } from './transaction.ts';
import { hasKnownReads, isRead, valueId } from './transaction.ts';

/** The anomaly name for a read of a value that was never written. */
export const FABRICATED = 'fabricated value';

/**
 * Finds the `rw-register` anomalies that need no dependency graph: internal inconsistencies, non-repeatable,
 * aborted and intermediate reads, fabricated values, and lost updates.
 */
export function findRegisterAnomalies(
  registers: Registers,
  transactions: readonly Transaction[],
): readonly Anomaly[] {
  const anomalies = new AnomalyList(transactions);
  for (const [transactionId, transaction] of transactions.entries()) {
    if (!hasKnownReads(transaction)) continue;
    // By key, the last value that this transaction read or wrote, and whether it has written the key.
    const lastAccesses = new Map<string | number, { readonly value: Json; readonly hasWritten: boolean }>();
    for (const step of transaction.steps) {
      const [, key, value] = step;
      const previousAccess = lastAccesses.get(valueId(key));
      lastAccesses.set(valueId(key), {
        value,
        hasWritten: !isRead(step) || previousAccess?.hasWritten === true,
      });
      if (!isRead(step)) continue;
      if (previousAccess !== undefined && valueId(previousAccess.value) !== valueId(value)) {
        if (previousAccess.hasWritten)
          anomalies.add(
            'internal',
            'read-uncommitted',
            () => 'T1 does not read what it wrote itself',
            transactionId,
          );
        else
          anomalies.add(
            'non-repeatable read',
            'snapshot-isolation',
            () => `T1 reads ${JSON.stringify(key)} twice, and others changed it meanwhile`,
            transactionId,
          );
      }
      const version = findVersion(registers, key, value);
      if (version === undefined)
        anomalies.add(
          FABRICATED,
          'read-uncommitted',
          () => `T1 reads ${JSON.stringify(value)} from ${JSON.stringify(key)}, which nobody wrote`,
          transactionId,
        );
      else findReadAnomalies(version, transactionId, transactions, anomalies);
    }
  }
  for (const { initial, versions } of registers.values())
    for (const version of [initial, ...versions.values()]) findLostUpdates(version, transactions, anomalies);
  return anomalies.all();
}

/** Reports a read of a version that was aborted (G1a) or that its own transaction overwrote (G1b). */
function findReadAnomalies(
  { key, value, writer, isFinal }: Version,
  reader: number,
  transactions: readonly Transaction[],
  anomalies: AnomalyList,
): void {
  if (writer === undefined || writer === reader) return;
  if (transactions[writer]?.operation.outcome === 'failed')
    anomalies.add(
      'G1a aborted read',
      'read-committed',
      (writerName, readerName) =>
        `${readerName} reads ${JSON.stringify(value)} from ${JSON.stringify(key)}, and ${writerName}, which wrote it, failed`,
      writer,
      reader,
    );
  else if (!isFinal)
    anomalies.add(
      'G1b intermediate read',
      'read-committed',
      (writerName, readerName) =>
        `${readerName} reads ${JSON.stringify(value)} from ${JSON.stringify(key)}, which ${writerName} replaced itself`,
      writer,
      reader,
    );
}

/** Reports two committed transactions that both read this version and then overwrote it. */
function findLostUpdates(
  { key, value, readers, next }: Version,
  transactions: readonly Transaction[],
  anomalies: AnomalyList,
): void {
  const writers = new Set(next.map(({ writer }) => writer));
  const [firstUpdater, secondUpdater] = readers.filter(
    (reader) => writers.has(reader) && transactions[reader]?.operation.outcome === 'ok',
  );
  if (firstUpdater !== undefined && secondUpdater !== undefined)
    anomalies.add(
      'lost update',
      'snapshot-isolation',
      () =>
        `T1 and T2 both read ${JSON.stringify(value)} from ${JSON.stringify(key)}, and both wrote it then`,
      firstUpdater,
      secondUpdater,
    );
}
