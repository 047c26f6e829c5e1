import { must } from '../../lib/assert.ts';
import { outcomeCode } from '../history/history.ts';
import { isReadOnly } from '../history/verb.ts';
import type { HistoryWitness, Verdict } from '../verdict.ts';
import { broken, createHistoryWitness, holds } from '../verdict.ts';
import type { KeyHistory } from './key-history.ts';
import { findImpossibleRead, getCall, getReturn } from './key-history.ts';
import type { OrderEdge } from './version-order.ts';
import { findCycle } from './version-order.ts';

/** Which session guarantees to check. These constrain what a single client sees over time. */
export interface SessionGuarantees {
  /** A client never reads an older value after reading a newer value. */
  readonly monotonicReads: boolean;
  /** A client never reads a value older than its own last write. */
  readonly readYourWrites: boolean;
  /**
   * `once`: each write takes effect exactly once. `until-acknowledged`: a retried write may appear, be
   * overwritten and reappear until it is acknowledged, so reads called before the acknowledgment are ignored.
   */
  readonly writesAppear: 'once' | 'until-acknowledged';
}

/**
 * Checks session guarantees for one key: there must be an order of the writes, consistent with real time, in
 * which no process goes back to an older value.
 * Source: Terry et al., Session guarantees for weakly consistent replicated data, PDIS 1994.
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

/** A write that a process has made or read. */
interface KnownWrite {
  readonly write: number;
  /** The operation through which the process learned of the write. */
  readonly learnedFrom: number;
}

/**
 * Returns the ordering constraints that the guarantees imply: each read's write must not precede the write
 * that the same process last read or made. Writes-follow-reads is not checked.
 */
function findSessionEdges(history: KeyHistory, guarantees: SessionGuarantees): readonly OrderEdge[] {
  const { process, verb, outcome } = history.operations;
  const edges: OrderEdge[] = [];
  const lastReadByClient = new Map<number, KnownWrite>();
  const lastWriteByClient = new Map<number, KnownWrite>();
  for (const id of history.ids) {
    const client = must(process[id], 'process');
    if (outcome[id] !== outcomeCode.ok) continue;
    if (!isReadOnly(verb[id] ?? 0)) {
      lastWriteByClient.set(client, { write: id, learnedFrom: id });
      continue;
    }
    // `findImpossibleRead` has ruled out reads without a write.
    const writer = must(history.writers.get(id), 'write of a possible read');
    if (guarantees.writesAppear === 'until-acknowledged' && getReturn(history, writer) > getCall(history, id))
      continue;
    if (guarantees.monotonicReads) addEdge(edges, lastReadByClient.get(client), writer, id);
    if (guarantees.readYourWrites) addEdge(edges, lastWriteByClient.get(client), writer, id);
    lastReadByClient.set(client, { write: writer, learnedFrom: id });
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
  edges.push({ from: knownWrite.write, to: write, because: [knownWrite.learnedFrom, reader] });
}
