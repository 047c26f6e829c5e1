/** What a strategy is. `all-strategies.ts` lists them. */
import type { Reference, Standard, Violation } from '../../../check/races/judge.ts';
import type { Observation } from '../../../check/races/observation.ts';
import type { RaceCast, RaceSchedule } from '../../../sim/scenario/race-schedule.ts';
import type { RaceFinding } from '../finding.ts';
import type { KnownRequest } from '../operations.ts';
import type { Survey } from '../play/survey.ts';

export interface Strategy {
  readonly name: string;
  readonly kind: RaceFinding['kind'];
  /** Returns the trials that are worth making for a flow. */
  plan(requests: readonly KnownRequest[]): readonly PlannedTrial[];
  /** Yields the schedules of one trial, and is told how each has ended. */
  search(cast: RaceCast, context: TrialContext): Generator<RaceSchedule, Conclusion, Outcome>;
  /** Returns the schedules whose outcomes are right for this one. */
  expect(schedule: RaceSchedule, context: TrialContext): Expectation;
  /** Returns a longer schedule that must fail too before anything is reported. */
  confirm(schedule: RaceSchedule, run: Observation): RaceSchedule;
  /** @param names of the actors' requests */
  formatTitle(cast: RaceCast, names: readonly string[], run?: Observation): string;
}

export interface PlannedTrial extends Omit<RaceCast, 'strategy'> {
  /** Lower ranks come first. */
  readonly rank: number;
  /** Why it is only counted, and not made. */
  readonly droppedFor?: RaceDropReason | undefined;
}

export type RaceDropReason = 'alike' | 'fields' | 'secret' | 'invalid' | 'repeats';

export interface TrialContext {
  readonly survey: Survey;
  /** Plays a schedule without judging it. Recent runs are remembered. */
  observe(schedule: RaceSchedule): Observation;
  isSameData(a: Observation, b: Observation): boolean;
}

export interface Outcome {
  readonly run: Observation;
  readonly violations: readonly Violation[];
}

export interface Expectation extends Pick<Standard, 'maxOpenTransactions' | 'witness'> {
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
  readonly followUps?: readonly RaceCast[];
  readonly droppedFor?: RaceDropReason | undefined;
  /** How many of its planned schedules could show nothing new. */
  readonly needlessCount?: number;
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
