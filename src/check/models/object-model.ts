/** The interface of a model: a type of object, such as a lock or a queue, and the checker of its histories. */
import type { Json } from '../../lib/json.ts';
import type { Budget } from '../linearizable/round-robin.ts';
import type { ClientOperation } from '../operation.ts';
import type { DependencyStep } from '../transactions/anomaly.ts';
import type { IsolationLevel } from '../transactions/isolation.ts';

/** The operations on one object, in order of their calls. */
export type ObjectHistory = readonly ClientOperation[];

/** What a user knows about the tested objects, besides their history. */
export interface ObjectOptions {
  /** The value before the first write. Each model has a default of its own. */
  readonly initial?: Json | undefined;
  /** The value that a read of a missing key returns, such as `""`; by default a result without a value. */
  readonly absent?: Json | undefined;
  /** Claimed isolation level of transactions; by default `strict-serializable`. */
  readonly isolation?: IsolationLevel | undefined;
}

export interface ModelOptions extends ObjectOptions {
  /** Limit for all objects together. */
  readonly budget?: Budget | undefined;
}

export type ModelVerdict =
  | {
      readonly kind: 'holds';
      /** One sentence: an assumption of the check, or that no read could have contradicted the model. */
      readonly note?: string;
    }
  | { readonly kind: 'undecided'; readonly reason: string }
  | Violation;

/** The verdict on a history that its model does not allow, with the proof. */
export interface Violation {
  readonly kind: 'broken';
  /** The usual name in one or two words: lost, duplicated, stale read … */
  readonly anomaly: string;
  /** One sentence. */
  readonly why: string;
  /** The operations that prove it, in order of their calls; as few as could be found. */
  readonly operations: readonly ClientOperation[];
  /** For transactions: the cycle of dependencies between them. */
  readonly cycle?: readonly DependencyStep[];
}

export type InitialValue = 'any value' | 'a number' | 'an object' | 'a number or an object';

/** A type of object, and how to check its histories. */
export interface ObjectModel {
  readonly name: string;
  /** The guarantee that a history satisfies if it passes, as a clause: "no element that was added is lost". */
  readonly claim: string;
  /** The verbs that the model knows. A history with any other verb is rejected. */
  readonly verbs: readonly string[];
  /** Type of the initial value that can be given. Without one, objects start as described with the model. */
  readonly initial?: InitialValue;
  /** Whether the option `absent` is supported. */
  readonly takesAbsent?: true;
  /** Whether the option `isolation` is supported. */
  readonly takesIsolation?: true;
  /**
   * Whether a history with only known verbs is probably about this type of object. The first model in the list
   * that returns true is guessed.
   */
  isLikely(operations: readonly ClientOperation[]): boolean;
  /** Throws `HistoryError` if a value does not have the type that its verb requires. */
  judge(objects: readonly ObjectHistory[], options: ModelOptions): ModelVerdict;
}
