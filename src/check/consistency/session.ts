import { must } from '../../base/lib/assert.ts';
import { outcomeCode } from '../history/history.ts';
import { broken, createHistoryWitness, type HistoryWitness, holds, type Verdict } from '../verdict.ts';
import { findImpossibleRead, getCallTime, getReturnTime, type KeyHistory } from './key-history.ts';
import { findCycle, type OrderEdge } from './version-order.ts';

/** The session guarantees to check, which constrain what one process sees, and an assumption about writes. */
export interface SessionGuarantees {
  /** A process never reads an older value after reading a newer value. */
  readonly monotonicReads: boolean;
  /** A process never reads a value older than its own last write. */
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
  const why = 'in any order of the writes, some process reads an older value after a newer one';
  return broken(createHistoryWitness(history.operations, why, cycle));
}

/** A write that a process has made or read. */
interface KnownWrite {
  readonly writeId: number;
  /** The operation through which the process learned of the write. */
  readonly learnedFrom: number;
}

/**
 * Returns the ordering constraints that the guarantees imply: each read's write must not precede the write
 * that the same process last read or made. Writes-follow-reads is not checked.
 */
function findSessionEdges(history: KeyHistory, guarantees: SessionGuarantees): readonly OrderEdge[] {
  const { process, outcome } = history.operations;
  const edges: OrderEdge[] = [];
  const addEdge = (known: KnownWrite | undefined, writeId: number, readId: number): void => {
    if (known !== undefined && known.writeId !== writeId)
      edges.push({ from: known.writeId, to: writeId, because: [known.learnedFrom, readId] });
  };
  const lastReadByProcess = new Map<number, KnownWrite>();
  const lastWriteByProcess = new Map<number, KnownWrite>();
  for (const id of history.ids) {
    if (outcome[id] !== outcomeCode.ok) continue;
    const processIndex = must(process[id], 'process');
    // After `findImpossibleRead`, every read has a write. So an operation without one is itself a write.
    const writeId = history.writers.get(id);
    if (writeId === undefined) {
      lastWriteByProcess.set(processIndex, { writeId: id, learnedFrom: id });
      continue;
    }
    const isUnacknowledged = getReturnTime(history, writeId) > getCallTime(history, id);
    if (guarantees.writesAppear === 'until-acknowledged' && isUnacknowledged) continue;
    if (guarantees.monotonicReads) addEdge(lastReadByProcess.get(processIndex), writeId, id);
    if (guarantees.readYourWrites) addEdge(lastWriteByProcess.get(processIndex), writeId, id);
    lastReadByProcess.set(processIndex, { writeId, learnedFrom: id });
  }
  return edges;
}
