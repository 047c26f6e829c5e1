/**
 * Transactions and locks are sequences of operations on single keys, so each is written as a generator: it
 * yields a `Step`, and `AtomicCoordinator` resumes it with the outcome. A task has no other access to the world.
 */
import type { KeyPage, RangeListing } from '../../../base/model/listing.ts';
import type { Operation, OperationResult } from '../../../base/model/operation.ts';
import type { Protections } from '../protections.ts';
import type { SeenCell } from './cell.ts';

export type Step =
  | { readonly kind: 'operate'; readonly operations: readonly Operation[] }
  | { readonly kind: 'list'; readonly listing: RangeListing; readonly timeoutTicks: number }
  | { readonly kind: 'sleep'; readonly ticks: number; readonly onAsleep: OnAsleep | undefined };

/** Gets a function that cuts the sleep short. */
type OnAsleep = (wake: () => void) => void;

export type Task<Result> = Generator<Step, Result, unknown>;

export interface AtomicSettings extends Pick<Protections, 'intentsOnReads' | 'finishPrimaryLast'> {
  /** How long an operation on one key may take. All other times of this folder are derived from it. */
  readonly operationTimeoutTicks: number;
}

/** What a running task knows of its coordinator. */
export interface TaskContext {
  readonly settings: AtomicSettings;
  /** For durations and deadlines. Setting the clock does not affect it. */
  readonly now: () => number;
  /** For the times in cells, which other nodes read. */
  readonly date: () => number;
  readonly deadline: number;
  /** Whether the deadline has passed, or the client has gone. */
  readonly isOver: () => boolean;
  /** Ends the task at its next step, as if its client had gone. */
  readonly abandon: () => void;
  /** Returns the probable text of a cell, at no cost. No result may rest on it unless a swap has confirmed it. */
  readonly guess: (name: string) => string | null | undefined;
  /** Returns an ID that no coordinator has used or will use. */
  readonly createId: () => string;
  readonly drawBelow: (bound: number) => number;
  /** Starts a task that nobody waits for, with a deadline of its own. */
  readonly spawn: (start: (context: TaskContext) => Task<unknown>) => void;
  /** Tells the `Caretaker` what a cell holds. */
  readonly notice: (seen: SeenCell) => void;
  /** Declares that the task holds this many characters of cells. Throws `OutOfRoom` if they do not fit. */
  readonly reserve: (characters: number) => void;
  /** Set while the request may have taken effect. Running out of time is then `unknown`, and not `failed`. */
  isInDoubt: boolean;
}

/** Ends a task whose time is over. */
export class OutOfTime extends Error {}

/** Runs operations concurrently, and returns their results in the same order. */
export function* operate(operations: readonly Operation[]): Task<readonly OperationResult[]> {
  return operations.length === 0
    ? []
    : ((yield { kind: 'operate', operations }) as readonly OperationResult[]);
}

export function* listKeys(listing: RangeListing, timeoutTicks: number): Task<KeyPage> {
  return (yield { kind: 'list', listing, timeoutTicks }) as KeyPage;
}

export function* sleep(ticks: number, onAsleep?: OnAsleep): Task<void> {
  yield { kind: 'sleep', ticks, onAsleep };
}

export function checkTime(context: TaskContext): void {
  if (context.isOver()) throw new OutOfTime();
}

const FIRST_BACKOFF_TICKS = 4;
const MAX_DOUBLINGS = 8;
/** The longest pause is this fraction of the operation timeout. */
const MAX_BACKOFF_DIVISOR = 10;

/** Pauses for a random time that grows with `round`, from 0. Throws `OutOfTime` if the time is over then. */
export function backOff(context: TaskContext, round: number): Task<void> {
  return pauseUpTo(context, FIRST_BACKOFF_TICKS << Math.min(round, MAX_DOUBLINGS));
}

/** Like `backOff`, but grows with the time since `since`, so that slow replicas are also asked less often. */
export function backOffSince(context: TaskContext, since: number): Task<void> {
  return pauseUpTo(context, FIRST_BACKOFF_TICKS + 2 * (context.now() - since));
}

function* pauseUpTo(context: TaskContext, ticks: number): Task<void> {
  const longest = Math.ceil(context.settings.operationTimeoutTicks / MAX_BACKOFF_DIVISOR);
  yield* sleep(1 + context.drawBelow(Math.min(longest, ticks)));
  checkTime(context);
}
