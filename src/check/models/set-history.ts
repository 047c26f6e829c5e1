/** The history of a grow-only set with its elements as numbers, for all models of sets. */
import { must } from '../../lib/assert.ts';
import type { Json } from '../../lib/json.ts';
import { ABSENT, ValueTable } from '../history/value-table.ts';
import type { ClientOperation } from '../operation.ts';
import { expectInput, expectList } from './expect-value.ts';
import type { ModelVerdict, ObjectHistory } from './object-model.ts';
import { returnPosition } from './timeline.ts';
import { createBrokenVerdict } from './verdicts.ts';

/** A successful read of a set, with its elements as numbers. */
export interface SetRead {
  readonly operation: ClientOperation;
  readonly elements: ElementSet;
  /** The first value that was never added, and the first that the read contains twice. */
  readonly unexpected?: Json;
  readonly duplicate?: Json;
}

/** The adds and reads of a set. Elements are numbered in the order of their first adds. */
export class SetHistory {
  /** For each element, all its adds in order of their calls. */
  readonly adds: readonly (readonly ClientOperation[])[];
  /** In order of their calls. */
  readonly reads: readonly ClientOperation[];
  readonly #values = new ValueTable();

  constructor(operations: ObjectHistory) {
    const adds: ClientOperation[][] = [];
    for (const operation of operations) {
      if (operation.f !== 'add') continue;
      // Numbers of values begin at 1, those of elements at 0.
      const element = this.#values.intern(expectInput(operation)) - 1;
      const elementAdds = adds[element];
      if (elementAdds === undefined) adds[element] = [operation];
      else elementAdds.push(operation);
    }
    this.adds = adds;
    this.reads = operations.filter(
      ({ f, outcome, output }) => f === 'read' && outcome === 'ok' && output !== undefined && output !== null,
    );
  }

  /** Converts the result of a read to element numbers. */
  read(operation: ClientOperation): SetRead {
    const elements = new ElementSet(this.adds.length);
    let unexpected: Json | undefined;
    let duplicate: Json | undefined;
    for (const value of expectList(operation, operation.output)) {
      const number = this.#values.find(value);
      if (number === ABSENT) unexpected ??= value;
      else if (!elements.add(number - 1)) duplicate ??= value;
    }
    return {
      operation,
      elements,
      ...(unexpected === undefined ? {} : { unexpected }),
      ...(duplicate === undefined ? {} : { duplicate }),
    };
  }

  /** The element as it is written in the history. */
  formatElement(element: number): string {
    return JSON.stringify(must(this.#values.at(element + 1), 'element', element));
  }

  /** The add of the element that was called first. */
  firstAdd(element: number): ClientOperation {
    return must(this.adds[element]?.[0], 'add of an element');
  }

  /**
   * Finds a read that is wrong by itself: it lists an element twice, or one whose add had not been called yet.
   */
  findViolation({ operation, elements, unexpected, duplicate }: SetRead): ModelVerdict | undefined {
    if (duplicate !== undefined)
      return createBrokenVerdict('duplicated', `a read has ${JSON.stringify(duplicate)} twice`, [operation]);
    const why = (name: string): string => `a read has ${name}, which nobody had asked to be added`;
    if (unexpected !== undefined)
      return createBrokenVerdict('unexpected', why(JSON.stringify(unexpected)), [operation]);
    const latestElement = elements.largest;
    if (latestElement < 0 || this.firstAdd(latestElement).call < returnPosition(operation)) return undefined;
    return createBrokenVerdict('unexpected', why(this.formatElement(latestElement)), [
      operation,
      this.firstAdd(latestElement),
    ]);
  }
}

/**
 * For each element, the operation with the earliest end that proves that the set contained it: an add, or a read that
 * returned it.
 */
export function findFirstProofs(
  { adds }: SetHistory,
  reads: readonly SetRead[],
): readonly (ClientOperation | undefined)[] {
  const proofs: (ClientOperation | undefined)[] = adds.map(findFirstEnded);
  const readElements = new ElementSet(adds.length);
  for (const { operation, elements } of [...reads].sort(
    (a, b) => returnPosition(a.operation) - returnPosition(b.operation),
  )) {
    for (
      let element = elements.findExtra(readElements);
      element >= 0;
      element = elements.findExtra(readElements)
    ) {
      readElements.add(element);
      const previousProof = proofs[element];
      if (previousProof === undefined || returnPosition(operation) < returnPosition(previousProof))
        proofs[element] = operation;
    }
  }
  return proofs;
}

function findFirstEnded(operations: readonly ClientOperation[]): ClientOperation | undefined {
  const ended = operations.filter(({ outcome }) => outcome === 'ok');
  return ended.sort((a, b) => returnPosition(a) - returnPosition(b))[0];
}

/** A bitset of the elements of a history, which are numbers from 0. */
class ElementSet {
  readonly #words: Int32Array;
  size = 0;

  /** @param elements number of elements in the history */
  constructor(elements: number) {
    this.#words = new Int32Array((elements + 31) >>> 5);
  }

  /** Returns false if the element was already there. */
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

  /** The element with the highest number; -1 if the set is empty. */
  get largest(): number {
    for (let word = this.#words.length - 1; word >= 0; word--) {
      const bits = this.#words[word] ?? 0;
      if (bits !== 0) return (word << 5) + 31 - Math.clz32(bits);
    }
    return -1;
  }

  /** An element that the other set lacks; -1 if it has all. */
  findExtra(other: ElementSet): number {
    for (let word = 0; word < this.#words.length; word++) {
      const bits = (this.#words[word] ?? 0) & ~(other.#words[word] ?? 0);
      if (bits !== 0) return (word << 5) + 31 - Math.clz32(bits);
    }
    return -1;
  }
}
