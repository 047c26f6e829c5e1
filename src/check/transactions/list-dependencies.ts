/** Builds the dependency graph of transactions that append to lists, and explains its edges. */
import type { Append, AppendedList, Lists } from './appended-list.ts';
import type { DependencyExplainer } from './cycle-anomaly.ts';
import { DEPENDENCY, DependencyGraph } from './dependency-graph.ts';
import { addRealTime } from './real-time.ts';
import type { Transaction } from './transaction.ts';
import { isRead, valueId } from './transaction.ts';

const { writeWrite, writeRead, readWrite, readUpdate } = DEPENDENCY;

/**
 * Adds the dependencies between transactions that read and appended to lists. Each edge has the index of an append in
 * `writes`.
 */
export function buildListGraph(
  lists: Lists,
  transactions: readonly Transaction[],
): { readonly graph: DependencyGraph; readonly writes: readonly Append[] } {
  const graph = new DependencyGraph(transactions.length);
  const writes: Append[] = [];
  const committed = transactions.map(({ operation }) => operation.outcome === 'ok');
  for (const list of lists.values())
    for (const { transaction, isRead } of list.appends) if (isRead) committed[transaction] = true;
  for (const list of lists.values()) {
    linkReadAppends(graph, list, writes);
    linkUnreadAppends(
      graph,
      list,
      [...list.appends].filter(({ transaction, isRead }) => !isRead && committed[transaction] === true),
      writes,
    );
  }
  addRealTime(graph, transactions);
  return { graph, writes };
}

/** Adds the dependencies that the order of the longest read shows. */
function linkReadAppends(graph: DependencyGraph, list: AppendedList, writes: Append[]): void {
  let previousAppend: Append | undefined;
  for (let length = 0; length <= list.longest.length; length++) {
    const lastAppend = previousAppend;
    const nextAppend = list.findAppend(list.longest[length]);
    const readers = list.readers.get(length) ?? [];
    if (lastAppend !== undefined)
      for (const reader of readers) graph.add(lastAppend.transaction, reader, writeRead, writes.length - 1);
    if (nextAppend === undefined) continue;
    const writeIndex = writes.push(nextAppend) - 1;
    if (lastAppend !== undefined)
      graph.add(lastAppend.transaction, nextAppend.transaction, writeWrite, writeIndex);
    for (const reader of readers) graph.add(reader, nextAppend.transaction, readWrite, writeIndex);
    previousAppend = nextAppend;
  }
}

/** Committed appends that nobody read come after all that were read, in an unknown order. */
function linkUnreadAppends(
  graph: DependencyGraph,
  list: AppendedList,
  unread: readonly Append[],
  writes: Append[],
): void {
  if (unread.length === 0) return;
  const lastReadAppend = list.findAppend(list.longest.at(-1));
  const firstWriteIndex = writes.length;
  writes.push(...unread);
  const writers = new Set(unread.map(({ transaction }) => transaction));
  const readers = list.readers.get(list.longest.length) ?? [];
  const hub = graph.addNode();
  for (const reader of readers) {
    if (!writers.has(reader)) graph.add(reader, hub, readWrite);
    else
      for (const [index, { transaction }] of unread.entries())
        graph.add(reader, transaction, readUpdate, firstWriteIndex + index);
  }
  for (const [index, { transaction }] of unread.entries()) {
    graph.addContinuation(hub, transaction, firstWriteIndex + index);
    if (lastReadAppend !== undefined)
      graph.add(lastReadAppend.transaction, transaction, writeWrite, firstWriteIndex + index);
  }
}

/** @param appends by the indexes that edges have: the appends to a list are in its order, as far as it was read */
export function createExplainer(
  appends: readonly Append[],
  lists: Lists,
  transactions: readonly Transaction[],
): DependencyExplainer {
  return {
    explain(kind, writeIndex, from, to) {
      const { key, element } = appends[writeIndex] ?? { key: null, element: null };
      const [name, value] = [JSON.stringify(key), JSON.stringify(element)];
      if (kind === writeWrite) return `${to} appended ${value} to ${name} after ${from} had appended to it`;
      if (kind === writeRead) return `${to} read ${value} from ${name}, which ${from} appended`;
      return `${from} read ${name} without ${value}, which ${to} appended`;
    },
    findLaterWrite(writeIndex, transaction) {
      const earlier = appends[writeIndex];
      if (earlier?.isRead !== true) return undefined;
      const list = lists.get(valueId(earlier.key));
      const ownAppends = transactions[transaction]?.steps.flatMap((step) =>
        isRead(step) || valueId(step[1]) !== valueId(earlier.key) ? [] : (list?.findAppend(step[2]) ?? []),
      );
      const laterIndex = appends.findIndex(
        (append, index) => index > writeIndex && ownAppends?.includes(append) === true,
      );
      return laterIndex < 0 ? undefined : laterIndex;
    },
  };
}
