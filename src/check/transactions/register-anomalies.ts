import type { Json } from '../../base/lib/json.ts';
import { isCommonDefault } from '../json-shapes.ts';
import { type Anomaly, AnomalyList } from './anomaly.ts';
import { findVersion, type Registers, type Version } from './register-history.ts';
import { hasKnownReads, isRead, type Step, type Transaction, toMapKey } from './transaction.ts';

/**
 * Finds the `rw-register` anomalies that need no dependency graph: internal inconsistencies, future,
 * non-repeatable, aborted and intermediate reads, fabricated values, and lost updates.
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
      const lastAccess = lastAccessByKey.get(toMapKey(key));
      const hasWritten = !isRead(step) || lastAccess?.hasWritten === true;
      lastAccessByKey.set(toMapKey(key), { value, hasWritten });
      if (!isRead(step)) continue;
      if (lastAccess !== undefined) reportInternalAnomaly(step, lastAccess, transactionId, anomalies);
      const version = findVersion(registers, key, value);
      if (version === undefined) reportFabricatedValue(registers, step, transactionId, anomalies);
      else if (version.writer !== transactionId)
        reportDirtyRead(version, transactionId, transactions, anomalies);
      else if (!hasWritten) {
        const explain = (reader: string) => `${reader} ${formatRead(key, value)}, which it writes only later`;
        anomalies.add('future read', [transactionId], explain);
      }
    }
  }
  for (const { initial, versions } of registers.values())
    for (const version of [initial, ...versions.values()]) reportLostUpdate(version, transactions, anomalies);
  return anomalies.all();
}

/** A transaction's last read or written value of a key, and whether it has written the key at all. */
interface LastAccess {
  readonly value: Json;
  readonly hasWritten: boolean;
}

/** Reports a read that differs from what its own transaction last read or wrote. */
function reportInternalAnomaly(
  [, key, value]: Step,
  lastAccess: LastAccess,
  reader: number,
  anomalies: AnomalyList,
): void {
  if (toMapKey(lastAccess.value) === toMapKey(value)) return;
  if (lastAccess.hasWritten)
    anomalies.add('internal', [reader], (name) => `${name} does not read what it wrote itself`);
  else {
    const explain = (name: string) =>
      `${name} reads ${JSON.stringify(key)} twice, and others changed it meanwhile`;
    anomalies.add('non-repeatable read', [reader], explain);
  }
}

function reportFabricatedValue(
  registers: Registers,
  [, key, value]: Step,
  reader: number,
  anomalies: AnomalyList,
): void {
  const startsEmpty = registers.get(toMapKey(key))?.initial.value === null;
  const hint =
    startsEmpty && isCommonDefault(value)
      ? ` (${JSON.stringify(value)} was answered for a key without a value; expected null)`
      : '';
  anomalies.add(
    'fabricated value',
    [reader],
    (name) => `${name} ${formatRead(key, value)}, which nobody wrote${hint}`,
  );
}

/** Reports a read of a version that was aborted or that its own transaction overwrote. */
function reportDirtyRead(
  { key, value, writer, isFinal }: Version,
  reader: number,
  transactions: readonly Transaction[],
  anomalies: AnomalyList,
): void {
  if (writer === undefined) return;
  const hasFailed = transactions[writer]?.operation.outcome === 'failed';
  if (!hasFailed && isFinal) return;
  anomalies.add(
    hasFailed ? 'G1a aborted read' : 'G1b intermediate read',
    [writer, reader],
    (writerName, readerName) => {
      const problem = hasFailed
        ? `and ${writerName}, which wrote it, failed`
        : `which ${writerName} replaced itself`;
      return `${readerName} ${formatRead(key, value)}, ${problem}`;
    },
  );
}

/** Reports two committed transactions that both read this version and then overwrote it. */
function reportLostUpdate(
  { key, value, readers, successors }: Version,
  transactions: readonly Transaction[],
  anomalies: AnomalyList,
): void {
  const writers = new Set(successors.map(({ writer }) => writer));
  const updaters = readers.filter(
    (reader) => writers.has(reader) && transactions[reader]?.operation.outcome === 'ok',
  );
  if (updaters.length < 2) return;
  const explain = (first: string, second: string) =>
    `${first} and ${second} both read ${JSON.stringify(value)} from ${JSON.stringify(key)}, and then both wrote it`;
  anomalies.add('lost update', updaters.slice(0, 2), explain);
}

function formatRead(key: Json, value: Json): string {
  return `reads ${JSON.stringify(value)} from ${JSON.stringify(key)}`;
}
