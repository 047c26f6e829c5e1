/** Builds the dependency graph of transactions on registers, and explains its edges. */
import type { DependencyExplainer } from './cycle-anomaly.ts';
import { DEPENDENCY, DependencyGraph } from './dependency-graph.ts';
import { addRealTime } from './real-time.ts';
import type { Register, Registers, Version } from './register-history.ts';
import type { Transaction } from './transaction.ts';

const { writeWrite, writeRead, readWrite } = DEPENDENCY;

/** Maximum number of transactions that are recorded as replacing the same version. Two already prove a lost update. */
const MAX_REPLACING = 4;

/**
 * Adds the dependencies that are certain: a write comes after the versions that its transaction read, and after
 * the initial value.
 */
export function buildRegisterGraph(
  registers: Registers,
  transactions: readonly Transaction[],
): { readonly graph: DependencyGraph; readonly writes: readonly Version[] } {
  const graph = new DependencyGraph(transactions.length);
  const writes: Version[] = [];
  const addWrite = (version: Version): number => writes.push(version) - 1;
  const hasCommitted = ({ writer, readers }: Version): boolean =>
    writer !== undefined && (transactions[writer]?.operation.outcome === 'ok' || readers.length > 0);
  for (const register of registers.values()) {
    for (const version of [register.initial, ...register.versions.values()]) {
      const writeIndex = addWrite(version);
      if (version.writer !== undefined)
        for (const reader of version.readers) graph.add(version.writer, reader, writeRead, writeIndex);
      for (const next of version.next.filter(hasCommitted).slice(0, MAX_REPLACING)) {
        if (next.writer === undefined) continue;
        const nextIndex = addWrite(next);
        if (version.writer !== undefined) graph.add(version.writer, next.writer, writeWrite, nextIndex);
        for (const reader of version.readers) graph.add(reader, next.writer, readWrite, nextIndex);
      }
    }
    linkInitial(graph, register, [...register.versions.values()].filter(hasCommitted), addWrite);
  }
  addRealTime(graph, transactions);
  return { graph, writes };
}

/** All writes come after the initial value. */
function linkInitial(
  graph: DependencyGraph,
  { initial: { readers } }: Register,
  written: readonly Version[],
  addWrite: (version: Version) => number,
): void {
  if (readers.length === 0) return;
  const writers = new Set(written.map(({ writer }) => writer));
  const hub = graph.addNode();
  const updaters = readers.filter((reader) => writers.has(reader)).slice(0, MAX_REPLACING);
  for (const reader of readers) if (!writers.has(reader)) graph.add(reader, hub, readWrite);
  for (const version of written) {
    if (version.writer === undefined) continue;
    const writeIndex = addWrite(version);
    graph.addContinuation(hub, version.writer, writeIndex);
    for (const reader of updaters) graph.add(reader, version.writer, readWrite, writeIndex);
  }
}

export function createExplainer(versions: readonly Version[]): DependencyExplainer {
  return {
    explain(kind, writeIndex, from, to) {
      const { key, value } = versions[writeIndex] ?? { key: null, value: null };
      const written = `${JSON.stringify(key)} = ${JSON.stringify(value)}`;
      if (kind === writeWrite) return `${to} wrote ${written} after ${from} had written it`;
      if (kind === writeRead) return `${to} read ${written}, which ${from} wrote`;
      return `${from} read ${JSON.stringify(key)} before ${to} wrote ${written}`;
    },
    findLaterWrite: () => undefined,
  };
}
