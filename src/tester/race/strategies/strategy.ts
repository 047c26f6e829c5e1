/** What a strategy is. `all-strategies.ts` lists them. */

import type { RaceCast, RaceSchedule } from '../../plan/race-schedule.ts';
import type { RaceSettings } from '../../plan/services.ts';
import type { Observation } from '../check/observation.ts';
import type { Question, Reference } from '../check/question.ts';
import type { RaceFinding } from '../finding.ts';
import type { KnownRequest } from '../operations.ts';
import type { Survey } from '../play/survey.ts';

/** How much a search tries. */
export type RaceDepth = 'quick' | 'default' | 'thorough';

/** The order of a search. A quick one ends with the cuts. */
export const PRIORITY = {
  /** The best hold of each request beside itself, and then its other good ones. */
  likeliest: 0,
  likely: 1,
  /** The good holds of pairs that share a row. */
  row: 2,
  cut: 3,
  /** The good holds of pairs that share a table, and then all other holds. */
  table: 4,
  rest: 5,
  /** Of an operation that is known to race. */
  variant: 6,
} as const;

export interface Strategy {
  readonly name: string;
  readonly kind: RaceFinding['kind'];
  /** Returns the trials that are worth making for a flow. */
  plan(requests: readonly KnownRequest[], settings: RaceSettings): readonly PlannedTrial[];
  /** Yields the schedules of one trial, and is told how each has ended. Any worker can resume it by telling it again. */
  search(cast: RaceCast, context: TrialContext): Attempts;
  /** Returns the schedules whose outcomes are right for this one. */
  expect(schedule: RaceSchedule, context: TrialContext): Expectation;
  /** Returns a longer schedule that must fail too before anything is reported. */
  confirm(schedule: RaceSchedule, run: Observation, fails: (smaller: RaceSchedule) => boolean): RaceSchedule;
  /** Whether a correct application passes a confirming schedule that is from a file, or from the shrinker. */
  isFair(schedule: RaceSchedule): boolean;
  /** @param names of the actors' requests */
  formatTitle(
    cast: RaceCast & Partial<RaceSchedule>,
    names: readonly string[],
    run?: Observation,
    first?: Partial<KnownRequest>,
  ): string;
}

export interface PlannedTrial extends Omit<RaceCast, 'strategy'> {
  readonly priority: number;
  /** Why it is only counted, and not made. */
  readonly droppedFor?: RaceDropReason | undefined;
}

export type RaceDropReason = 'quick' | 'unrelated' | 'alike' | 'fields' | 'secret' | 'invalid' | 'repeats';

export type Attempts = Generator<Attempt, Conclusion, Outcome>;

export interface Attempt extends Pick<Conclusion, 'followUps'> {
  readonly schedule: RaceSchedule;
  /** If it is less urgent than those before it. */
  readonly priority?: number;
  /** About how many more will follow. */
  readonly laterCount?: number;
}

export interface TrialContext {
  readonly survey: Survey;
  readonly depth: RaceDepth;
  /** Plays a schedule without judging it. Recent runs are remembered. */
  observe(schedule: RaceSchedule): Observation;
  isSameData(a: Observation, b: Observation): boolean;
}

export interface Outcome extends Pick<Observation, 'waits'> {
  readonly verdict: 'right' | 'mild' | 'wrong';
}

export interface Expectation {
  readonly question: Question;
  /** More tables and columns that are not compared. */
  readonly ignored?: readonly string[];
  /** The actors before this one only prepare the race. */
  readonly firstActor?: number;
  /** Set if the first actor stands for a job. */
  readonly subject?: {
    /** For its key. */
    readonly name: string;
    /** Gives the job's statements to that actor. */
    focus(run: Observation): Observation;
    describe(focused: Observation): string;
  };
  /** Names the judged run in the table of outcomes. */
  readonly label: string;
  /** Those with a `label` are shown beside it. */
  readonly references: readonly {
    readonly schedule: RaceSchedule;
    readonly omits?: Reference['omits'];
    readonly label?: string;
  }[];
}

export interface Conclusion {
  /** False if the trial has turned out to show nothing. */
  readonly isTried: boolean;
  /** The trials that this one has shown to be worthwhile, and why it or such a one is not made. */
  readonly followUps?: readonly RaceCast[] | undefined;
  readonly droppedFor?: RaceDropReason | undefined;
  /** How many of its planned schedules could show nothing new. */
  readonly needlessCount?: number;
  /** How many a quick search leaves out. */
  readonly omittedCount?: number;
  /** What was left out. */
  readonly notes?: readonly string[];
}

/** Returns a schedule that waits at its end as long as `model` does. */
export function endLike(model: RaceSchedule, schedule: RaceSchedule): RaceSchedule {
  const last = model.steps.at(-1);
  return last !== undefined && 'settle' in last && last.settle === 'long' ? waitLong(schedule) : schedule;
}

/** A poller or a slow worker may not have had its turn yet. */
export function waitLong(schedule: RaceSchedule): RaceSchedule {
  return { ...schedule, steps: [...schedule.steps, { settle: 'long' }] };
}
