import type { Json } from '../../lib/json.ts';
import type { Anomaly } from './anomaly.ts';
import { AnomalyList } from './anomaly.ts';
import type { Registers, Version } from './register-history.ts';
import { findVersion } from './register-history.ts';
import type { Transaction } from './transaction.ts';
import { hasKnownReads, isRead, valueId } from './transaction.ts';

/** The name of the anomaly that a read returned a value which nobody wrote. */
export const FABRICATED = 'fabricated value';

/** Finds anomalies that a single read of a register proves. */
export function findRegisterAnomalies(
  registers: Registers,
  transactions: readonly Transaction[],
): readonly Anomaly[] {
  const anomalies = new AnomalyList(transactions);
  for (const [number, transaction] of transactions.entries()) {
    if (!hasKnownReads(transaction)) continue;
    const knownValues = new Map<string | number, { readonly value: Json; readonly isOwn: boolean }>();
    for (const step of transaction.steps) {
      const [, key, value] = step;
      const previousValue = knownValues.get(valueId(key));
      knownValues.set(valueId(key), { value, isOwn: !isRead(step) || previousValue?.isOwn === true });
      if (!isRead(step)) continue;
      if (previousValue !== undefined && valueId(previousValue.value) !== valueId(value)) {
        if (previousValue.isOwn)
          anomalies.add(
            'internal',
            'read-uncommitted',
            () => 'T1 does not read what it wrote itself',
            number,
          );
        else
          anomalies.add(
            'non-repeatable read',
            'snapshot-isolation',
            () => `T1 reads ${JSON.stringify(key)} twice, and others changed it meanwhile`,
            number,
          );
      }
      const version = findVersion(registers, key, value);
      if (version === undefined)
        anomalies.add(
          FABRICATED,
          'read-uncommitted',
          () => `T1 reads ${JSON.stringify(value)} from ${JSON.stringify(key)}, which nobody wrote`,
          number,
        );
      else findReadAnomalies(version, number, transactions, anomalies);
    }
  }
  for (const { initial, versions } of registers.values())
    for (const version of [initial, ...versions.values()]) findLostUpdates(version, transactions, anomalies);
  return anomalies.all();
}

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
      (first, second) =>
        `${second} reads ${JSON.stringify(value)} from ${JSON.stringify(key)}, and ${first}, which wrote it, failed`,
      writer,
      reader,
    );
  else if (!isFinal)
    anomalies.add(
      'G1b intermediate read',
      'read-committed',
      (first, second) =>
        `${second} reads ${JSON.stringify(value)} from ${JSON.stringify(key)}, which ${first} replaced itself`,
      writer,
      reader,
    );
}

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
