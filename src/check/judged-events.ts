import type { Operation } from './history/history.ts';
import type { ModelName } from './models/judge.ts';
import type { ObjectOptions, Violation } from './models/object-model.ts';
import type { ClientOperation } from './operation.ts';

/** How a history is read. Options that are left out are detected from its content. */
export interface CheckOptions extends ObjectOptions {
  /** The kind of object that was tested. */
  readonly model?: ModelName | undefined;

  /** Order events by their times instead of their lines. */
  readonly sortByTime?: boolean | undefined;
  /** Whether values are `[key, value]` pairs. */
  readonly independent?: boolean | undefined;
  /** Whether a failed compare-and-set proves that another value was there. */
  readonly strictCas?: boolean | undefined;
}

/** All options by name, to reject misspelt ones of callers without types. */
export const CHECK_OPTIONS: Readonly<Record<keyof CheckOptions, true>> = {
  model: true,
  initial: true,
  absent: true,
  sortByTime: true,
  independent: true,
  strictCas: true,
  isolation: true,
};

export type JudgedVerdict =
  | { readonly kind: 'holds' }
  | { readonly kind: 'undecided'; readonly why: string }
  | (Violation & {
      /** The longest legal order of the object's operations that was found, for registers and stores. */
      readonly longest?: readonly ClientOperation[];
      /** `operations` and `longest` as rows of the history, for registers and stores. */
      readonly rows?: { readonly operations: readonly Operation[]; readonly longest: readonly Operation[] };
    });

/** The result of checking a history of any system. */
export interface JudgedEvents {
  readonly model: ModelName;
  readonly operations: number;
  readonly keys: number;
  readonly verdict: JudgedVerdict;
  /** Assumptions, one sentence each. */
  readonly notes: readonly string[];
}
