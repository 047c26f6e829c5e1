import type { MemberRecord } from '../../trace/classic/log-record.ts';
import type { Group } from './group.ts';

/** Flag of a pair of nodes: the observer logged a join of the member. */
const JOINED = 1;
/** Flag: the last record is a removal. */
const REMOVED = 2;
/** Two bits count the removals after the member's failure, up to two: their mask, and the value of one removal. */
const REMOVALS_MASK = 0b1100;
const ONE_REMOVAL = 0b0100;
/** Flag: one of these removals was after the deadline. */
const LATE = 16;

/** The records of one node about another. */
export interface MemberView {
  readonly hasJoined: boolean;
  /** Whether the last record is a removal. */
  readonly isRemoved: boolean;
  /** Number of removals after the failure: 0, 1, or 2 for more. */
  readonly removals: number;
  /** Whether one of these was after the deadline. */
  readonly isLate: boolean;
}

/** A removal without a failure. */
export interface FalseRemoval {
  readonly observer: number;
  readonly member: number;
  readonly tick: number;
}

/**
 * Joins and removals of a whole run: one byte for each pair of an active observer and a member, so that a
 * group of 10 000 can be graded. Records must be ordered by time, with `APP` records first.
 */
export class MembershipLog {
  readonly #group: Group;
  readonly #deadlineTicks: (nodes: number) => number;
  readonly #rows = new Map<number, Uint8Array>();
  readonly #columns = new Map<number, number>();
  /** The first removal without a failure, and the number of all. */
  #falseRemoval: FalseRemoval | undefined;
  #falseRemovals = 0;

  constructor(group: Group, deadlineTicks: (nodes: number) => number) {
    this.#group = group;
    this.#deadlineTicks = deadlineTicks;
  }

  get falseRemovals(): { readonly count: number; readonly first: FalseRemoval | undefined } {
    return { count: this.#falseRemovals, first: this.#falseRemoval };
  }

  add(record: MemberRecord): void {
    const { node: observer, member, tick } = record;
    const failedAt = this.#group.failedAt(member);
    const observerFailedAt = this.#group.failedAt(observer);
    const isExpected =
      failedAt !== undefined &&
      tick >= failedAt &&
      observerFailedAt === undefined &&
      this.#group.nodes.has(observer);
    if (record.kind === 'removed' && !isExpected) {
      this.#falseRemoval ??= { observer, member, tick };
      this.#falseRemovals += 1;
    }
    const row = this.#row(observer);
    const column = this.#columns.get(member);
    if (row === undefined || column === undefined || observerFailedAt !== undefined) return;
    const previousBits = row[column] as number;
    if (record.kind === 'joined') {
      row[column] = (previousBits | JOINED) & ~REMOVED;
      return;
    }
    const removedBits = previousBits | REMOVED;
    if (failedAt === undefined) {
      row[column] = removedBits;
      return;
    }
    const lateFlag = tick > failedAt + this.#deadlineTicks(this.#group.size) ? LATE : 0;
    const increment = (previousBits & REMOVALS_MASK) < 2 * ONE_REMOVAL ? ONE_REMOVAL : 0;
    row[column] = (removedBits + increment) | lateFlag;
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

  /** @returns undefined for an observer that is not in the group */
  #row(observer: number): Uint8Array | undefined {
    const knownRow = this.#rows.get(observer);
    if (knownRow !== undefined) return knownRow;
    if (!this.#group.nodes.has(observer)) return undefined;
    if (this.#columns.size < this.#group.size)
      for (const node of this.#group.nodes)
        if (!this.#columns.has(node)) this.#columns.set(node, this.#columns.size);
    const row = new Uint8Array(this.#columns.size);
    this.#rows.set(observer, row);
    return row;
  }
}
