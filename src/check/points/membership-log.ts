import type { MemberRecord } from '../../trace/classic/log-record.ts';
import type { Group } from './group.ts';

// Each (observer, member) pair has one byte of state, made of these bits.

/** The observer logged that the member joined. */
const JOINED = 1;
/** The observer's latest record about the member is a removal. */
const REMOVED = 2;
/** A two-bit count of the removals after the member failed. It saturates at 2. */
const REMOVALS_MASK = 0b1100;
const ONE_REMOVAL = 0b0100;
/** A removal after the failure missed the deadline. */
const LATE = 16;

/** What one node, the observer, logged about another node. */
export interface MemberView {
  readonly hasJoined: boolean;
  /** True if the latest record is a removal. */
  readonly isRemoved: boolean;
  /** The number of removals after the member failed, capped at 2. */
  readonly removals: number;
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
 * member) pair, so that a cluster of 10,000 nodes fits in memory. Add records in time order, after the
 * `Group` knows all nodes.
 */
export class MembershipLog {
  readonly #group: Group;
  readonly #deadlineTicks: (nodes: number) => number;
  /** By observer: one byte per member. */
  readonly #rows = new Map<number, Uint8Array>();
  /** By member: its index within a row. */
  readonly #columns = new Map<number, number>();
  #firstFalseRemoval: FalseRemoval | undefined;
  #falseRemovalCount = 0;

  /** @param deadlineTicks returns the time allowed for a removal, given the cluster size */
  constructor(group: Group, deadlineTicks: (nodes: number) => number) {
    this.#group = group;
    this.#deadlineTicks = deadlineTicks;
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
    if (row === undefined || column === undefined || this.#group.failedAt(observer) !== undefined) return;
    row[column] = this.#updateBits(row[column] ?? 0, record);
  }

  /** Returns true if a live node of the cluster removes a member that has failed. */
  #isExpectedRemoval({ node: observer, member, tick }: MemberRecord): boolean {
    const isLiveObserver = this.#group.nodes.has(observer) && this.#group.failedAt(observer) === undefined;
    return isLiveObserver && tick >= (this.#group.failedAt(member) ?? Infinity);
  }

  /** Returns the state of a pair after the record. */
  #updateBits(bits: number, { kind, member, tick }: MemberRecord): number {
    if (kind === 'joined') return (bits | JOINED) & ~REMOVED;
    const failedAt = this.#group.failedAt(member);
    if (failedAt === undefined) return bits | REMOVED;
    const lateFlag = tick > failedAt + this.#deadlineTicks(this.#group.size) ? LATE : 0;
    const increment = (bits & REMOVALS_MASK) < 2 * ONE_REMOVAL ? ONE_REMOVAL : 0;
    return (bits + increment) | REMOVED | lateFlag;
  }

  find(observer: number, member: number): MemberView {
    const bits = this.#rows.get(observer)?.[this.#columns.get(member) ?? -1] ?? 0;
    return {
      hasJoined: (bits & JOINED) !== 0,
      isRemoved: (bits & REMOVED) !== 0,
      removals: (bits & REMOVALS_MASK) / ONE_REMOVAL,
      isLate: (bits & LATE) !== 0,
    };
  }

  /** Returns the observer's row, or undefined if the observer is not in the cluster. */
  #findOrAddRow(observer: number): Uint8Array | undefined {
    const knownRow = this.#rows.get(observer);
    if (knownRow !== undefined) return knownRow;
    if (!this.#group.nodes.has(observer)) return undefined;
    // Columns are assigned on first use, because the group is still empty when this log is created.
    if (this.#columns.size < this.#group.size)
      for (const node of this.#group.nodes)
        if (!this.#columns.has(node)) this.#columns.set(node, this.#columns.size);
    const row = new Uint8Array(this.#columns.size);
    this.#rows.set(observer, row);
    return row;
  }
}
