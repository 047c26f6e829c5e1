import type { History } from '../history/history.ts';
import { NO_RETURN, outcomeCode } from '../history/history.ts';
import type { OperationsByKey } from '../history/partition.ts';
import { isBlindWrite, isReadOnly, MISMATCH } from '../history/verb.ts';
import { sortPositions } from './nearly-sorted.ts';

/** The ways in which a key can violate linearizability, defined at `ZoneChecker`. */
export type ZoneViolation = 'fabricated' | 'early' | 'torn' | 'stale';

/** `unsupported`: the key is no register whose values are all different, so zones cannot decide. */
export type ZoneResult = 'holds' | 'unsupported' | ZoneViolation;

const NO_ROW = -1;
/** Cluster 0 is the initial value. */
const INITIAL = 0;

/**
 * Decides in n log n whether the reads and writes of one register are linearizable, if no value is written
 * twice, so that every read identifies its write (Gibbons and Korach 1997, theorem 4.1; zones as in Golab, Li,
 * Shah 2011).
 * A write and its reads are a cluster. Its zone lies between the first return and the last call in it. If the
 * return comes first, the zone is forward: the register must hold the value during all of it. Otherwise it is
 * backward: the value is held at some moment of it. The history is linearizable unless
 *
 * - `fabricated`: a read returned a value that was never written, or
 * - `early`: a read returned before its write was called, or
 * - `torn`: two forward zones overlap, or
 * - `stale`: a backward zone lies within a forward one.
 *
 * The initial value counts as a write before all others. Failed writes are ignored. A write with an unknown
 * result that was never read may be left out. One that was read did happen, and ends after everything else: an
 * earlier end would only add constraints.
 */
export class ZoneChecker {
  readonly #partition: OperationsByKey;
  readonly #history: History;
  readonly #initial: number;
  /** Indexed by value number: the cluster of the value in the current register, if the value has the current stamp. */
  readonly #clusterOf: Int32Array;
  readonly #stamps: Int32Array;
  /** Increased for each register, so that the table of clusters need not be cleared. */
  #stamp = 0;
  /** Number of clusters in the current register. */
  #clusterCount = 0;
  /** The next five are by cluster: the row of its write; its first return and last call, and their rows. */
  #writer = new Int32Array(0);
  #firstReturn = new Int32Array(0);
  #lastCall = new Int32Array(0);
  #firstReturnRow = new Int32Array(0);
  #lastCallRow = new Int32Array(0);
  /** Buffers of `#sortZones`. */
  #zoneStarts = new Int32Array(0);
  #sorted = new Int32Array(0);
  #contradiction: readonly number[] = [];

  /** @param grouped the history, key by key @param initial the number of the initial value */
  constructor(grouped: History, partition: OperationsByKey, initial: number) {
    this.#partition = partition;
    this.#history = grouped;
    this.#initial = initial;
    this.#clusterOf = new Int32Array(grouped.values.size + 1);
    this.#stamps = new Int32Array(grouped.values.size + 1);
  }

  check(key: number): ZoneResult {
    const from = this.#partition.starts[key] ?? 0;
    const to = this.#partition.starts[key + 1] ?? 0;
    this.#reserve(to - from + 1);
    this.#contradiction = [];
    if (!this.#addWrites(from, to)) return 'unsupported';
    const result = this.#addReads(from, to);
    return result === 'holds' ? this.#compareZones() : result;
  }

  /** Up to six operations that contradict each other, after a violation. */
  get contradiction(): readonly number[] {
    return this.#contradiction;
  }

  #reserve(clusters: number): void {
    this.#stamp++;
    this.#clusterCount = 0;
    if (clusters <= this.#writer.length) return;
    const capacity = Math.max(clusters, this.#writer.length * 2);
    this.#writer = new Int32Array(capacity);
    this.#firstReturn = new Int32Array(capacity);
    this.#lastCall = new Int32Array(capacity);
    this.#firstReturnRow = new Int32Array(capacity);
    this.#lastCallRow = new Int32Array(capacity);
    this.#zoneStarts = new Int32Array(capacity);
    this.#sorted = new Int32Array(capacity);
  }

  #addCluster(value: number, writer: number, returned: number, call: number): void {
    const cluster = this.#clusterCount++;
    this.#clusterOf[value] = cluster;
    this.#stamps[value] = this.#stamp;
    this.#writer[cluster] = writer;
    this.#firstReturn[cluster] = returned;
    this.#lastCall[cluster] = call;
    this.#firstReturnRow[cluster] = writer;
    this.#lastCallRow[cluster] = writer;
  }

  #addWrites(from: number, to: number): boolean {
    const { verb, outcome, written, call, return: ends } = this.#history;
    this.#addCluster(this.#initial, NO_ROW, -1, -1);
    for (let row = from; row < to; row++) {
      const code = verb[row] ?? 0;
      if (code === MISMATCH) return false;
      if (isReadOnly(code)) continue;
      if (!isBlindWrite(code)) return false;
      if (outcome[row] === outcomeCode.failed) continue;
      const value = written[row] ?? 0;
      if (this.#stamps[value] === this.#stamp) return false;
      this.#addCluster(value, row, ends[row] ?? NO_RETURN, call[row] ?? 0);
    }
    return true;
  }

  #addReads(from: number, to: number): ZoneResult {
    const { verb, outcome, observed, call, return: ends } = this.#history;
    for (let row = from; row < to; row++) {
      if (!isReadOnly(verb[row] ?? 0) || outcome[row] !== outcomeCode.ok) continue;
      const value = observed[row] ?? 0;
      if (this.#stamps[value] !== this.#stamp) return this.#report('fabricated', [row]);
      const cluster = this.#clusterOf[value] ?? 0;
      const writer = this.#writer[cluster] ?? NO_ROW;
      const end = ends[row] ?? NO_RETURN;
      if (writer !== NO_ROW && end < (call[writer] ?? 0)) return this.#report('early', [row, writer]);
      if (end < (this.#firstReturn[cluster] ?? 0)) {
        this.#firstReturn[cluster] = end;
        this.#firstReturnRow[cluster] = row;
      }
      const start = call[row] ?? 0;
      if (start > (this.#lastCall[cluster] ?? 0)) {
        this.#lastCall[cluster] = start;
        this.#lastCallRow[cluster] = row;
      }
    }
    return 'holds';
  }

  /** Compares each zone, in order of their starts, with the forward zone that ends last so far. */
  #compareZones(): ZoneResult {
    const zones = this.#sortZones();
    let coveredUntil = NO_ROW;
    let coveringCluster = NO_ROW;
    for (let i = 0; i < zones; i++) {
      const cluster = this.#sorted[i] ?? 0;
      const firstReturn = this.#firstReturn[cluster] ?? 0;
      const lastCall = this.#lastCall[cluster] ?? 0;
      if (firstReturn < lastCall) {
        if (firstReturn < coveredUntil)
          return this.#report('torn', [
            ...this.#listEdgeRows(coveringCluster),
            ...this.#listEdgeRows(cluster),
          ]);
        coveredUntil = lastCall;
        coveringCluster = cluster;
      } else if (firstReturn < coveredUntil) {
        return this.#report('stale', [
          ...this.#listEdgeRows(coveringCluster),
          ...this.#listEdgeRows(cluster),
        ]);
      }
    }
    return 'holds';
  }

  /** Sorts the clusters with zones by the beginnings of these into `#sorted`. @returns their number */
  #sortZones(): number {
    const zoneStarts = this.#zoneStarts;
    const count = this.#clusterCount;
    for (let cluster = INITIAL; cluster < count; cluster++) {
      const firstReturn = this.#firstReturn[cluster] ?? 0;
      const lastCall = this.#lastCall[cluster] ?? 0;
      zoneStarts[cluster] = firstReturn === NO_RETURN || firstReturn < lastCall ? firstReturn : lastCall;
    }
    return sortPositions(zoneStarts, count, this.#sorted);
  }

  /** The rows of the write, the first return and the last call of a cluster. */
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
