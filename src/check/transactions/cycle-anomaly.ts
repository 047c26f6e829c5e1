import { must } from '../../lib/assert.ts';
import type { Anomaly } from './anomaly.ts';
import type { Cycle } from './cycles.ts';
import { findCycle, findSingleReadWriteCycle } from './cycles.ts';
import type { DependencyGraph } from './dependency-graph.ts';
import { DEPENDENCY } from './dependency-graph.ts';
import type { IsolationLevel } from './isolation.ts';
import type { Transaction } from './transaction.ts';
import { Walk } from './walk.ts';

const { writeWrite, writeRead, readWrite, realTime, readUpdate } = DEPENDENCY;
const ANY_DEPENDENCY = writeWrite | writeRead | readWrite | readUpdate;

/** Describes the edges of a dependency graph. Each edge has the index of the write that it is about. */
export interface DependencyExplainer {
  /**
   * Describes one dependency in a sentence.
   * @param from name of the transaction that comes first
   * @param to name of the other one
   */
  explain(kind: number, writeIndex: number, from: string, to: string): string;
  /** The write of this transaction to the same key after this write; `undefined` if there is none. */
  findLaterWrite(writeIndex: number, transaction: number): number | undefined;
}

/**
 * Finds cycles of dependencies: transactions that no serial order allows. Returns one cycle for each level that
 * forbids it, weakest first.
 */
export function findCycles(
  graph: DependencyGraph,
  transactions: readonly Transaction[],
  explainer: DependencyExplainer,
): readonly Anomaly[] {
  graph.indexEdges();
  const anyCycle = findCycle(new Walk(graph, ANY_DEPENDENCY | realTime));
  if (anyCycle === undefined) return [];
  const kinds: readonly (readonly [IsolationLevel, () => Cycle | undefined])[] = [
    ['read-uncommitted', () => findCycle(new Walk(graph, writeWrite))],
    ['read-committed', () => findCycle(new Walk(graph, writeWrite | writeRead))],
    [
      'snapshot-isolation',
      () => {
        const cycle = findCycle(new Walk(graph, ANY_DEPENDENCY, 'apart'));
        return cycle && (findSingleReadWriteCycle(graph, writeWrite | writeRead | readUpdate) ?? cycle);
      },
    ],
    ['serializable', () => findCycle(new Walk(graph, ANY_DEPENDENCY))],
    [
      'strict-serializable',
      () => findSingleReadWriteCycle(graph, writeWrite | writeRead | realTime) ?? anyCycle,
    ],
  ];
  return kinds.flatMap(([forbiddenBy, find]) => {
    const cycle = find();
    return cycle === undefined ? [] : [createAnomaly(graph, transactions, cycle, forbiddenBy, explainer)];
  });
}

function createAnomaly(
  graph: DependencyGraph,
  transactions: readonly Transaction[],
  cycle: Cycle,
  forbiddenBy: IsolationLevel,
  explainer: DependencyExplainer,
): Anomaly {
  const links = skipIntermediateWrites(toLinks(graph, cycle, transactions.length), explainer);
  const members = [...new Set(links.map(({ from }) => from))].sort((a, b) => a - b);
  const name = (number: number): string => `T${members.indexOf(number) + 1}`;
  const steps = links.map(({ from, to, kind, writeIndex }) => ({
    from: members.indexOf(from),
    to: members.indexOf(to),
    why:
      kind === realTime
        ? `${name(from)} had ended before ${name(to)} began`
        : explainer.explain(kind, writeIndex, name(from), name(to)),
  }));
  return {
    name: nameAnomaly(links.map(({ kind }) => kind)),
    forbiddenBy,
    why: steps.map(({ why }) => why).join('; '),
    operations: members.map((number) => must(transactions[number], 'transaction', number).operation),
    cycle: steps,
  };
}

/** A dependency between two transactions of a cycle. */
interface Link {
  readonly from: number;
  readonly to: number;
  readonly kind: number;
  readonly writeIndex: number;
}

/**
 * Converts a cycle of edges to links between transactions. An edge from a helper node belongs to the link that
 * led there.
 */
function toLinks(graph: DependencyGraph, cycle: Cycle, transactions: number): readonly Link[] {
  const start = cycle.findIndex((edge) => graph.from(edge) < transactions);
  const links: Link[] = [];
  let currentLink: Link | undefined;
  for (const edge of [...cycle.slice(start), ...cycle.slice(0, start)]) {
    const to = graph.to(edge);
    const writeIndex = graph.writeIndex(edge);
    currentLink =
      currentLink === undefined
        ? { from: graph.from(edge), to, kind: graph.kind(edge), writeIndex }
        : { ...currentLink, to, writeIndex };
    if (to >= transactions) continue;
    links.push(currentLink);
    currentLink = undefined;
  }
  return links;
}

/**
 * Leaves out transactions that are not needed: a write of a key comes before all later writes of it, so the
 * steps in between can be skipped.
 */
function skipIntermediateWrites(
  links: readonly Link[],
  { findLaterWrite }: DependencyExplainer,
): readonly Link[] {
  const shortened: Link[] = [];
  for (let index = 0; index < links.length; index++) {
    let link = links[index];
    if (link === undefined) break;
    if (link.kind !== writeRead && link.kind !== realTime) {
      const { writeIndex } = link;
      const lastLink = links.findLastIndex(
        ({ from }, linkIndex) => linkIndex > index + 1 && findLaterWrite(writeIndex, from) !== undefined,
      );
      const to = links[lastLink]?.from;
      if (to !== undefined) {
        link = { ...link, to, writeIndex: findLaterWrite(writeIndex, to) ?? writeIndex };
        index = lastLink - 1;
      }
    }
    shortened.push(link);
  }
  return shortened;
}

/** Names as in Adya's thesis and in Elle. */
function nameAnomaly(kinds: readonly number[]): string {
  const readWriteCount = kinds.filter((kind) => kind === readWrite).length;
  const isApart = kinds.every(
    (kind, index) => kind !== readWrite || kinds[(index + 1) % kinds.length] !== readWrite,
  );
  const suffix = kinds.includes(realTime) ? ', in real time' : '';
  if (readWriteCount === 0)
    return `${kinds.includes(writeRead) ? 'G1c circular information flow' : 'G0 dirty write'}${suffix}`;
  if (readWriteCount === 1) return `G-single read skew${suffix}`;
  return `${isApart ? 'G-nonadjacent' : 'G2 write skew'}${suffix}`;
}
