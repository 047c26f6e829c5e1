/** What a strategy asks the judge, and the ways in which a run can differ from its references. */
import type { DataMatch } from './compare.ts';
import type { LostValue } from './lost-values.ts';
import type { DataRules } from './normalize.ts';
import type { Damage, Observation } from './observation.ts';

export type Question =
  /** Do two requests end as they do in turn? `listBatched` plays the orders in which both come before their jobs. */
  | { readonly kind: 'overlap'; readonly listBatched: () => readonly Observation[] }
  /** Do a job and a request end as they do in turn? Does a repeated request end like a single one? */
  | { readonly kind: 'job-overlap' | 'retry' }
  /** Is the data the same in another order, or with a job on several hosts? */
  | { readonly kind: 'order' | 'job-hosts' }
  /** Has a killed request happened wholly or not at all? Is a killed job done once? */
  | { readonly kind: 'kill' | 'job-kill' }
  /** Does an actor that comes after all others get its usual response? That shows what they have left in memory. */
  | { readonly kind: 'witness'; readonly actor: number }
  /** Does an edit survive a later write of older data? That write `isGuarded` if it sends a version or an ETag. */
  | { readonly kind: 'edit'; readonly versions: readonly string[]; readonly isGuarded: boolean }
  /** Do all requests end, and as many succeed as in turn? */
  | { readonly kind: 'burst'; readonly hasLimit: boolean }
  /** Do transactions stay open? Some drivers begin one without locks for each read, and reuse it. */
  | { readonly kind: 'leak'; readonly maxOpenTransactions: number };

/** A run whose outcome is right. */
export interface Reference {
  /** The actors that it runs, in their order. */
  readonly order: readonly number[];
  /** It only counts if these actors were refused or killed. */
  readonly omits: readonly number[];
  /** Costs a run, so it is only called when needed. */
  readonly observe: () => Observation;
}

/** A run, and all that it is judged by. */
export interface RaceCase {
  readonly run: Observation;
  readonly question: Question;
  readonly references: readonly Reference[];
  readonly rules: DataRules;
  /** The tables that any request of the flow or its jobs may read, and those that a request queries before it responds. */
  readonly readTables: readonly string[];
  readonly queriedTables: readonly string[];
  /** The logs to which every writing operation appends. */
  readonly requestLogs: readonly string[];
}

/** One way in which a run differs from its references. Only `rules.ts` says whether it matters. */
export type Deviation =
  | { readonly kind: 'damage'; readonly damage: readonly Damage[] }
  /** The data differs even without the tables that are `setAside`. */
  | { readonly kind: 'data'; readonly match: DataMatch; readonly setAside: readonly string[] }
  /** The number of rows differs in tables that look like logs. */
  | { readonly kind: 'log-rows'; readonly logs: readonly string[]; readonly hasRefusal: boolean }
  /** What a kill can leave although the data is right. */
  | { readonly kind: 'temporary-file' | 'stale-lock' | 'stray-call' | 'repeated-message' }
  /** No serial order treats these `actors` so. */
  | { readonly kind: 'server-error'; readonly actors: readonly number[]; readonly hasWinner: boolean }
  /** `isSilent` if its status is that of a success. */
  | { readonly kind: 'refusal'; readonly actor: number; readonly isSilent: boolean }
  | { readonly kind: 'double-success' | 'stale-response' | 'status' | 'body' | 'log-lines' }
  | ({ readonly kind: 'lost-value' } & LostValue)
  /** Both responses have a stored value that every serial order hands out once. */
  | { readonly kind: 'shared-value'; readonly value: string }
  | {
      readonly kind: 'overwritten';
      readonly table: string;
      readonly column: string;
      readonly isGuarded: boolean;
    }
  | {
      readonly kind: 'successes';
      readonly count: number;
      readonly rightCount: number;
      readonly stallMs?: number;
    }
  | { readonly kind: 'foreign-data'; readonly actor: number; readonly word: string };

/** Returns the references that leave out no actor. */
export function listWhole({ references }: RaceCase): readonly Reference[] {
  return references.filter(({ omits }) => omits.length === 0);
}

export function listSerial(given: RaceCase): readonly Observation[] {
  return listWhole(given).map(({ observe }) => observe());
}
