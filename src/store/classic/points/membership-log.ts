import type { MemberRecord } from '../logs/log-record.ts';
import { getRemovalTimeLimit } from './deadlines.ts';
import type { LoggedCluster } from './logged-cluster.ts';

// Each (observer, member) pair has one byte of state, made of these bits.

/** The observer logged that the member joined. */
const JOINED = 0b00001;
/** The observer's latest record about the member is a removal. */
const REMOVED = 0b00010;
/** A two-bit count of the removals after the member failed. It saturates at 2. */
const REMOVALS_MASK = 0b01100;
const ONE_REMOVAL = 0b00100;
/** A removal after the failure missed the deadline. */
const LATE = 0b10000;

/** What one node, the observer, logged about another node. */
export interface MemberView {
  readonly hasJoined: boolean;
  /** True if the latest record is a removal. */
  readonly isRemoved: boolean;
  /** The number of removals after the member failed, capped at 2. */
  readonly removalCount: number;
  /** True if any of those removals missed the deadline. */
  readonly isLate: boolean;
}

/** A removal that should not have been logged, typically of a node that had not failed. */
export interface FalseRemoval {
  readonly observer: number;
  readonly member: number;
  readonly tick: number;
}

/**
 * Summarizes the joins and removals in a `dbg.log` for the strict `Grader`. Stores one byte per (observer,
 * member) pair, so that a cluster of 10,000 nodes fits in memory. Add records once the cluster knows all
 * nodes, and in time order, so that it knows only the failures so far.
 */
export class MembershipLog {
  readonly #cluster: LoggedCluster;
  /** By observer: one byte per member. */
  readonly #rows = new Map<number, Uint8Array>();
  /** By member: its index within a row. */
  readonly #columns = new Map<number, number>();
  #firstFalseRemoval: FalseRemoval | undefined;
  #falseRemovalCount = 0;

  constructor(cluster: LoggedCluster) {
    this.#cluster = cluster;
  }

  get falseRemovals(): { readonly count: number; readonly first: FalseRemoval | undefined } {
    return { count: this.#falseRemovalCount, first: this.#firstFalseRemoval };
  }

  add(record: MemberRecord): void {
    const { node: observer, member, tick } = record;
    if (record.kind === 'removed' && !this.#isExpectedRemoval(record)) {
      this.#firstFalseRemoval ??= { observer, member, tick };
      this.#falseRemovalCount += 1;
    }
    const row = this.#findOrAddRow(observer);
    const column = this.#columns.get(member);
    // Ignore nodes outside the cluster, and whatever an observer logs after it failed.
    if (row === undefined || column === undefined || this.#cluster.failedAt(observer) !== undefined) return;
    row[column] = this.#updateBits(row[column] ?? 0, record);
  }

  /** Returns true if a live node of the cluster removes a member that has failed. */
  #isExpectedRemoval({ node: observer, member, tick }: MemberRecord): boolean {
    const isLiveObserver =
      this.#cluster.nodes.has(observer) && this.#cluster.failedAt(observer) === undefined;
    return isLiveObserver && tick >= (this.#cluster.failedAt(member) ?? Infinity);
  }

  /** Returns the state of a pair after the record. */
  #updateBits(bits: number, { kind, member, tick }: MemberRecord): number {
    if (kind === 'joined') return (bits | JOINED) & ~REMOVED;
    const failedAt = this.#cluster.failedAt(member);
    if (failedAt === undefined) return bits | REMOVED;
    const lateFlag = tick > failedAt + getRemovalTimeLimit(this.#cluster.size) ? LATE : 0;
    const increment = (bits & REMOVALS_MASK) < 2 * ONE_REMOVAL ? ONE_REMOVAL : 0;
    return (bits + increment) | REMOVED | lateFlag;
  }

  getView(observer: number, member: number): MemberView {
    const column = this.#columns.get(member);
    // No bit is set if the observer logged nothing.
    const bits = column === undefined ? 0 : (this.#rows.get(observer)?.[column] ?? 0);
    return {
      hasJoined: (bits & JOINED) !== 0,
      isRemoved: (bits & REMOVED) !== 0,
      removalCount: (bits & REMOVALS_MASK) / ONE_REMOVAL,
      isLate: (bits & LATE) !== 0,
    };
  }

  /** Returns the observer's row, or undefined if the observer is not in the cluster. */
  #findOrAddRow(observer: number): Uint8Array | undefined {
    const knownRow = this.#rows.get(observer);
    if (knownRow !== undefined) return knownRow;
    if (!this.#cluster.nodes.has(observer)) return undefined;
    // Columns are assigned on first use, because the cluster is still empty when this log is created.
    if (this.#columns.size < this.#cluster.size)
      for (const node of this.#cluster.nodes)
        if (!this.#columns.has(node)) this.#columns.set(node, this.#columns.size);
    const row = new Uint8Array(this.#columns.size);
    this.#rows.set(observer, row);
    return row;
  }
}
