/** Builds the dependency graph for the `rw-register` model, and explains its edges. */
import type { DependencyExplainer, ExplainedGraph } from './cycle-anomaly.ts';
import { DEPENDENCY, DependencyGraph } from './dependency-graph.ts';
import { addRealTimeEdges } from './real-time.ts';
import type { Register, Registers, Version } from './register-history.ts';
import type { Transaction } from './transaction.ts';

const { writeWrite, writeRead, readWrite } = DEPENDENCY;

/** Caps the edges added for transactions that overwrite the same version. Two already prove a lost update. */
const MAX_OVERWRITERS = 4;

/**
 * Builds a graph of the dependencies that are certain. Registers do not reveal their full write order: a
 * write is only known to follow the initial value and the version that its transaction read.
 */
export function buildRegisterGraph(
  registers: Registers,
  transactions: readonly Transaction[],
): ExplainedGraph {
  const graph = new DependencyGraph(transactions.length);
  const versions: Version[] = [];
  // Returns the `writeIndex` for the edges that concern this version.
  const addWrite = (version: Version): number => versions.push(version) - 1;
  // A write with an unknown outcome counts as committed if somebody read it.
  const hasCommitted = ({ writer, readers, laterReaders }: Version): boolean =>
    writer !== undefined &&
    (transactions[writer]?.operation.outcome === 'ok' || readers.length + laterReaders.length > 0);
  for (const register of registers.values()) {
    for (const version of [register.initial, ...register.versions.values()]) {
      const writeIndex = addWrite(version);
      if (version.writer !== undefined) {
        for (const reader of version.readers) graph.addEdge(version.writer, reader, writeRead, writeIndex);
        for (const reader of version.laterReaders)
          graph.addEdge(version.writer, reader, writeRead, writeIndex);
      }
      // Whoever overwrote the version comes after both its writer and its readers.
      for (const [rank, nextVersion] of version.successors.filter(hasCommitted).entries()) {
        if (nextVersion.writer === undefined) continue;
        const nextIndex = addWrite(nextVersion);
        if (version.writer !== undefined)
          graph.addEdge(version.writer, nextVersion.writer, writeWrite, nextIndex);
        if (rank >= MAX_OVERWRITERS) continue;
        for (const reader of version.readers) graph.addEdge(reader, nextVersion.writer, readWrite, nextIndex);
      }
    }
    addInitialReadEdges(graph, register, [...register.versions.values()].filter(hasCommitted), addWrite);
  }
  addRealTimeEdges(graph, transactions);
  return { graph, explainer: createExplainer(versions) };
}

/** Adds edges from the readers of a register's initial value to all of its writers. */
function addInitialReadEdges(
  graph: DependencyGraph,
  { initial: { readers } }: Register,
  committedVersions: readonly Version[],
  addWrite: (version: Version) => number,
): void {
  if (readers.length === 0) return;
  const writers = new Set(committedVersions.map(({ writer }) => writer));
  // A helper node, whose outgoing edges are called continuations, avoids an edge per reader and writer.
  const helperNode = graph.addHelperNode();
  // A reader that also wrote needs direct edges, or the helper node would lead back to itself.
  const writingReaders = readers.filter((reader) => writers.has(reader)).slice(0, MAX_OVERWRITERS);
  for (const reader of readers) if (!writers.has(reader)) graph.addEdge(reader, helperNode, readWrite);
  for (const version of committedVersions) {
    if (version.writer === undefined) continue;
    const writeIndex = addWrite(version);
    graph.addContinuation(helperNode, version.writer, writeIndex);
    for (const reader of writingReaders) graph.addEdge(reader, version.writer, readWrite, writeIndex);
  }
}

function createExplainer(versions: readonly Version[]): DependencyExplainer {
  return {
    explain(kind, writeIndex, from, to) {
      const { key, value } = versions[writeIndex] ?? { key: null, value: null };
      const assignment = `${JSON.stringify(key)} = ${JSON.stringify(value)}`;
      if (kind === writeWrite) return `${to} wrote ${assignment} after ${from} had written it`;
      if (kind === writeRead) return `${to} read ${assignment}, which ${from} wrote`;
      return `${from} read ${JSON.stringify(key)} before ${to} wrote ${assignment}`;
    },
    // The order of a register's writes is mostly unknown, so cycles are not shortened.
    findLaterWrite: () => undefined,
  };
}
