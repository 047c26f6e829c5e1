import { NO_RETURN } from '../history/history.ts';
import { ABSENT } from '../history/value-table.ts';
import { dependsOnUnnamedValue, isReadOnly, MISMATCH, verbCode } from '../history/verb.ts';
import { Numbering } from './numbering.ts';
import type { SubHistory } from './sub-history.ts';

/** Sentinel for "no value" or "no event". */
const NONE = -1;

/**
 * Look-ahead pruning for the linearizability `Search`. For each value, counts the remaining operations that
 * need to observe it and those that can still write it. Overwriting a value that is still needed and can
 * never be written again is a dead end. Valid only if `Specification.stateIsValue`.
 *
 * Values are renumbered densely, a "position" is an index into the sub-history, and times are event indexes.
 */
export class ValueSupply {
  /** By position: the value that the operation writes, or `NONE`. */
  readonly #writtenValues: Int32Array;
  /** By position: the value that a completed operation must observe, or `NONE`. */
  readonly #requiredValues: Int32Array;
  /** By value: how many remaining operations must observe it. */
  readonly #readerCounts: Int32Array;
  /** By value: how many remaining operations write it. */
  readonly #writerCounts: Int32Array;
  /** By value: the latest return time of an operation that must observe it. */
  readonly #lastRequiredUntil: Int32Array;
  /** By value: 1 if any operation observes it, even an operation with an unknown outcome. */
  readonly #isObserved: Uint8Array;
  /** True if any operation depends on whether the key exists. */
  readonly #dependsOnExistence: boolean;
  /** Undo stack: the current value before each `take`. */
  readonly #stack: Int32Array;
  #depth = 0;
  /** The value that the key holds at this point of the search. */
  #currentValue: number;

  /** Returns undefined if there are appends, which produce values that no single operation writes. */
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

  private constructor(subHistory: SubHistory, initial: number, maxValueCount: number) {
    const operationCount = subHistory.ids.length;
    const { verb: verbs, observed, written } = subHistory.history;
    const numbers = new Numbering(maxValueCount);
    this.#currentValue = numbers.findOrAdd(initial);
    this.#writtenValues = new Int32Array(operationCount).fill(NONE);
    this.#requiredValues = new Int32Array(operationCount).fill(NONE);
    this.#readerCounts = new Int32Array(maxValueCount);
    this.#writerCounts = new Int32Array(maxValueCount);
    this.#lastRequiredUntil = new Int32Array(maxValueCount).fill(NONE);
    this.#isObserved = new Uint8Array(maxValueCount);
    this.#stack = new Int32Array(operationCount);
    let dependsOnExistence = false;
    for (let i = 0; i < operationCount; i++) {
      const id = subHistory.ids[i] ?? 0;
      const verb = verbs[id] ?? 0;
      const returnTime = subHistory.returns[i] ?? NO_RETURN;
      if (dependsOnUnnamedValue(verb)) dependsOnExistence = true;
      // A refused `cas` neither writes nor requires a particular value.
      if (verb === MISMATCH) continue;
      if (!isReadOnly(verb)) this.#addWriter(i, numbers.findOrAdd(written[id] ?? ABSENT));
      const requiresValue = isReadOnly(verb) || verb === verbCode.cas || verb === verbCode.create;
      if (!requiresValue) continue;
      const requiredValue = numbers.findOrAdd(verb === verbCode.create ? ABSENT : (observed[id] ?? ABSENT));
      this.#isObserved[requiredValue] = 1;
      if (returnTime !== NO_RETURN) this.#addReader(i, requiredValue, returnTime);
    }
    this.#dependsOnExistence = dependsOnExistence;
  }

  /** Returns true if the operation writes a value that nothing observes. Equivalent to `findUnreadWrites`. */
  isUnreadWrite(position: number): boolean {
    const writtenValue = this.#writtenValues[position] ?? NONE;
    return (
      !this.#dependsOnExistence &&
      writtenValue !== NONE &&
      this.#requiredValues[position] === NONE &&
      this.#isObserved[writtenValue] === 0
    );
  }

  #addWriter(position: number, value: number): void {
    this.#writtenValues[position] = value;
    this.#writerCounts[value] = (this.#writerCounts[value] ?? 0) + 1;
  }

  #addReader(position: number, value: number, returnTime: number): void {
    this.#requiredValues[position] = value;
    this.#readerCounts[value] = (this.#readerCounts[value] ?? 0) + 1;
    if (returnTime > (this.#lastRequiredUntil[value] ?? NONE)) this.#lastRequiredUntil[value] = returnTime;
  }

  /** Returns the time by which a required value that nothing writes must have been observed, or `NONE`. */
  findValueWithoutSource(): number {
    for (let value = 0; value < this.#readerCounts.length; value++) {
      const hasSource = value === this.#currentValue || (this.#writerCounts[value] ?? 0) > 0;
      if (!hasSource && (this.#readerCounts[value] ?? 0) > 0) return this.#lastRequiredUntil[value] ?? NONE;
    }
    return NONE;
  }

  /**
   * If taking this operation would overwrite a value that is still required and never written again, returns
   * the time by which that value must have been observed. Otherwise returns `NONE`.
   */
  findLostValue(position: number): number {
    const currentValue = this.#currentValue;
    // The value is safe if this operation or a remaining one writes it again.
    if (this.#writtenValues[position] === currentValue || (this.#writerCounts[currentValue] ?? 0) > 0)
      return NONE;
    const remaining =
      (this.#readerCounts[currentValue] ?? 0) - (this.#requiredValues[position] === currentValue ? 1 : 0);
    return remaining > 0 ? (this.#lastRequiredUntil[currentValue] ?? NONE) : NONE;
  }

  /** Updates the counts when the search linearizes the operation. */
  take(position: number): void {
    const writtenValue = this.#writtenValues[position] ?? NONE;
    const requiredValue = this.#requiredValues[position] ?? NONE;
    this.#stack[this.#depth++] = this.#currentValue;
    if (requiredValue !== NONE)
      this.#readerCounts[requiredValue] = (this.#readerCounts[requiredValue] ?? 0) - 1;
    if (writtenValue === NONE) return;
    this.#writerCounts[writtenValue] = (this.#writerCounts[writtenValue] ?? 0) - 1;
    this.#currentValue = writtenValue;
  }

  /** Reverts the most recent `take`, which must have been for the same position. */
  undo(position: number): void {
    const writtenValue = this.#writtenValues[position] ?? NONE;
    const requiredValue = this.#requiredValues[position] ?? NONE;
    this.#currentValue = this.#stack[--this.#depth] ?? 0;
    if (requiredValue !== NONE)
      this.#readerCounts[requiredValue] = (this.#readerCounts[requiredValue] ?? 0) + 1;
    if (writtenValue !== NONE) this.#writerCounts[writtenValue] = (this.#writerCounts[writtenValue] ?? 0) + 1;
  }
}
