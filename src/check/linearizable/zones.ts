import type { Json } from '../../base/lib/json.ts';
import { type History, NO_RETURN, outcomeCode } from '../history/history.ts';
import type { OperationsByKey, PartitionedHistory } from '../history/partition.ts';
import { isBlindWrite, isReadOnly, MISMATCH } from '../history/verb.ts';
import { findInitialNumber } from '../specification/register.ts';
import { sortPositions } from './nearly-sorted.ts';

/** How a key violates linearizability (see `ZoneChecker`), and up to six operations that prove it. */
export interface RegisterViolation {
  readonly kind: 'never-written' | 'read-before-write' | 'overlapping-values' | 'overwritten-value';
  readonly ids: readonly number[];
}

const NO_ROW = -1;
const NO_CLUSTER = -1;
/** The cluster of the initial value. */
const INITIAL_CLUSTER = 0;
/** The time at which the initial value counts as written. */
const BEFORE_ALL_EVENTS = -1;

/**
 * Checks a register for linearizability in O(n log n). Requires that no value is written twice, so that each
 * read identifies its write (Gibbons and Korach 1997, theorem 4.1; zones as in Golab, Li and Shah 2011).
 *
 * A cluster is a write together with the reads of its value. Its zone is the interval between the cluster's
 * earliest return and its latest call. If the return comes first, the zone is "forward": the register must
 * hold the value throughout. Otherwise the zone is "backward": the register holds the value at some point in
 * it. The history is linearizable unless one of these occurs:
 *
 * - `never-written`: a read returned a value that was never written.
 * - `read-before-write`: a read returned before its write was called.
 * - `overlapping-values`: two forward zones overlap.
 * - `overwritten-value`: a backward zone lies inside a forward zone.
 *
 * The initial value counts as a write before all events. Failed writes are ignored. A write with an unknown
 * outcome is ignored if it is never read, and otherwise treated as returning after all events. A "row" is an
 * operation's index in `PartitionedHistory.grouped`, which differs from its ID.
 */
export class ZoneChecker {
  readonly #partition: OperationsByKey;
  readonly #history: History;
  readonly #initialNumber: number;
  /** By value number: the value's cluster. Valid only where `#generationOf` equals `#generation`. */
  readonly #clusterOf: Int32Array;
  readonly #generationOf: Int32Array;
  /** Generation counter, incremented for each key so that `#clusterOf` never has to be cleared. */
  #generation = 0;
  /** Number of clusters in the current register. */
  #clusterCount = 0;
  // By cluster: the row of the write, the earliest return and latest call, and the rows of those two.
  #writeRows = new Int32Array(0);
  #firstReturns = new Int32Array(0);
  #lastCalls = new Int32Array(0);
  #firstReturnRows = new Int32Array(0);
  #lastCallRows = new Int32Array(0);
  /** Scratch buffers for `#sortZones`. */
  #zoneStarts = new Int32Array(0);
  #clustersByZoneStart = new Int32Array(0);

  constructor({ grouped, partition }: PartitionedHistory, initial: Json) {
    this.#partition = partition;
    this.#history = grouped;
    this.#initialNumber = findInitialNumber(grouped, initial);
    this.#clusterOf = new Int32Array(grouped.values.size + 1);
    this.#generationOf = new Int32Array(grouped.values.size + 1);
  }

  /** Checks one key. It is `unsupported` unless it is a plain register with unique written values. */
  check(keyIndex: number): 'holds' | 'unsupported' | RegisterViolation {
    const startRow = this.#partition.starts[keyIndex] ?? 0;
    const endRow = this.#partition.starts[keyIndex + 1] ?? 0;
    // At most one cluster per row, plus one for the initial value.
    this.#reset(endRow - startRow + 1);
    if (!this.#addWrites(startRow, endRow)) return 'unsupported';
    return this.#addReads(startRow, endRow) ?? this.#compareZones() ?? 'holds';
  }

  /** Resets the checker for a new key and makes room for this many clusters. */
  #reset(maxClusters: number): void {
    this.#generation++;
    this.#clusterCount = 0;
    if (maxClusters <= this.#writeRows.length) return;
    const capacity = Math.max(maxClusters, this.#writeRows.length * 2);
    this.#writeRows = new Int32Array(capacity);
    this.#firstReturns = new Int32Array(capacity);
    this.#lastCalls = new Int32Array(capacity);
    this.#firstReturnRows = new Int32Array(capacity);
    this.#lastCallRows = new Int32Array(capacity);
    this.#zoneStarts = new Int32Array(capacity);
    this.#clustersByZoneStart = new Int32Array(capacity);
  }

  #addCluster(value: number, writeRow: number, returnTime: number, callTime: number): void {
    const cluster = this.#clusterCount++;
    this.#clusterOf[value] = cluster;
    this.#generationOf[value] = this.#generation;
    this.#writeRows[cluster] = writeRow;
    this.#firstReturns[cluster] = returnTime;
    this.#lastCalls[cluster] = callTime;
    this.#firstReturnRows[cluster] = writeRow;
    this.#lastCallRows[cluster] = writeRow;
  }

  /** Creates a cluster for each write. Returns false if the key is unsupported. */
  #addWrites(startRow: number, endRow: number): boolean {
    const { verb, outcome, written, call, return: returns } = this.#history;
    this.#addCluster(this.#initialNumber, NO_ROW, BEFORE_ALL_EVENTS, BEFORE_ALL_EVENTS);
    for (let row = startRow; row < endRow; row++) {
      const code = verb[row] ?? 0;
      if (code === MISMATCH) return false;
      if (isReadOnly(code)) continue;
      if (!isBlindWrite(code)) return false;
      if (outcome[row] === outcomeCode.failed) continue;
      const value = written[row] ?? 0;
      // The value already has a cluster, so it is written twice.
      if (this.#generationOf[value] === this.#generation) return false;
      this.#addCluster(value, row, returns[row] ?? NO_RETURN, call[row] ?? 0);
    }
    return true;
  }

  /** Extends each cluster's zone by its reads. Stops at a read that is a violation on its own. */
  #addReads(startRow: number, endRow: number): RegisterViolation | undefined {
    const { verb, outcome, observed, call, return: returns } = this.#history;
    for (let row = startRow; row < endRow; row++) {
      if (!isReadOnly(verb[row] ?? 0) || outcome[row] !== outcomeCode.ok) continue;
      const value = observed[row] ?? 0;
      if (this.#generationOf[value] !== this.#generation)
        return this.#createViolation('never-written', [row]);
      const cluster = this.#clusterOf[value] ?? 0;
      const writeRow = this.#writeRows[cluster] ?? NO_ROW;
      const returnTime = returns[row] ?? NO_RETURN;
      if (writeRow !== NO_ROW && returnTime < (call[writeRow] ?? 0))
        return this.#createViolation('read-before-write', [row, writeRow]);
      if (returnTime < (this.#firstReturns[cluster] ?? 0)) {
        this.#firstReturns[cluster] = returnTime;
        this.#firstReturnRows[cluster] = row;
      }
      const callTime = call[row] ?? 0;
      if (callTime > (this.#lastCalls[cluster] ?? 0)) {
        this.#lastCalls[cluster] = callTime;
        this.#lastCallRows[cluster] = row;
      }
    }
    return undefined;
  }

  /** Sweeps the zones in start order, comparing each with the most recent forward zone. */
  #compareZones(): RegisterViolation | undefined {
    const zoneCount = this.#sortZones();
    let coveredUntil = BEFORE_ALL_EVENTS;
    let coveringCluster = NO_CLUSTER;
    for (let i = 0; i < zoneCount; i++) {
      const cluster = this.#clustersByZoneStart[i] ?? 0;
      const firstReturn = this.#firstReturns[cluster] ?? 0;
      const lastCall = this.#lastCalls[cluster] ?? 0;
      const isForward = firstReturn < lastCall;
      // `firstReturn` is the start of a forward zone and the end of a backward one, so this one test finds
      // both an overlap and a zone that lies inside another.
      if (firstReturn < coveredUntil) {
        const rows = [...this.#listDefiningRows(coveringCluster), ...this.#listDefiningRows(cluster)];
        return this.#createViolation(isForward ? 'overlapping-values' : 'overwritten-value', rows);
      }
      if (isForward) {
        coveredUntil = lastCall;
        coveringCluster = cluster;
      }
    }
    return undefined;
  }

  /** Sorts the clusters by zone start, skipping those that never returned. Returns their count. */
  #sortZones(): number {
    const zoneStarts = this.#zoneStarts;
    const count = this.#clusterCount;
    for (let cluster = INITIAL_CLUSTER; cluster < count; cluster++) {
      const firstReturn = this.#firstReturns[cluster] ?? 0;
      const lastCall = this.#lastCalls[cluster] ?? 0;
      zoneStarts[cluster] = firstReturn === NO_RETURN || firstReturn < lastCall ? firstReturn : lastCall;
    }
    return sortPositions(zoneStarts, count, this.#clustersByZoneStart);
  }

  /** Returns the rows that define a cluster's zone: its write, its earliest return and its latest call. */
  #listDefiningRows(cluster: number): readonly number[] {
    return [this.#writeRows, this.#firstReturnRows, this.#lastCallRows].map(
      (rows) => rows[cluster] ?? NO_ROW,
    );
  }

  #createViolation(kind: RegisterViolation['kind'], rows: readonly number[]): RegisterViolation {
    const ids = rows.filter((row) => row !== NO_ROW).map((row) => this.#partition.ids[row] ?? 0);
    return { kind, ids: [...new Set(ids)].sort((a, b) => a - b) };
  }
}
