import { must } from '../../../base/lib/assert.ts';
import type { ClientOperation } from '../../operation.ts';
import { IMPOSSIBLE, type Specification } from '../../specification/specification.ts';
import type { ObjectHistory } from '../object-model.ts';

/** How an object behaves when operations run one at a time. A `Specification` with states of any type. */
export interface SequentialObject<State> {
  readonly initial: State;
  /** Returns the next state, or undefined if the operation's result is impossible in this state. */
  step(state: State, operation: ClientOperation): State | undefined;
  /** Serializes a state. Two states must give the same string exactly if they are equal. */
  formatState(state: State): string;
}

/** Memory limit, as the total length of all serialized states. */
const MAX_CHARACTERS = 1 << 26;
const MAX_CACHED_TRANSITIONS = 1 << 20;

/**
 * Adapts a `SequentialObject` to the `Specification` that the linearizability search takes, by interning
 * states as integers and caching transitions.
 */
export class NumberedStates<State> implements Specification {
  readonly initial: number;
  readonly writesReplaceState = false;
  readonly stateIsValue = false;
  /** Set once the memory limit is hit. New states are then rejected, so a failed search is inconclusive. */
  isFull = false;
  readonly #object: SequentialObject<State>;
  readonly #operations: ObjectHistory;
  readonly #states: State[] = [];
  readonly #numberBySerializedState = new Map<string, number>();
  /** Cache for `step`, keyed by the packed pair of state and operation ID. */
  readonly #transitions = new Map<number, number>();
  #characterCount = 0;

  /** @param operations indexed by operation ID */
  constructor(object: SequentialObject<State>, operations: ObjectHistory) {
    this.#object = object;
    this.#operations = operations;
    this.initial = this.#findOrAddState(object.initial);
  }

  step(state: number, id: number): number {
    const cacheKey = state * this.#operations.length + id;
    const cachedState = this.#transitions.get(cacheKey);
    if (cachedState !== undefined) return cachedState;
    const stateBefore = must(this.#states[state], 'state of an object');
    const stateAfter = this.#object.step(stateBefore, must(this.#operations[id], 'operation'));
    const nextState = stateAfter === undefined ? IMPOSSIBLE : this.#findOrAddState(stateAfter);
    if (this.#transitions.size === MAX_CACHED_TRANSITIONS) this.#transitions.clear();
    this.#transitions.set(cacheKey, nextState);
    return nextState;
  }

  #findOrAddState(state: State): number {
    const serialized = this.#object.formatState(state);
    const knownNumber = this.#numberBySerializedState.get(serialized);
    if (knownNumber !== undefined) return knownNumber;
    this.#characterCount += serialized.length;
    if (this.#characterCount > MAX_CHARACTERS) {
      this.isFull = true;
      return IMPOSSIBLE;
    }
    const stateNumber = this.#states.push(state) - 1;
    this.#numberBySerializedState.set(serialized, stateNumber);
    return stateNumber;
  }
}
