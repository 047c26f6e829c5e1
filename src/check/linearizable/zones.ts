import type { History } from '../history/history.ts';
import { NO_RETURN, outcomeCode } from '../history/history.ts';
import type { OperationsByKey, PartitionedHistory } from '../history/partition.ts';
import { isBlindWrite, isReadOnly, MISMATCH } from '../history/verb.ts';
import { sortPositions } from './nearly-sorted.ts';

/** The ways a key can violate linearizability. See `ZoneChecker` for definitions. */
export type ZoneViolation = 'fabricated' | 'early' | 'torn' | 'stale';

/** `unsupported`: the key is not a plain register with unique written values, so it needs the search. */
export type ZoneResult = 'holds' | 'unsupported' | ZoneViolation;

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
 * - `fabricated`: a read returned a value that was never written.
 * - `early`: a read returned before its write was called.
 * - `torn`: two forward zones overlap.
 * - `stale`: a backward zone lies inside a forward zone.
 *
 * The initial value counts as a write before all events. Failed writes are ignored. A write with an unknown
 * outcome is ignored if it is never read, and otherwise treated as returning after all events.
 */
export class ZoneChecker {
  readonly #partition: OperationsByKey;
  readonly #history: History;
  readonly #initial: number;
  /** By value number: the value's cluster. Valid only where `#generationOf` equals `#generation`. */
  readonly #clusterOf: Int32Array;
  readonly #generationOf: Int32Array;
  /** Generation counter, incremented for each key so that `#clusterOf` never has to be cleared. */
  #generation = 0;
  /** Number of clusters in the current register. */
  #clusterCount = 0;
  // By cluster: the row of the write, the earliest return and latest call, and the rows of those two
  // operations.
  #writer = new Int32Array(0);
  #firstReturn = new Int32Array(0);
  #lastCall = new Int32Array(0);
  #firstReturnRow = new Int32Array(0);
  #lastCallRow = new Int32Array(0);
  /** Scratch buffers for `#sortZones`. */
  #zoneStarts = new Int32Array(0);
  #sorted = new Int32Array(0);
  #contradiction: readonly number[] = [];

  /** @param initial the `ValueTable` number of the initial value */
  constructor({ grouped, partition }: PartitionedHistory, initial: number) {
    this.#partition = partition;
    this.#history = grouped;
    this.#initial = initial;
    this.#clusterOf = new Int32Array(grouped.values.size + 1);
    this.#generationOf = new Int32Array(grouped.values.size + 1);
  }

  /** Checks one key. After a violation, `contradiction` holds the evidence. */
  check(keyIndex: number): ZoneResult {
    const startRow = this.#partition.starts[keyIndex] ?? 0;
    const endRow = this.#partition.starts[keyIndex + 1] ?? 0;
    // At most one cluster per row, plus one for the initial value.
    this.#reset(endRow - startRow + 1);
    this.#contradiction = [];
    if (!this.#addWrites(startRow, endRow)) return 'unsupported';
    const result = this.#addReads(startRow, endRow);
    return result === 'holds' ? this.#compareZones() : result;
  }

  /** The IDs of up to six operations that prove the last violation. */
  get contradiction(): readonly number[] {
    return this.#contradiction;
  }

  /** Resets the checker for a new key and makes room for this many clusters. */
  #reset(maxClusters: number): void {
    this.#generation++;
    this.#clusterCount = 0;
    if (maxClusters <= this.#writer.length) return;
    const capacity = Math.max(maxClusters, this.#writer.length * 2);
    this.#writer = new Int32Array(capacity);
    this.#firstReturn = new Int32Array(capacity);
    this.#lastCall = new Int32Array(capacity);
    this.#firstReturnRow = new Int32Array(capacity);
    this.#lastCallRow = new Int32Array(capacity);
    this.#zoneStarts = new Int32Array(capacity);
    this.#sorted = new Int32Array(capacity);
  }

  #addCluster(value: number, writer: number, returnTime: number, callTime: number): void {
    const cluster = this.#clusterCount++;
    this.#clusterOf[value] = cluster;
    this.#generationOf[value] = this.#generation;
    this.#writer[cluster] = writer;
    this.#firstReturn[cluster] = returnTime;
    this.#lastCall[cluster] = callTime;
    this.#firstReturnRow[cluster] = writer;
    this.#lastCallRow[cluster] = writer;
  }

  /** Creates a cluster for each write. Returns false if the key is unsupported. */
  #addWrites(startRow: number, endRow: number): boolean {
    const { verb, outcome, written, call, return: returns } = this.#history;
    this.#addCluster(this.#initial, NO_ROW, BEFORE_ALL_EVENTS, BEFORE_ALL_EVENTS);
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

  /** Extends each cluster's zone by its reads. */
  #addReads(startRow: number, endRow: number): ZoneResult {
    const { verb, outcome, observed, call, return: returns } = this.#history;
    for (let row = startRow; row < endRow; row++) {
      if (!isReadOnly(verb[row] ?? 0) || outcome[row] !== outcomeCode.ok) continue;
      const value = observed[row] ?? 0;
      if (this.#generationOf[value] !== this.#generation) return this.#report('fabricated', [row]);
      const cluster = this.#clusterOf[value] ?? 0;
      const writer = this.#writer[cluster] ?? NO_ROW;
      const returnTime = returns[row] ?? NO_RETURN;
      if (writer !== NO_ROW && returnTime < (call[writer] ?? 0)) return this.#report('early', [row, writer]);
      if (returnTime < (this.#firstReturn[cluster] ?? 0)) {
        this.#firstReturn[cluster] = returnTime;
        this.#firstReturnRow[cluster] = row;
      }
      const callTime = call[row] ?? 0;
      if (callTime > (this.#lastCall[cluster] ?? 0)) {
        this.#lastCall[cluster] = callTime;
        this.#lastCallRow[cluster] = row;
      }
    }
    return 'holds';
  }

  /** Sweeps the zones in start order, comparing each with the most recent forward zone. */
  #compareZones(): ZoneResult {
    const zoneCount = this.#sortZones();
    let coveredUntil = BEFORE_ALL_EVENTS;
    let coveringCluster = NO_CLUSTER;
    for (let i = 0; i < zoneCount; i++) {
      const cluster = this.#sorted[i] ?? 0;
      const firstReturn = this.#firstReturn[cluster] ?? 0;
      const lastCall = this.#lastCall[cluster] ?? 0;
      const isForward = firstReturn < lastCall;
      // `firstReturn` is the start of a forward zone and the end of a backward one, so this one test finds
      // both an overlap and a zone that lies inside another.
      if (firstReturn < coveredUntil)
        return this.#report(isForward ? 'torn' : 'stale', [
          ...this.#listEdgeRows(coveringCluster),
          ...this.#listEdgeRows(cluster),
        ]);
      if (isForward) {
        coveredUntil = lastCall;
        coveringCluster = cluster;
      }
    }
    return 'holds';
  }

  /**
   * Fills `#sorted` with the clusters in order of zone start, skipping those that never returned. Returns the
   * count.
   */
  #sortZones(): number {
    const zoneStarts = this.#zoneStarts;
    const count = this.#clusterCount;
    for (let cluster = INITIAL_CLUSTER; cluster < count; cluster++) {
      const firstReturn = this.#firstReturn[cluster] ?? 0;
      const lastCall = this.#lastCall[cluster] ?? 0;
      zoneStarts[cluster] = firstReturn === NO_RETURN || firstReturn < lastCall ? firstReturn : lastCall;
    }
    return sortPositions(zoneStarts, count, this.#sorted);
  }

  /** Returns the rows that define a cluster's zone: its write, its earliest return and its latest call. */
  #listEdgeRows(cluster: number): readonly number[] {
    return [
      this.#writer[cluster] ?? NO_ROW,
      this.#firstReturnRow[cluster] ?? NO_ROW,
      this.#lastCallRow[cluster] ?? NO_ROW,
    ];
  }

  #report(result: ZoneResult, rows: readonly number[]): ZoneResult {
    const ids = rows.filter((row) => row !== NO_ROW).map((row) => this.#partition.ids[row] ?? 0);
    this.#contradiction = [...new Set(ids)].sort((a, b) => a - b);
    return result;
  }
}
