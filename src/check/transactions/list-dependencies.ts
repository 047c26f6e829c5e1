/** Builds the dependency graph for the `list-append` model, and explains its edges. */
import type { KeyVersion, VersionedKey } from '../order/serial-order.ts';
import type { Append, AppendedList, Lists } from './appended-list.ts';
import type { DependencyExplainer, ExplainedGraph } from './cycle-anomaly.ts';
import { DEPENDENCY, DependencyGraph } from './dependency-graph.ts';
import { addRealTimeEdges } from './real-time.ts';
import { isRead, type Transaction, toMapKey } from './transaction.ts';

const { writeWrite, writeRead, readWrite, readUpdate } = DEPENDENCY;

/** Edges follow from the order of the elements in the longest read of each list, and from real time. */
export function buildListGraph(lists: Lists, transactions: readonly Transaction[]): ExplainedGraph {
  const graph = new DependencyGraph(transactions.length);
  // The helpers below add each append that an edge concerns. The edge's `writeIndex` points to it.
  const appends: Append[] = [];
  const isCommitted = findCommitted(lists, transactions);
  for (const list of lists.values()) {
    addObservedEdges(graph, list, appends);
    const unobserved = [...list.appends].filter(
      (append) => !append.isObserved && isCommitted[append.transactionId],
    );
    addUnobservedEdges(graph, list, unobserved, appends);
  }
  addRealTimeEdges(graph, transactions);
  return { graph, explainer: createExplainer(appends, lists, transactions) };
}

/** A transaction with an unknown outcome counts as committed if any of its appends was read. */
function findCommitted(lists: Lists, transactions: readonly Transaction[]): readonly boolean[] {
  const isCommitted = transactions.map(({ operation }) => operation.outcome === 'ok');
  for (const list of lists.values())
    for (const { transactionId, isObserved } of list.appends)
      if (isObserved) isCommitted[transactionId] = true;
  return isCommitted;
}

/** Returns the versions of each list: those that were read in their order, and then the others. */
export function listListVersions(
  lists: Lists,
  transactions: readonly Transaction[],
): readonly VersionedKey[] {
  const isCommitted = findCommitted(lists, transactions);
  return [...lists.values()].map(({ longestRead, readersByLength, findAppend, appends }) => {
    const getReaders = (length: number): readonly number[] => readersByLength.get(length) ?? [];
    const versions: KeyVersion[] = [{ writer: undefined, readers: getReaders(0) }];
    for (const [index, element] of longestRead.entries()) {
      const append = findAppend(element);
      // A transaction may be the only one to have read the first of its appends.
      if (append?.isFinal === true || index === longestRead.length - 1)
        versions.push({ writer: append?.transactionId, readers: getReaders(index + 1) });
    }
    const orderedCount = versions.length;
    for (const { transactionId, isFinal, isObserved } of appends)
      if (
        isFinal &&
        !isObserved &&
        isCommitted[transactionId] &&
        transactionId !== versions[orderedCount - 1]?.writer
      )
        versions.push({ writer: transactionId, readers: [] });
    return { versions, orderedCount };
  });
}

/** Adds the edges implied by the element order in the longest read of the list. */
function addObservedEdges(graph: DependencyGraph, list: AppendedList, appends: Append[]): void {
  let lastAppend: Append | undefined;
  // At each length, the readers come after the append of the last element and before that of the next.
  for (let length = 0; length <= list.longestRead.length; length++) {
    const nextAppend = list.findAppend(list.longestRead[length]);
    const readers = list.readersByLength.get(length) ?? [];
    if (lastAppend !== undefined) {
      const lastWriteIndex = appends.length - 1;
      for (const reader of readers)
        graph.addEdge(lastAppend.transactionId, reader, writeRead, lastWriteIndex);
    }
    if (nextAppend === undefined) continue;
    const writeIndex = appends.push(nextAppend) - 1;
    if (lastAppend !== undefined)
      graph.addEdge(lastAppend.transactionId, nextAppend.transactionId, writeWrite, writeIndex);
    for (const reader of readers) graph.addEdge(reader, nextAppend.transactionId, readWrite, writeIndex);
    lastAppend = nextAppend;
  }
}

/** Adds the edges for committed appends that nobody read. They follow all others, in an unknown order. */
function addUnobservedEdges(
  graph: DependencyGraph,
  list: AppendedList,
  unreadAppends: readonly Append[],
  appends: Append[],
): void {
  if (unreadAppends.length === 0) return;
  const lastReadAppend = list.findAppend(list.longestRead.at(-1));
  const firstWriteIndex = appends.length;
  appends.push(...unreadAppends);
  const writers = new Set(unreadAppends.map(({ transactionId }) => transactionId));
  const readers = list.readersByLength.get(list.longestRead.length) ?? [];
  // Readers of the full list precede every unread append. A helper node avoids an edge per pair.
  const helperNode = graph.addHelperNode();
  for (const reader of readers) {
    // A reader that also appended needs direct edges, or the helper node would lead back to itself.
    if (!writers.has(reader)) graph.addEdge(reader, helperNode, readWrite);
    else
      for (const [index, { transactionId }] of unreadAppends.entries())
        graph.addEdge(reader, transactionId, readUpdate, firstWriteIndex + index);
  }
  for (const [index, { transactionId }] of unreadAppends.entries()) {
    graph.addContinuation(helperNode, transactionId, firstWriteIndex + index);
    if (lastReadAppend !== undefined)
      graph.addEdge(lastReadAppend.transactionId, transactionId, writeWrite, firstWriteIndex + index);
  }
}

function createExplainer(
  appends: readonly Append[],
  lists: Lists,
  transactions: readonly Transaction[],
): DependencyExplainer {
  return {
    explain(kind, writeIndex, from, to) {
      const { key, element } = appends[writeIndex] ?? { key: null, element: null };
      const keyText = JSON.stringify(key);
      const elementText = JSON.stringify(element);
      if (kind === writeWrite)
        return `${to} appended ${elementText} to ${keyText} after ${from} had appended to it`;
      if (kind === writeRead) return `${to} read ${elementText} from ${keyText}, which ${from} appended`;
      return `${from} read ${keyText} without ${elementText}, which ${to} appended`;
    },
    findLaterWrite(writeIndex, transactionId) {
      const earlierAppend = appends[writeIndex];
      // The order of unread appends is unknown.
      if (earlierAppend?.isObserved !== true) return undefined;
      const list = lists.get(toMapKey(earlierAppend.key));
      const transactionAppends = transactions[transactionId]?.steps.flatMap((step) => {
        const [, key, element] = step;
        if (isRead(step) || toMapKey(key) !== toMapKey(earlierAppend.key)) return [];
        return list?.findAppend(element) ?? [];
      });
      const laterIndex = appends.findIndex(
        (append, index) => index > writeIndex && transactionAppends?.includes(append) === true,
      );
      return laterIndex < 0 ? undefined : laterIndex;
    },
  };
}
