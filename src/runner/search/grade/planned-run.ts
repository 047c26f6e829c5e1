import type { RoundChoice } from '../../../sim/nemesis/plan/expand.ts';
import type { NearFinding } from '../explore/near.ts';

/** All causes of one saved scenario share its runs. */
export interface SavedFaults {
  readonly near: NearFinding;
  begunCount: number;
}

/** The runs that a row plans itself. `attempt` counts them from 0, and chooses their seeds. */
export type OwnRun =
  /** The restarts of the first seeded run, without its crash points. */
  | { readonly kind: 'short' }
  /** The row's rounds under its next seed. */
  | { readonly kind: 'seeded'; readonly attempt: number }
  /** Crashes around an action or a timer, with little load. */
  | { readonly kind: 'rare'; readonly attempt: number; readonly choice: RoundChoice };

/** The faults of an earlier finding. Such a run can fail a cell, but not pass it. */
export interface Retest {
  readonly kind: 'saved';
  readonly saved: SavedFaults;
  readonly form: 'cut' | 'whole';
  readonly index: number;
}

/** All kinds of run. An aimed run has faults at rare moments, which `aim-faults.ts` plans. */
export type PlannedRun = OwnRun | Retest | { readonly kind: 'aimed' };
