import { NO_RETURN } from '../history/history.ts';
import { ABSENT } from '../history/value-table.ts';
import { isReadOnly, MISMATCH, verbCode } from '../history/verb.ts';
import { Numbering } from './numbering.ts';
import type { SubHistory } from './sub-history.ts';

/** Sentinel for "no value" or "no event". */
const NONE = -1;

/**
 * Look-ahead pruning for the linearizability `Search`. For each value, counts the remaining operations that
 * need to observe it and those that can still write it. Overwriting a value that is still needed and can
 * never be written again is a dead end. Valid only if `Specification.stateIsValue`.
 *
 * Values are renumbered densely, and a "position" is an index into the sub-history.
 */
export class ValueSupply {
  /** By position: the value that the operation writes, or `NONE`. */
  readonly #stores: Int32Array;
  /** By position: the value that a completed operation must observe, or `NONE`. */
  readonly #requires: Int32Array;
  /** By value: how many remaining operations must observe it. */
  readonly #requiredCounts: Int32Array;
  /** By value: how many remaining operations write it. */
  readonly #storingCounts: Int32Array;
  /** By value: the latest return time of an operation that must observe it. */
  readonly #lastRequiredUntil: Int32Array;
  /** By value: 1 if any operation observes it, even an operation with an unknown outcome. */
  readonly #observed: Uint8Array;
  /** True if any operation depends on whether the key exists. */
  readonly #checksPresence: boolean;
  /** Undo stack: the current value before each `take`. */
  readonly #stack: Int32Array;
  #depth = 0;
  /** The value that the key holds at this point of the search. */
  #currentValue: number;

  /**
   * Returns undefined if the sub-history has appends, which produce values that no single operation writes.
   */
  static create(subHistory: SubHistory, initial: number): ValueSupply | undefined {
    const { verb } = subHistory.history;
    // Each operation mentions one value, or two for `cas` and `create`. The initial value adds one more.
    let maxValueCount = subHistory.ids.length + 1;
    for (let i = 0; i < subHistory.ids.length; i++) {
      const code = verb[subHistory.ids[i] ?? 0];
      if (code === verbCode.append) return undefined;
      if (code === verbCode.cas || code === verbCode.create) maxValueCount++;
    }
    return new ValueSupply(subHistory, initial, maxValueCount);
  }

  /** @param valueLimit an upper bound on the number of distinct values */
  private constructor(subHistory: SubHistory, initial: number, maxValueCount: number) {
    const operationCount = subHistory.ids.length;
    const { verb: verbs, observed, written } = subHistory.history;
    const numbers = new Numbering(maxValueCount);
    this.#currentValue = numbers.findOrAdd(initial);
    this.#stores = new Int32Array(operationCount).fill(NONE);
    this.#requires = new Int32Array(operationCount).fill(NONE);
    this.#requiredCounts = new Int32Array(maxValueCount);
    this.#storingCounts = new Int32Array(maxValueCount);
    this.#lastRequiredUntil = new Int32Array(maxValueCount).fill(NONE);
    this.#observed = new Uint8Array(maxValueCount);
    this.#stack = new Int32Array(operationCount);
    let checksPresence = false;
    for (let i = 0; i < operationCount; i++) {
      const id = subHistory.ids[i] ?? 0;
      const verb = verbs[id] ?? 0;
      const returnTime = subHistory.returns[i] ?? NO_RETURN;
      // The verbs after `put` are delete, create, update and `MISMATCH`.
      if (verb > verbCode.put) checksPresence = true;
      if (verb === MISMATCH) continue;
      // Every operation that is not a read writes a value. Reads and `cas` need one, and `create` needs
      // `ABSENT`.
      if (!isReadOnly(verb)) this.#addStored(i, numbers.findOrAdd(written[id] ?? ABSENT));
      if (!isReadOnly(verb) && verb !== verbCode.cas && verb !== verbCode.create) continue;
      const required = numbers.findOrAdd(verb === verbCode.create ? ABSENT : (observed[id] ?? ABSENT));
      this.#observed[required] = 1;
      if (returnTime !== NO_RETURN) this.#addRequired(i, required, returnTime);
    }
    this.#checksPresence = checksPresence;
  }

  /** Returns true if the operation writes a value that nothing observes. Equivalent to `findUnreadWrites`. */
  isUnreadWrite(position: number): boolean {
    const stored = this.#stores[position] ?? NONE;
    return (
      !this.#checksPresence &&
      stored !== NONE &&
      this.#requires[position] === NONE &&
      this.#observed[stored] === 0
    );
  }

  #addStored(position: number, value: number): void {
    this.#stores[position] = value;
    this.#storingCounts[value] = (this.#storingCounts[value] ?? 0) + 1;
  }

  #addRequired(position: number, value: number, returnTime: number): void {
    this.#requires[position] = value;
    this.#requiredCounts[value] = (this.#requiredCounts[value] ?? 0) + 1;
    if (returnTime > (this.#lastRequiredUntil[value] ?? NONE)) this.#lastRequiredUntil[value] = returnTime;
  }

  /**
   * Looks for a value that must be observed but is neither current nor written by any operation.
   * @returns the event index by which the contradiction is certain, or `NONE`
   */
  findValueWithoutSource(): number {
    for (let value = 0; value < this.#requiredCounts.length; value++) {
      if (
        value === this.#currentValue ||
        (this.#requiredCounts[value] ?? 0) === 0 ||
        (this.#storingCounts[value] ?? 0) > 0
      )
        continue;
      return this.#lastRequiredUntil[value] ?? NONE;
    }
    return NONE;
  }

  /**
   * Checks whether taking this operation would overwrite a value that is still needed and never written
   * again.
   * @returns the event index by which the contradiction is certain, or `NONE` if the operation is safe to
   * take
   */
  findLostValue(position: number): number {
    const currentValue = this.#currentValue;
    // The value is safe if this operation or a remaining one writes it again.
    if (this.#stores[position] === currentValue || (this.#storingCounts[currentValue] ?? 0) > 0) return NONE;
    const remaining =
      (this.#requiredCounts[currentValue] ?? 0) - (this.#requires[position] === currentValue ? 1 : 0);
    return remaining > 0 ? (this.#lastRequiredUntil[currentValue] ?? NONE) : NONE;
  }

  /** Updates the counts when the search linearizes the operation. */
  take(position: number): void {
    const stored = this.#stores[position] ?? NONE;
    const required = this.#requires[position] ?? NONE;
    this.#stack[this.#depth++] = this.#currentValue;
    if (required !== NONE) this.#requiredCounts[required] = (this.#requiredCounts[required] ?? 0) - 1;
    if (stored === NONE) return;
    this.#storingCounts[stored] = (this.#storingCounts[stored] ?? 0) - 1;
    this.#currentValue = stored;
  }

  /** Reverts the most recent `take`, which must have been for the same position. */
  undo(position: number): void {
    const stored = this.#stores[position] ?? NONE;
    const required = this.#requires[position] ?? NONE;
    this.#currentValue = this.#stack[--this.#depth] ?? 0;
    if (required !== NONE) this.#requiredCounts[required] = (this.#requiredCounts[required] ?? 0) + 1;
    if (stored !== NONE) this.#storingCounts[stored] = (this.#storingCounts[stored] ?? 0) + 1;
  }
}
