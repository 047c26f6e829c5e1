/**
 * Finds violations of `monotonic-atomic-view`: once a transaction has read a write of another, its later reads
 * must reflect all writes of that one. Source: Bailis et al., "Highly available transactions", VLDB 2014.
 */
import { OrderBuilder } from '../order/order-builder.ts';
import type { Choice } from '../order/order-search.ts';
import { type Anomaly, AnomalyList } from './anomaly.ts';
import type { Lists } from './appended-list.ts';
import { getReadList } from './list-reads.ts';
import { findVersion, type Registers } from './register-history.ts';
import { hasKnownReads, isRead, type Step, type Transaction, toMapKey } from './transaction.ts';

function listWrites(transaction: Transaction | undefined, [, key]: Step): readonly Step[] {
  return transaction?.steps.filter((step) => !isRead(step) && toMapKey(step[1]) === toMapKey(key)) ?? [];
}

function createAnomaly(
  transactions: readonly Transaction[],
  writer: number,
  reader: number,
  [, key, value]: Step,
): Anomaly | undefined {
  const anomalies = new AnomalyList(transactions);
  anomalies.add(
    'fractured read',
    [writer, reader],
    (writerName, readerName) =>
      `${readerName} read a write of ${writerName}, and then ${JSON.stringify(key)} without its ${JSON.stringify(value)}`,
  );
  return anomalies.all()[0];
}

export function findFracturedListRead(
  lists: Lists,
  transactions: readonly Transaction[],
): Anomaly | undefined {
  for (const [reader, transaction] of transactions.entries()) {
    if (!hasKnownReads(transaction)) continue;
    const seenWriters = new Set<number>();
    for (const read of transaction.steps.filter(isRead)) {
      const list = lists.get(toMapKey(read[1]));
      const elements = getReadList(transaction, read);
      const present = new Set(seenWriters.size === 0 ? [] : elements.map(toMapKey));
      for (const writer of seenWriters) {
        const missed = listWrites(transactions[writer], read).find((step) => !present.has(toMapKey(step[2])));
        if (missed !== undefined) return createAnomaly(transactions, writer, reader, missed);
      }
      for (const element of elements) seenWriters.add(list?.findAppend(element)?.transactionId ?? reader);
      seenWriters.delete(reader);
    }
  }
  return undefined;
}

/**
 * Registers do not show which of two writes is the later one. So each such read demands that the write it
 * returned follows those seen before, and these demands must form no cycle with the flow of information.
 * Source: Biswas and Enea, "On the complexity of checking transactional consistency", OOPSLA 2019.
 */
export function findFracturedRegisterRead(
  registers: Registers,
  transactions: readonly Transaction[],
): Anomaly | undefined {
  const builder = new OrderBuilder(transactions.map(({ operation }) => operation));
  const demands: Choice[] = [];
  for (const [reader, transaction] of transactions.entries()) {
    if (!hasKnownReads(transaction)) continue;
    const seenWriters = new Set<number>();
    for (const read of transaction.steps.filter(isRead)) {
      const source = findVersion(registers, read[1], read[2])?.writer;
      if (source === reader) continue;
      for (const writer of seenWriters) {
        const write = writer === source ? undefined : listWrites(transactions[writer], read).at(-1);
        if (write === undefined) continue;
        if (source === undefined) return createAnomaly(transactions, writer, reader, write);
        demands.push({ alternatives: [[{ from: writer, to: source }]], subjects: [reader] });
      }
      if (source === undefined) continue;
      seenWriters.add(source);
      builder.addFact(source, reader);
    }
  }
  const result = builder.build().run((depth) => demands[depth], Number.POSITIVE_INFINITY);
  if (result.kind !== 'impossible') return undefined;
  return {
    name: 'fractured read',
    forbiddenBy: 'monotonic-atomic-view',
    why: 'in any order of these transactions, one reads a write of another, and then a value which that one had replaced',
    operations: [...result.nodes].flatMap((id) => transactions[id]?.operation ?? []),
  };
}
