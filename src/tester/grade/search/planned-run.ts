import type { NearFinding } from '../../explore/search/near.ts';
import type { RoundChoice } from '../../nemesis/plan/expand.ts';

/** All causes of one saved scenario share its runs. */
export interface SavedFaults {
  readonly near: NearFinding;
  /** How many of its runs have been handed to a worker, and how many of those had another seed. */
  begunCount: number;
  reseededCount: number;
}

/** The runs that a row plans itself. `attempt` counts them from 0, and chooses their seeds. */
export type OwnRun =
  /** The restarts of the first seeded run, without its crash points. */
  | { readonly kind: 'short' }
  /** The row's rounds under its next seed. */
  | { readonly kind: 'seeded'; readonly attempt: number }
  /** Crashes around an action or a timer, with little load. */
  | { readonly kind: 'rare'; readonly attempt: number; readonly choice: RoundChoice };

/** The faults of an earlier finding, with today's baseline. Such a run can fail a cell, but not pass it. */
export interface Retest {
  readonly kind: 'saved';
  readonly saved: SavedFaults;
  /** The cut run and the whole run have the seed of the finding. Further runs have the whole run's faults. */
  readonly form: 'cut' | 'whole' | 'reseeded';
}

/** All kinds of run. */
export type PlannedRun =
  | OwnRun
  | Retest
  /** The first run without faults once more, which shows whether runs repeat. */
  | { readonly kind: 'second' }
  /** Faults at rare moments, which `aim-faults.ts` plans. */
  | { readonly kind: 'aimed' };
