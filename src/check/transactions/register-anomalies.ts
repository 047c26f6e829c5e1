import type { Json } from '../../lib/json.ts';
import type { Anomaly } from './anomaly.ts';
import { AnomalyList } from './anomaly.ts';
import type { Registers, Version } from './register-history.ts';
import { findVersion } from './register-history.ts';
import type { Step, Transaction } from './transaction.ts';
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
    const lastAccessByKey = new Map<string | number, LastAccess>();
    for (const step of transaction.steps) {
      const [, key, value] = step;
      const lastAccess = lastAccessByKey.get(valueId(key));
      const hasWritten = !isRead(step) || lastAccess?.hasWritten === true;
      lastAccessByKey.set(valueId(key), { value, hasWritten });
      if (!isRead(step)) continue;
      if (lastAccess !== undefined) findInternalAnomalies(step, lastAccess, transactionId, anomalies);
      const version = findVersion(registers, key, value);
      if (version === undefined) {
        const explain = () =>
          `T1 reads ${JSON.stringify(value)} from ${JSON.stringify(key)}, which nobody wrote`;
        anomalies.add(FABRICATED, 'read-uncommitted', explain, transactionId);
      } else findReadAnomalies(version, transactionId, transactions, anomalies);
    }
  }
  for (const { initial, versions } of registers.values())
    for (const version of [initial, ...versions.values()]) findLostUpdates(version, transactions, anomalies);
  return anomalies.all();
}

/** A transaction's last read or written value of a key, and whether it has written the key at all. */
interface LastAccess {
  readonly value: Json;
  readonly hasWritten: boolean;
}

/** Reports a read that differs from what its own transaction last read or wrote. */
function findInternalAnomalies(
  [, key, value]: Step,
  lastAccess: LastAccess,
  reader: number,
  anomalies: AnomalyList,
): void {
  if (valueId(lastAccess.value) === valueId(value)) return;
  if (lastAccess.hasWritten) {
    anomalies.add('internal', 'read-uncommitted', () => 'T1 does not read what it wrote itself', reader);
    return;
  }
  const explain = () => `T1 reads ${JSON.stringify(key)} twice, and others changed it meanwhile`;
  anomalies.add('non-repeatable read', 'snapshot-isolation', explain, reader);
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
