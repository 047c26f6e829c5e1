import { must } from '../../base/lib/assert.ts';
import type { Anomaly } from './anomaly.ts';
import { findCycle, findSingleReadWriteCycle, type Path } from './cycles.ts';
import { DEPENDENCY, type DependencyGraph } from './dependency-graph.ts';
import { FilteredGraph } from './filtered-graph.ts';
import type { Transaction } from './transaction.ts';

const { writeWrite, writeRead, readWrite, realTime, readUpdate } = DEPENDENCY;
const ANY_DEPENDENCY = writeWrite | writeRead | readWrite | readUpdate;

/** Model-specific callbacks for describing a cycle. `writeIndex` identifies the write behind an edge. */
export interface DependencyExplainer {
  /** Describes an edge in one sentence. `from` and `to` are the labels of its transactions, such as T1. */
  explain(kind: number, writeIndex: number, from: string, to: string): string;
  /** Returns the index of a later write by `transaction` to the same key, or undefined if there is none. */
  findLaterWrite(writeIndex: number, transaction: number): number | undefined;
}

export interface ExplainedGraph {
  readonly graph: DependencyGraph;
  readonly explainer: DependencyExplainer;
}

/**
 * Finds the isolation anomalies that show up as cycles in the dependency graph. Each isolation level forbids
 * cycles made of certain kinds of edges. Returns at most one anomaly per level, weakest level first.
 */
export function findCycleAnomalies(
  graph: DependencyGraph,
  transactions: readonly Transaction[],
  explainer: DependencyExplainer,
): readonly Anomaly[] {
  graph.indexEdges();
  // Most histories have no cycle at all, which one search shows.
  const anyCycle = findCycle(new FilteredGraph(graph, ANY_DEPENDENCY | realTime));
  if (anyCycle === undefined) return [];
  const searchesByLevel: readonly (readonly [Anomaly['forbiddenBy'], () => Path | undefined])[] = [
    ['read-uncommitted', () => findCycle(new FilteredGraph(graph, writeWrite))],
    ['read-committed', () => findCycle(new FilteredGraph(graph, writeWrite | writeRead))],
    [
      'snapshot-isolation',
      () => {
        // Snapshot isolation allows cycles with two consecutive `readWrite` edges, so leave those out.
        // Prefer a cycle with a single such edge, which is easier to understand.
        const cycle = findCycle(new FilteredGraph(graph, ANY_DEPENDENCY, 'never-consecutive'));
        return cycle && (findSingleReadWriteCycle(graph, writeWrite | writeRead | readUpdate) ?? cycle);
      },
    ],
    ['serializable', () => findCycle(new FilteredGraph(graph, ANY_DEPENDENCY))],
    [
      'strict-serializable',
      () => findSingleReadWriteCycle(graph, writeWrite | writeRead | realTime) ?? anyCycle,
    ],
  ];
  return searchesByLevel.flatMap(([forbiddenBy, find]) => {
    const cycle = find();
    return cycle === undefined ? [] : [createAnomaly(graph, transactions, cycle, forbiddenBy, explainer)];
  });
}

/** Names and explains a cycle, labeling its transactions T1, T2, and so on, in call order. */
function createAnomaly(
  graph: DependencyGraph,
  transactions: readonly Transaction[],
  cycle: Path,
  forbiddenBy: Anomaly['forbiddenBy'],
  explainer: DependencyExplainer,
): Anomaly {
  const links = skipIntermediateWrites(toLinks(graph, cycle, transactions.length), explainer);
  const members = [...new Set(links.map(({ from }) => from))].sort((a, b) => a - b);
  const label = (id: number): string => `T${members.indexOf(id) + 1}`;
  const steps = links.map(({ from, to, kind, writeIndex }) => ({
    from: members.indexOf(from),
    to: members.indexOf(to),
    why:
      kind === realTime
        ? `${label(from)} had ended before ${label(to)} began`
        : explainer.explain(kind, writeIndex, label(from), label(to)),
  }));
  return {
    name: nameAnomaly(links.map(({ kind }) => kind)),
    forbiddenBy,
    why: steps.map(({ why }) => why).join('; '),
    operations: members.map((id) => must(transactions[id], 'transaction', id).operation),
    cycle: steps,
  };
}

/**
 * A direct dependency between two transactions of a cycle, with helper nodes removed. A helper node is no
 * transaction: it connects two groups of transactions, to avoid an edge for every pair.
 */
interface Link {
  readonly from: number;
  readonly to: number;
  readonly kind: number;
  readonly writeIndex: number;
}

/** Converts a cycle to links. A path through helper nodes becomes one link, of its first edge's kind. */
function toLinks(graph: DependencyGraph, cycle: Path, transactionCount: number): readonly Link[] {
  // Start at a transaction. Helper nodes are numbered from `transactionCount` up.
  const start = cycle.findIndex((edge) => graph.from(edge) < transactionCount);
  const links: Link[] = [];
  let currentLink: Link | undefined;
  for (const edge of [...cycle.slice(start), ...cycle.slice(0, start)]) {
    const to = graph.to(edge);
    const writeIndex = graph.writeIndex(edge);
    currentLink =
      currentLink === undefined
        ? { from: graph.from(edge), to, kind: graph.kind(edge), writeIndex }
        : { ...currentLink, to, writeIndex };
    if (to >= transactionCount) continue;
    links.push(currentLink);
    currentLink = undefined;
  }
  return links;
}

/**
 * Shortens a cycle. A write precedes all later writes to its key, so a link can jump straight to the last
 * transaction on the cycle that wrote the key later.
 */
function skipIntermediateWrites(
  links: readonly Link[],
  { findLaterWrite }: DependencyExplainer,
): readonly Link[] {
  const shortened: Link[] = [];
  for (let index = 0; index < links.length; index++) {
    let link = links[index];
    if (link === undefined) break;
    // The other kinds of link point at a write of their target, so any later write of the key will do as
    // well.
    if (link.kind !== writeRead && link.kind !== realTime) {
      const { writeIndex } = link;
      const targetIndex = links.findLastIndex(
        ({ from }, linkIndex) => linkIndex > index + 1 && findLaterWrite(writeIndex, from) !== undefined,
      );
      const to = links[targetIndex]?.from;
      if (to !== undefined) {
        link = { ...link, to, writeIndex: findLaterWrite(writeIndex, to) ?? writeIndex };
        // Continue with the link that leaves the new target.
        index = targetIndex - 1;
      }
    }
    shortened.push(link);
  }
  return shortened;
}

/** Classifies a cycle by its kinds of edges, using the names from Adya's thesis and Elle. */
function nameAnomaly(kinds: readonly number[]): string {
  const readWriteCount = kinds.filter((kind) => kind === readWrite).length;
  const hasNoAdjacentReadWrites = kinds.every(
    (kind, index) => kind !== readWrite || kinds[(index + 1) % kinds.length] !== readWrite,
  );
  const suffix = kinds.includes(realTime) ? ', in real time' : '';
  if (readWriteCount === 0)
    return `${kinds.includes(writeRead) ? 'G1c circular information flow' : 'G0 dirty write'}${suffix}`;
  if (readWriteCount === 1) return `G-single read skew${suffix}`;
  return `${hasNoAdjacentReadWrites ? 'G-nonadjacent' : 'G2 write skew'}${suffix}`;
}
