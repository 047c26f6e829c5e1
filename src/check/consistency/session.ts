import { must } from '../../lib/assert.ts';
import { outcomeCode } from '../history/history.ts';
import { isReadOnly } from '../history/verb.ts';
import type { HistoryWitness, Verdict } from '../verdict.ts';
import { broken, createHistoryWitness, holds } from '../verdict.ts';
import type { KeyHistory } from './key-history.ts';
import { findImpossibleRead, getCall, getReturn } from './key-history.ts';
import type { OrderEdge } from './version-order.ts';
import { findCycle } from './version-order.ts';

/** Guarantees to a process about the order of its own operations. */
export interface SessionGuarantees {
  /** A client never reads an older value after a newer one. */
  readonly monotonicReads: boolean;
  /** A client never reads an older value than one that it has written. */
  readonly readYourWrites: boolean;
  /**
   * `once`: a write has a single position among all others. `until-acknowledged`: a coordinator may repeat it
   * above a concurrent write, so before it is acknowledged its value may appear, disappear and appear again;
   * only later reads count.
   */
  readonly writesAppear: 'once' | 'until-acknowledged';
}

/**
 * Whether there is an order of all writes, consistent with real time, in which no process observes an older value after
 * a newer one. Terry et al., Session guarantees for weakly consistent replicated data, PDIS 1994, for one key.
 */
export function checkSession(history: KeyHistory, guarantees: SessionGuarantees): Verdict<HistoryWitness> {
  const impossibleRead = findImpossibleRead(history);
  if (impossibleRead !== undefined) return broken(impossibleRead);
  const cycle = findCycle(history, findSessionEdges(history, guarantees));
  if (cycle === undefined) return holds;
  return broken(
    createHistoryWitness(
      history.operations,
      'in any order of the writes, some process reads an older value after a newer one',
      cycle,
    ),
  );
}

/** A write that a process knows of. */
interface KnownWrite {
  readonly write: number;
  /** The operation by which the process knows the value. */
  readonly by: number;
}

/**
 * Edges from the last value that a process knows to the next one that it reads. Its reads do not restrict its
 * next write: that would be a third guarantee.
 */
function findSessionEdges(history: KeyHistory, guarantees: SessionGuarantees): readonly OrderEdge[] {
  const { process, verb, outcome } = history.operations;
  const edges: OrderEdge[] = [];
  const lastRead = new Map<number, KnownWrite>();
  const lastWrite = new Map<number, KnownWrite>();
  for (const id of history.ids) {
    const client = must(process[id], 'process');
    if (outcome[id] !== outcomeCode.ok) continue;
    if (!isReadOnly(verb[id] ?? 0)) {
      lastWrite.set(client, { write: id, by: id });
      continue;
    }
    const writer = must(history.writers.get(id), 'write of a possible read');
    if (guarantees.writesAppear === 'until-acknowledged' && getReturn(history, writer) > getCall(history, id))
      continue;
    if (guarantees.monotonicReads) addEdge(edges, lastRead.get(client), writer, id);
    if (guarantees.readYourWrites) addEdge(edges, lastWrite.get(client), writer, id);
    lastRead.set(client, { write: writer, by: id });
  }
  return edges;
}

function addEdge(
  edges: OrderEdge[],
  knownWrite: KnownWrite | undefined,
  write: number,
  reader: number,
): void {
  if (knownWrite === undefined || knownWrite.write === write) return;
  edges.push({ from: knownWrite.write, to: write, because: [knownWrite.by, reader] });
}
