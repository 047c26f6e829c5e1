/** Indexes the history of a grow-only set, with elements interned as integers. Shared by all set models. */
import { must } from '../../base/lib/assert.ts';
import type { Json } from '../../base/lib/json.ts';
import { ABSENT, ValueTable } from '../history/value-table.ts';
import type { ClientOperation } from '../operation.ts';
import { expectInput, expectList } from './expect-value.ts';
import type { ModelVerdict, ObjectHistory } from './object-model.ts';
import { findFirstToReturn, returnPosition } from './timeline.ts';
import { createBrokenVerdict } from './verdicts.ts';

export const NO_ELEMENT = -1;

/** A successful read, with its result as a bitset of element numbers. */
export interface SetRead {
  readonly operation: ClientOperation;
  readonly elements: ElementSet;
  /** The first value in the result that was never added. */
  readonly unexpected?: Json;
  /** The first value that the result contains twice. */
  readonly duplicate?: Json;
}

/** The adds and reads of one set. Elements are numbered from 0 in the order of their first add. */
export class SetHistory {
  /** For each element, its adds in call order. */
  readonly adds: readonly (readonly ClientOperation[])[];
  /** The successful reads in call order. */
  readonly reads: readonly ClientOperation[];
  readonly #values = new ValueTable();

  constructor(operations: ObjectHistory) {
    const adds: ClientOperation[][] = [];
    for (const operation of operations) {
      if (operation.f !== 'add') continue;
      // `ValueTable` numbers start at 1, and element numbers at 0.
      const element = this.#values.intern(expectInput(operation)) - 1;
      const elementAdds = adds[element];
      if (elementAdds === undefined) adds[element] = [operation];
      else elementAdds.push(operation);
    }
    this.adds = adds;
    this.reads = operations.filter(({ f, outcome }) => f === 'read' && outcome === 'ok');
  }

  /** Parses the result of a read. `null` is an empty set, as Go and Clojure write it. */
  parseRead(operation: ClientOperation): SetRead {
    const elements = new ElementSet(this.adds.length);
    let unexpected: Json | undefined;
    let duplicate: Json | undefined;
    for (const value of expectList(operation, operation.output ?? [])) {
      const valueNumber = this.#values.find(value);
      if (valueNumber === ABSENT) unexpected ??= value;
      else if (!elements.add(valueNumber - 1)) duplicate ??= value;
    }
    return {
      operation,
      elements,
      ...(unexpected === undefined ? {} : { unexpected }),
      ...(duplicate === undefined ? {} : { duplicate }),
    };
  }

  /** Returns the element's value as JSON, for messages. */
  formatElement(element: number): string {
    return JSON.stringify(must(this.#values.at(element + 1), 'element', element));
  }

  /** Returns the earliest-called add of the element. */
  firstAdd(element: number): ClientOperation {
    return must(this.adds[element]?.[0], 'add of an element');
  }

  /** Checks a read on its own: it may not list an element twice, or one whose add had not been called. */
  findViolation({ operation, elements, unexpected, duplicate }: SetRead): ModelVerdict | undefined {
    if (duplicate !== undefined)
      return createBrokenVerdict('duplicated', `a read has ${JSON.stringify(duplicate)} twice`, [operation]);
    const explain = (name: string): string => `a read has ${name}, which nobody had asked to be added`;
    if (unexpected !== undefined)
      return createBrokenVerdict('unexpected', explain(JSON.stringify(unexpected)), [operation]);
    const { lastAdded } = elements;
    if (lastAdded === NO_ELEMENT || this.firstAdd(lastAdded).call < returnPosition(operation))
      return undefined;
    const why = explain(this.formatElement(lastAdded));
    return createBrokenVerdict('unexpected', why, [operation, this.firstAdd(lastAdded)]);
  }
}

/**
 * Returns, for each element, the earliest-returning operation that proves it was in the set: a successful
 * add, or a read that contains it. The entry is undefined if there is no such operation.
 */
export function findFirstProofs(
  { adds }: SetHistory,
  reads: readonly SetRead[],
): readonly (ClientOperation | undefined)[] {
  const proofs = adds.map((elementAdds) =>
    findFirstToReturn(elementAdds.filter(({ outcome }) => outcome === 'ok')),
  );
  const readElements = new ElementSet(adds.length);
  const readsByReturn = [...reads].sort((a, b) => returnPosition(a.operation) - returnPosition(b.operation));
  for (const { operation, elements } of readsByReturn) {
    // Visit only the elements that no earlier read had.
    for (;;) {
      const element = elements.findExtra(readElements);
      if (element === NO_ELEMENT) break;
      readElements.add(element);
      const previousProof = proofs[element];
      if (previousProof === undefined || returnPosition(operation) < returnPosition(previousProof))
        proofs[element] = operation;
    }
  }
  return proofs;
}

/** A fixed-capacity bitset of element numbers. Element n is bit `n & 31` of word `n >>> 5`. */
class ElementSet {
  readonly #words: Int32Array;
  size = 0;

  constructor(capacity: number) {
    this.#words = new Int32Array((capacity + 31) >>> 5);
  }

  /** Adds the element. Returns false if it was already present. */
  add(element: number): boolean {
    if (this.has(element)) return false;
    const word = element >>> 5;
    this.#words[word] = (this.#words[word] ?? 0) | (1 << (element & 31));
    this.size++;
    return true;
  }

  has(element: number): boolean {
    return (((this.#words[element >>> 5] ?? 0) >>> (element & 31)) & 1) === 1;
  }

  /** The highest element number, which is that of the element added last, or `NO_ELEMENT`. */
  get lastAdded(): number {
    for (let word = this.#words.length - 1; word >= 0; word--) {
      const bits = this.#words[word] ?? 0;
      if (bits !== 0) return (word << 5) + 31 - Math.clz32(bits);
    }
    return NO_ELEMENT;
  }

  /** Returns some element of this set that is not in `other`, or `NO_ELEMENT`. */
  findExtra(other: ElementSet): number {
    for (let word = 0; word < this.#words.length; word++) {
      const bits = (this.#words[word] ?? 0) & ~(other.#words[word] ?? 0);
      if (bits !== 0) return (word << 5) + 31 - Math.clz32(bits);
    }
    return NO_ELEMENT;
  }
}
