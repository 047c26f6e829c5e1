/** Builds the dependency graph for the `list-append` model, and explains its edges. */
import type { Append, AppendedList, Lists } from './appended-list.ts';
import type { DependencyExplainer } from './cycle-anomaly.ts';
import { DEPENDENCY, DependencyGraph } from './dependency-graph.ts';
import { addRealTime } from './real-time.ts';
import type { Transaction } from './transaction.ts';
import { isRead, valueId } from './transaction.ts';

const { writeWrite, writeRead, readWrite, readUpdate } = DEPENDENCY;

/** Builds the graph. Each edge's `writeIndex` refers to an entry of the returned `writes`. */
export function buildListGraph(
  lists: Lists,
  transactions: readonly Transaction[],
): { readonly graph: DependencyGraph; readonly writes: readonly Append[] } {
  const graph = new DependencyGraph(transactions.length);
  const writes: Append[] = [];
  // A transaction with an unknown outcome counts as committed if any of its appends was read.
  const isCommitted = transactions.map(({ operation }) => operation.outcome === 'ok');
  for (const list of lists.values())
    for (const { transaction, isRead } of list.appends) if (isRead) isCommitted[transaction] = true;
  for (const list of lists.values()) {
    linkReadAppends(graph, list, writes);
    linkUnreadAppends(
      graph,
      list,
      [...list.appends].filter(({ transaction, isRead }) => !isRead && isCommitted[transaction] === true),
      writes,
    );
  }
  addRealTime(graph, transactions);
  return { graph, writes };
}

/** Adds the edges implied by the element order in the longest read of the list. */
function linkReadAppends(graph: DependencyGraph, list: AppendedList, writes: Append[]): void {
  let lastAppend: Append | undefined;
  // At each length, the readers come after the append of the last element and before that of the next.
  for (let length = 0; length <= list.longest.length; length++) {
    const nextAppend = list.findAppend(list.longest[length]);
    const readers = list.readers.get(length) ?? [];
    if (lastAppend !== undefined) {
      const lastWriteIndex = writes.length - 1;
      for (const reader of readers) graph.add(lastAppend.transaction, reader, writeRead, lastWriteIndex);
    }
    if (nextAppend === undefined) continue;
    const writeIndex = writes.push(nextAppend) - 1;
    if (lastAppend !== undefined)
      graph.add(lastAppend.transaction, nextAppend.transaction, writeWrite, writeIndex);
    for (const reader of readers) graph.add(reader, nextAppend.transaction, readWrite, writeIndex);
    lastAppend = nextAppend;
  }
}

/**
 * Adds the edges for committed appends that nobody read. They follow all appends that were read, in an
 * unknown order.
 */
function linkUnreadAppends(
  graph: DependencyGraph,
  list: AppendedList,
  unreadAppends: readonly Append[],
  writes: Append[],
): void {
  if (unreadAppends.length === 0) return;
  const lastReadAppend = list.findAppend(list.longest.at(-1));
  const firstWriteIndex = writes.length;
  writes.push(...unreadAppends);
  const writers = new Set(unreadAppends.map(({ transaction }) => transaction));
  const readers = list.readers.get(list.longest.length) ?? [];
  // Readers of the full list precede every unread append. Going through a helper node avoids an edge per
  // pair.
  const helperNode = graph.addNode();
  for (const reader of readers) {
    // A reader that also appended needs direct edges, or the helper node would lead back to itself.
    if (!writers.has(reader)) graph.add(reader, helperNode, readWrite);
    else
      for (const [index, { transaction }] of unreadAppends.entries())
        graph.add(reader, transaction, readUpdate, firstWriteIndex + index);
  }
  for (const [index, { transaction }] of unreadAppends.entries()) {
    graph.addContinuation(helperNode, transaction, firstWriteIndex + index);
    if (lastReadAppend !== undefined)
      graph.add(lastReadAppend.transaction, transaction, writeWrite, firstWriteIndex + index);
  }
}

/** Creates the explainer for the graph. `appends` is the `writes` array from `buildListGraph`. */
export function createExplainer(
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
    findLaterWrite(writeIndex, transaction) {
      const earlierAppend = appends[writeIndex];
      // The order of unread appends is unknown.
      if (earlierAppend?.isRead !== true) return undefined;
      const list = lists.get(valueId(earlierAppend.key));
      const transactionAppends = transactions[transaction]?.steps.flatMap((step) => {
        const [, key, element] = step;
        if (isRead(step) || valueId(key) !== valueId(earlierAppend.key)) return [];
        return list?.findAppend(element) ?? [];
      });
      const laterIndex = appends.findIndex(
        (append, index) => index > writeIndex && transactionAppends?.includes(append) === true,
      );
      return laterIndex < 0 ? undefined : laterIndex;
    },
  };
}
