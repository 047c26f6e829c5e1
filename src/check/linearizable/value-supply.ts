import { NO_RETURN } from '../history/history.ts';
import { ABSENT } from '../history/value-table.ts';
import { isReadOnly, MISMATCH, verbCode } from '../history/verb.ts';
import { Numbering } from './numbering.ts';
import type { SubHistory } from './sub-history.ts';

/** Stands for no value or event. */
const NONE = -1;

/**
 * Predicts whether an order of operations must fail: a value that a completed operation still has to observe must not
 * be overwritten if no remaining operation can store it again. For specifications whose state is the number of a stored
 * value (`Specification.stateIsValue`). Values have consecutive numbers of their own here.
 */
export class ValueSupply {
  /** Indexed by position: the value that the operation stores, and the one that it requires; otherwise `NONE`. */
  readonly #stores: Int32Array;
  readonly #requires: Int32Array;
  /** Indexed by value: the number of remaining operations that require it, and of those that store it. */
  readonly #requiredCounts: Int32Array;
  readonly #storingCounts: Int32Array;
  /** Indexed by value: the last return of an operation that requires it. */
  readonly #lastRequiredUntil: Int32Array;
  /** Indexed by value: 1 if any operation observes it, including open ones. */
  readonly #observed: Uint8Array;
  /** Whether an operation depends on whether the key is present. */
  readonly #checksPresence: boolean;
  /** The values before each operation that was taken. */
  readonly #stack: Int32Array;
  #depth = 0;
  /** The value that is stored now. */
  #current: number;

  /** `undefined` if a value can also arise in another way than by being stored. */
  static create(subHistory: SubHistory, initial: number): ValueSupply | undefined {
    const { verb } = subHistory.history;
    // Each operation has one or two values.
    let valueLimit = subHistory.ids.length + 1;
    for (let i = 0; i < subHistory.ids.length; i++) {
      const code = verb[subHistory.ids[i] ?? 0];
      if (code === verbCode.append) return undefined;
      if (code === verbCode.cas || code === verbCode.create) valueLimit++;
    }
    return new ValueSupply(subHistory, initial, valueLimit);
  }

  /** @param valueLimit limit of the number of values */
  private constructor(subHistory: SubHistory, initial: number, valueLimit: number) {
    const operationCount = subHistory.ids.length;
    const { verb: verbs, observed, written } = subHistory.history;
    const numbers = new Numbering(valueLimit);
    this.#current = numbers.findOrAdd(initial);
    this.#stores = new Int32Array(operationCount).fill(NONE);
    this.#requires = new Int32Array(operationCount).fill(NONE);
    this.#requiredCounts = new Int32Array(valueLimit);
    this.#storingCounts = new Int32Array(valueLimit);
    this.#lastRequiredUntil = new Int32Array(valueLimit).fill(NONE);
    this.#observed = new Uint8Array(valueLimit);
    this.#stack = new Int32Array(operationCount);
    let checksPresence = false;
    for (let i = 0; i < operationCount; i++) {
      const id = subHistory.ids[i] ?? 0;
      const verb = verbs[id] ?? 0;
      const end = subHistory.returns[i] ?? NO_RETURN;
      // The codes above `put` are those of operations that depend on the key's presence.
      if (verb > verbCode.put) checksPresence = true;
      if (verb === MISMATCH) continue;
      if (!isReadOnly(verb)) this.#addStored(i, numbers.findOrAdd(written[id] ?? ABSENT));
      if (!isReadOnly(verb) && verb !== verbCode.cas && verb !== verbCode.create) continue;
      const required = numbers.findOrAdd(verb === verbCode.create ? ABSENT : (observed[id] ?? ABSENT));
      this.#observed[required] = 1;
      if (end !== NO_RETURN) this.#addRequired(i, required, end);
    }
    this.#checksPresence = checksPresence;
  }

  /** Whether the operation writes a value that no other observes; the same as in `findUnreadWrites`. */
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

  #addRequired(position: number, value: number, end: number): void {
    this.#requires[position] = value;
    this.#requiredCounts[value] = (this.#requiredCounts[value] ?? 0) + 1;
    if (end > (this.#lastRequiredUntil[value] ?? NONE)) this.#lastRequiredUntil[value] = end;
  }

  /**
   * Looks for a required value that no operation stores.
   * @returns the event up to which the history already shows this; -1 if there is no such value
   */
  findValueWithoutSource(): number {
    for (let value = 0; value < this.#requiredCounts.length; value++) {
      if (
        value === this.#current ||
        (this.#requiredCounts[value] ?? 0) === 0 ||
        (this.#storingCounts[value] ?? 0) > 0
      )
        continue;
      return this.#lastRequiredUntil[value] ?? NONE;
    }
    return NONE;
  }

  /**
   * Whether the operation overwrites a value that is still required and never stored again.
   * @returns the event up to which the history already shows this; -1 if the operation may be taken
   */
  findLostValue(position: number): number {
    const current = this.#current;
    if (this.#stores[position] === current || (this.#storingCounts[current] ?? 0) > 0) return NONE;
    const remaining = (this.#requiredCounts[current] ?? 0) - (this.#requires[position] === current ? 1 : 0);
    return remaining > 0 ? (this.#lastRequiredUntil[current] ?? NONE) : NONE;
  }

  /** Updates the counts when the search takes an operation. */
  take(position: number): void {
    const stored = this.#stores[position] ?? NONE;
    const required = this.#requires[position] ?? NONE;
    this.#stack[this.#depth++] = this.#current;
    if (required !== NONE) this.#requiredCounts[required] = (this.#requiredCounts[required] ?? 0) - 1;
    if (stored === NONE) return;
    this.#storingCounts[stored] = (this.#storingCounts[stored] ?? 0) - 1;
    this.#current = stored;
  }

  /** Undoes the last `take`, which must have been of this operation. */
  undo(position: number): void {
    const stored = this.#stores[position] ?? NONE;
    const required = this.#requires[position] ?? NONE;
    this.#current = this.#stack[--this.#depth] ?? 0;
    if (required !== NONE) this.#requiredCounts[required] = (this.#requiredCounts[required] ?? 0) + 1;
    if (stored !== NONE) this.#storingCounts[stored] = (this.#storingCounts[stored] ?? 0) + 1;
  }
}
