import { must } from '../../../lib/assert.ts';
import type { ClientOperation } from '../../operation.ts';
import type { Specification } from '../../specification/specification.ts';
import { IMPOSSIBLE } from '../../specification/specification.ts';
import type { ObjectHistory } from '../object-model.ts';

/** An object as it behaves with a single client, with states of any type. */
export interface SequentialObject<State> {
  readonly initial: State;
  /** The state after the operation; `undefined` if the operation cannot have this result in the given state. */
  step(state: State, operation: ClientOperation): State | undefined;
  /** A text for the state: equal states have equal texts, and different states have different ones. */
  formatState(state: State): string;
}

/**
 * Maximum number of characters in the texts of all states together. They take one or two bytes each, and the states
 * themselves about as much.
 */
const MAX_CHARACTERS = 1 << 26;

/** Gives each state of an object a number, for the search. */
export class NumberedStates<State> implements Specification {
  readonly initial: number;
  readonly writesReplaceState = false;
  readonly stateIsValue = false;
  /** Set if there were too many states to store. A search that found nothing is then inconclusive. */
  isFull = false;
  readonly #object: SequentialObject<State>;
  readonly #operations: ObjectHistory;
  readonly #states: State[] = [];
  readonly #numbers = new Map<string, number>();
  readonly #steps = new Map<number, number>();
  #characters = 0;

  /** @param operations by their ids */
  constructor(object: SequentialObject<State>, operations: ObjectHistory) {
    this.#object = object;
    this.#operations = operations;
    this.initial = this.#findOrAddState(object.initial);
  }

  step(state: number, id: number): number {
    const pair = state * this.#operations.length + id;
    const knownNext = this.#steps.get(pair);
    if (knownNext !== undefined) return knownNext;
    const stateBefore = must(this.#states[state], 'state of an object');
    const stateAfter = this.#object.step(stateBefore, must(this.#operations[id], 'operation'));
    const next = stateAfter === undefined ? IMPOSSIBLE : this.#findOrAddState(stateAfter);
    this.#steps.set(pair, next);
    return next;
  }

  #findOrAddState(state: State): number {
    const name = this.#object.formatState(state);
    const knownNumber = this.#numbers.get(name);
    if (knownNumber !== undefined) return knownNumber;
    this.#characters += name.length;
    if (this.#characters > MAX_CHARACTERS) {
      this.isFull = true;
      return IMPOSSIBLE;
    }
    const number = this.#states.push(state) - 1;
    this.#numbers.set(name, number);
    return number;
  }
}
