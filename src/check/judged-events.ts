/** The options and the result of `judgeEvents` in `judge-events.ts`. The library exposes their fields. */

import type { Operation } from './history/history.ts';
import type { ReadingOptions } from './history/readings.ts';
import type { ModelName } from './judge-model.ts';
import type { ObjectOptions, Violation } from './models/object-model.ts';
import type { ClientOperation } from './operation.ts';

/** Options for checking a history. Omitted options are inferred from the history itself. */
export interface CheckOptions extends ObjectOptions, ReadingOptions {
  /** The type of object under test. */
  readonly model?: ModelName | undefined;
  /** Each register starts with the value that its first read found, if no write explains that value. */
  readonly initialFromReads?: boolean | undefined;
  /** Order events by timestamp instead of by line. */
  readonly sortByTime?: boolean | undefined;
  /** Whether values are `[key, value]` pairs. */
  readonly independent?: boolean | undefined;
  /** Whether a failed compare-and-set proves that the key did not hold the expected value. */
  readonly strictCas?: boolean | undefined;
}

/** The set of option names, used to reject misspelled options from JavaScript callers. */
export const CHECK_OPTION_NAMES: Readonly<Record<keyof CheckOptions, true>> = {
  model: true,
  initial: true,
  absent: true,
  sortByTime: true,
  independent: true,
  strictCas: true,
  isolation: true,
  initialFromReads: true,
  nilIsUnknown: true,
  failIsUnknown: true,
  textIsNumber: true,
};

/** `holds` means passed; a `Violation` has the kind `broken`. */
export type HistoryCheckVerdict =
  | { readonly kind: 'holds' }
  | { readonly kind: 'undecided'; readonly why: string }
  | (Violation & {
      /** Registers and stores only: the longest legal order of the key's operations that the search found. */
      readonly longest?: readonly ClientOperation[];
      /** Registers and stores only: `operations` and `longest` again, as rows of the columnar `History`. */
      readonly rows?: { readonly operations: readonly Operation[]; readonly longest: readonly Operation[] };
    });

/** A verdict, and what the user should know about it. */
export interface Finding {
  readonly verdict: HistoryCheckVerdict;
  /** Assumptions made while interpreting the history, one sentence each. */
  readonly notes: readonly string[];
  /** For a broken history: the flags of a more lenient reading under which it passes. */
  readonly passesWith?: string;
}

/** The result of `judgeEvents`: the verdict, plus what was checked. */
export interface HistoryCheckResult extends Finding {
  readonly model: ModelName;
  /** Number of operations in the history. */
  readonly operations: number;
  /** Number of distinct keys. */
  readonly keys: number;
}
