import { canonicalJson, type Json } from '../../base/lib/json.ts';
import { growArray } from '../collections.ts';

/** The number that means "no value", such as the result of a `get` of a missing key. */
export const ABSENT = 0;

/** Non-negative integers below this limit are looked up in an array, which grows to at most 16 MiB. */
const SMALL_INTEGER_LIMIT = 1 << 22;

/** Interns JSON values: gives each distinct value a small number, so that checkers can work on integers. */
export class ValueTable {
  // Three indexes from value to number: small integers, other scalars, and the rest by canonical JSON.
  #integers = new Int32Array(16);
  readonly #scalars = new Map<Json, number>();
  readonly #composites = new Map<string, number>();
  readonly #values: (Json | undefined)[] = [undefined];

  /** The count of numbers in use, including `ABSENT`. */
  get size(): number {
    return this.#values.length;
  }

  /** Returns the number of `value`, assigning a new one on first use. */
  intern(value: Json): number {
    const knownNumber = this.find(value);
    if (knownNumber !== ABSENT) return knownNumber;
    const valueNumber = this.#values.push(value) - 1;
    if (isSmallInteger(value)) {
      while (value >= this.#integers.length) this.#integers = growArray(this.#integers);
      this.#integers[value] = valueNumber;
    } else if (isScalar(value)) {
      this.#scalars.set(value, valueNumber);
    } else {
      this.#composites.set(canonicalJson(value), valueNumber);
    }
    return valueNumber;
  }

  /** Stores `value` under a new number without deduplicating it. `find` will not return this number. */
  addUnindexed(value: Json): number {
    return this.#values.push(value) - 1;
  }

  /** Returns the number of `value`, or `ABSENT` if it has not been interned. */
  find(value: Json): number {
    if (isSmallInteger(value)) return this.#integers[value] ?? ABSENT;
    return (
      (isScalar(value) ? this.#scalars.get(value) : this.#composites.get(canonicalJson(value))) ?? ABSENT
    );
  }

  /** Returns the value with this number, or undefined for `ABSENT` and unassigned numbers. */
  at(valueNumber: number): Json | undefined {
    return this.#values[valueNumber];
  }
}

function isSmallInteger(value: Json): value is number {
  return typeof value === 'number' && value >= 0 && value < SMALL_INTEGER_LIMIT && Number.isInteger(value);
}

function isScalar(value: Json): boolean {
  return value === null || typeof value !== 'object';
}
