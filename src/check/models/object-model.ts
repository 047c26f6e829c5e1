/** The interface of all models. A model is an object type, such as a lock or a queue, plus its checker. */

import type { Json } from '../../base/lib/json.ts';
import type { IsolationLevel } from '../../base/model/guarantees.ts';
import type { Budget } from '../linearizable/round-robin.ts';
import type { ClientOperation } from '../operation.ts';
import type { Undecided } from '../verdict.ts';

/** The operations on one object (one key), in call order. Each operation's `f` is its verb. */
export type ObjectHistory = readonly ClientOperation[];

/** User-supplied facts about the objects under test. */
export interface ObjectOptions {
  /** The value before the first write. The default depends on the model. */
  readonly initial?: Json | undefined;
  /** The value that a read of a missing key returns, such as `""`. By default such a read has no value. */
  readonly absent?: Json | undefined;
  /** The isolation level to check transactions against. Defaults to `strict-serializable`. */
  readonly isolation?: IsolationLevel | undefined;
}

export interface ModelOptions extends ObjectOptions {
  /** Search budget, shared by all objects. */
  readonly budget?: Budget | undefined;
  /**
   * Replaces `initial` in models of registers, whose keys may then start with different values.
   * @param register the name within the object, for models that have several
   */
  readonly getInitial?: ((key: string | undefined, register?: string) => Json) | undefined;
  /** Says for a message who answered an operation, and when. By default its process and its line. */
  readonly locate?:
    | ((operation: ClientOperation) => { readonly who: string; readonly when: string })
    | undefined;
}

export type ModelVerdict =
  | {
      readonly kind: 'holds';
      /** A one-sentence caveat, such as an assumption made. */
      readonly note?: string;
    }
  | Undecided
  | Violation;

/** The verdict for a history that violates its model, with the evidence. */
export interface Violation {
  readonly kind: 'broken';
  /** The conventional name of the anomaly, such as `lost`, `duplicated` or `stale read`. */
  readonly anomaly: string;
  /** A one-sentence explanation. */
  readonly why: string;
  /** A small set of operations that prove the violation, in call order. */
  readonly operations: readonly ClientOperation[];
  /** For transactions: the dependency cycle. */
  readonly cycle?: readonly DependencyStep[];
}

/** One edge of a dependency cycle. `from` and `to` are indexes into `Violation.operations`. */
export interface DependencyStep {
  readonly from: number;
  readonly to: number;
  readonly why: string;
}

/** An object type and the checker for its histories. All models are listed in `judge-model.ts`. */
export interface ObjectModel {
  readonly name: string;
  /** The guarantee that the model checks, as a clause such as "no element that was added is lost". */
  readonly claim: string;
  /** The operation names that the model accepts. A history with any other name is rejected. */
  readonly verbs: readonly string[];
  /** The type of the `initial` option, worded for error messages. Omitted if the model has no such option. */
  readonly initialType?: 'any value' | 'a number' | 'a number or an object';
  readonly supportsAbsentOption?: true;
  readonly supportsIsolationOption?: true;
  /**
   * Whether to pick this model if the user names none and `verbs` covers the history:
   * - `'by-verbs'`: always
   * - a predicate: if it accepts the operations
   * - omitted: never, the model must be named
   */
  readonly autoDetect?: 'by-verbs' | ((operations: readonly ClientOperation[]) => boolean);
  /** Checks one history per object. Throws a `HistoryError` if a value has the wrong type. */
  judge(histories: readonly ObjectHistory[], options: ModelOptions): ModelVerdict;
}
