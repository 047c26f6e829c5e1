import type { Json } from '../../lib/json.ts';
import { canonicalText } from '../../lib/json.ts';
import { growInts } from '../collections.ts';

/**
 * Stands for no value: the result of a `get` of a missing key, and the argument of operations without one.
 */
export const ABSENT = 0;

/** Integers below this are looked up by index, in a table of at most 16 MiB that grows as needed. */
const MAX_INDEXED = 1 << 22;

/** Gives each distinct JSON value a small number, so that checkers compare and index numbers. */
export class ValueTable {
  #integers = new Int32Array(16);
  readonly #scalars = new Map<Json, number>();
  readonly #composites = new Map<string, number>();
  readonly #values: (Json | undefined)[] = [undefined];

  /** One more than the largest number. */
  get size(): number {
    return this.#values.length;
  }

  /** The number of a value; a new one if the value is unknown. */
  intern(value: Json): number {
    const knownId = this.find(value);
    if (knownId !== ABSENT) return knownId;
    const id = this.#values.push(value) - 1;
    if (isIndexed(value)) {
      while (value >= this.#integers.length) this.#integers = growInts(this.#integers);
      this.#integers[value] = id;
    } else if (isScalar(value)) {
      this.#scalars.set(value, id);
    } else {
      this.#composites.set(canonicalText(value), id);
    }
    return id;
  }

  /** A new number for this value, even if there is an equal one. */
  addUnindexed(value: Json): number {
    return this.#values.push(value) - 1;
  }

  /** The number of a value; `ABSENT` if no operation has it. */
  find(value: Json): number {
    if (isIndexed(value)) return this.#integers[value] ?? ABSENT;
    return (
      (isScalar(value) ? this.#scalars.get(value) : this.#composites.get(canonicalText(value))) ?? ABSENT
    );
  }

  /** The value of a number; `undefined` for `ABSENT` and unknown numbers. */
  at(id: number): Json | undefined {
    return this.#values[id];
  }
}

function isIndexed(value: Json): value is number {
  return typeof value === 'number' && value >= 0 && value < MAX_INDEXED && Number.isInteger(value);
}

function isScalar(value: Json): boolean {
  return value === null || typeof value !== 'object';
}
