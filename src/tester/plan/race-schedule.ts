/** One run of `orrery race` as plain data: where it starts, who takes part, and what happens in which order. */

/** The state of the application from which a run starts. */
export interface RaceStart {
  /** The flow is played up to this request. Positions count from 0. */
  readonly before: number;
  /** How often that request is then sent. */
  readonly repeats?: number;
  /** The number of a host that gets a copy. */
  readonly copiedHost?: number;
}

export interface RaceActor {
  /** A position in the flow. */
  readonly request: number;
  /** The text fields in which it differs from the recorded request, with commas between them; and which copy it is, from 1. */
  readonly field?: string;
  readonly variant?: number;
  /** It stands for the job that follows the request, within `idleMs` if given. This is a hash of the job's writes. */
  readonly job?: string;
  readonly idleMs?: number;
  /** Whether it goes to another host of its service than the first actor, if there is one. */
  readonly elsewhere?: boolean;
}

/** Actors are named by their positions in the schedule, and statements by theirs in the run. */
export type RaceStep =
  | { readonly start: number }
  /** Keeps the reply to a statement from its sender, or with `unsent` the statement from its server. */
  | { readonly hold: number; readonly statement: number; readonly unsent?: boolean }
  | { readonly release: number }
  /** Lets an actor run until it has ended, for at most `ms`. */
  | { readonly wait: number; readonly ms: number }
  /** Keeps statements of these shapes from their servers until each actor has sent one, for at most `ms`. */
  | { readonly gather: readonly string[]; readonly ms: number }
  /** Kills the sender of a statement before it reads the reply, or with `unsent` before the statement leaves. */
  | { readonly kill: number; readonly statement: number; readonly unsent?: boolean }
  /** Ends the process of the host with this number for good. */
  | { readonly stop: number }
  /** Lets time pass, up to this many milliseconds after the first step. */
  | { readonly until: number }
  /** Restarts the process of the host with this number. */
  | { readonly restart: number }
  /** Observes the data, and sends the request again unless it has succeeded. */
  | { readonly retry: number }
  /** Waits for all responses, and until no statement has come for a moment, or for longer than pollers pause. */
  | { readonly settle: 'short' | 'long' };

/** What the schedules of one trial have in common. */
export interface RaceCast {
  /** Names the strategy, which knows the right outcomes. */
  readonly strategy: string;
  readonly from: RaceStart;
  readonly actors: readonly RaceActor[];
}

export interface RaceSchedule extends RaceCast {
  readonly steps: readonly RaceStep[];
  /** How many statements at the start could be held without harm. It only helps to name the cause. */
  readonly harmless?: number;
}

/** Returns the schedule in which these actors run one after the other. */
export function inTurn({ strategy, from, actors }: RaceCast, ...order: readonly number[]): RaceSchedule {
  const steps = order.flatMap((start): readonly RaceStep[] => [{ start }, { settle: 'short' }]);
  return { strategy, from, actors, steps };
}

export function withSteps(schedule: RaceSchedule, ...steps: readonly RaceStep[]): RaceSchedule {
  return { ...schedule, steps: [...schedule.steps, ...steps] };
}
