import type { History } from '../history/history.ts';

/** Returned by `step` if the operation, with its recorded result, is illegal in the given state. */
export const IMPOSSIBLE = -1;

/**
 * How an object behaves when operations run one at a time: a state machine whose states are non-negative
 * integers. The linearizability search looks for an order of a history's operations that this machine
 * accepts.
 */
export interface Specification {
  /** The state before the first operation. */
  readonly initial: number;
  /**
   * Returns the state after applying operation `id` of the history, or `IMPOSSIBLE`. Must be pure. Never
   * called for failed operations, since they had no effect.
   */
  step(state: number, id: number): number;
  /**
   * True if a `write` or `put` fully overwrites the state. The search then tries a write with an unknown
   * outcome only right before an operation that depends on it.
   */
  readonly writesReplaceState: boolean;
  /**
   * True if the state is the number of the last value written, or `ABSENT`. The search can then assume that
   * every observed value needs an earlier write of it, except on keys with appends.
   */
  readonly stateIsValue: boolean;
  /**
   * A state in which no read can succeed until a `write`, `put`, `update` or `delete` replaces it. The search
   * prunes this state if a successful read has to come first.
   */
  readonly unreadableState?: number;
}

/** Creates the specification for the operations of one history. */
export type CreateSpecification = (history: History) => Specification;
