/** How anybody who meets an intent gets rid of it, whether or not its coordinator is still alive. */
import { applyDecision, type Intent, type SeenCell } from './cell.ts';
import { guessCells, readCell, readCells, swapCell, swapCells } from './cell-access.ts';
import { backOffSince, sleep, type Task, type TaskContext } from './task.ts';

/** A transaction may be pending for one operation timeout, and for another with each this many cells. */
const CELLS_PER_TIMEOUT = 32;
/** For this fraction of an operation timeout an intent is left to its coordinator, since help would only disturb it. */
const GRACE_DIVISOR = 4;
/** A replica can miss a write, so a wait relies on a guess only for this fraction of its time. */
const GUESS_DIVISOR = 16;
/** More than `GRACE_DIVISOR`, so that a receipt is usually finished before others help. */
const BATCHES_PER_TIMEOUT = 16;

/**
 * Returns a state of the cell, `first` or a later one, that has no intent and no expired content. Expired
 * content is removed from the store, so that a coordinator with a slower clock cannot find it afterward.
 * @param isEnough accepts a state although it has an intent
 */
export function* settle(
  context: TaskContext,
  first: SeenCell,
  isEnough?: (seen: SeenCell) => boolean,
): Task<SeenCell> {
  let seen = first;
  let waiting = { id: '', since: 0 };
  for (;;) {
    const { intent } = seen.cell;
    if (!hasExpired(context, seen) && (intent === undefined || isEnough?.(seen) === true)) return seen;
    let next: SeenCell | string | undefined;
    if (intent === undefined) next = yield* swapCell(context, seen, { ...seen.cell, content: undefined });
    else {
      if (waiting.id !== intent.id) waiting = { id: intent.id, since: context.now() };
      next = yield* resolveIntent(context, seen, intent, waiting.since);
    }
    seen = typeof next === 'object' ? next : yield* readCell(context, seen.name);
  }
}

function hasExpired(context: TaskContext, { cell: { content } }: SeenCell): boolean {
  return content?.expires !== undefined && content.expires <= context.date();
}

/** Whether `settle` would return this state at once. */
export function isSettled(context: TaskContext, seen: SeenCell): boolean {
  return seen.cell.intent === undefined && !hasExpired(context, seen);
}

export function* readSettled(context: TaskContext, name: string): Task<SeenCell> {
  return yield* settle(context, yield* readCell(context, name));
}

/** Saves the reads that would only find an intent, and wait for it. Waits for one state of each cell at most. */
export function* waitForGuessedWrites(context: TaskContext, names: readonly string[]): Task<void> {
  const since = context.now();
  for (const seen of guessCells(context, names) ?? [])
    while (seen.cell.intent?.write !== undefined && seemsUnchanged(context, seen, since))
      yield* backOffSince(context, since);
}

function seemsUnchanged(context: TaskContext, { name, text }: SeenCell, waitingSince: number): boolean {
  const ticks = Math.min(context.settings.operationTimeoutTicks, context.deadline - waitingSince);
  return context.now() - waitingSince < ticks / GUESS_DIVISOR && context.guess(name) === text;
}

function getAge(context: TaskContext, date: number | undefined): number {
  return date === undefined ? 0 : context.date() - date;
}

/** Takes one step toward the end of an intent. Returns the state to go on with, unless the cell must be read. */
function* resolveIntent(
  context: TaskContext,
  seen: SeenCell,
  { id, primary: primaryName, at }: Intent,
  waitingSince: number,
): Task<SeenCell | string | undefined> {
  const { operationTimeoutTicks } = context.settings;
  // A time far in the future comes from a wrong clock, and must not make a reader wait at each cell anew.
  const age = Math.max(context.now() - waitingSince, Math.abs(getAge(context, at)));
  if (age < operationTimeoutTicks / GRACE_DIVISOR) {
    yield* backOffSince(context, waitingSince);
    return seemsUnchanged(context, seen, waitingSince) ? seen : undefined;
  }
  const isPrimary = primaryName === seen.name;
  const primary = isPrimary ? seen : yield* readCell(context, primaryName);
  const decider = primary.cell.intent;
  // The primary's intent is the first to come and, after a commit, the last to go. So either the transaction
  // was aborted, or it is finished and this swap is refused.
  if (decider?.id !== id) return yield* swapCell(context, seen, applyDecision(seen.cell, 'abort'));
  if (decider.committed === true) {
    if (!isPrimary) return yield* swapCell(context, seen, applyDecision(seen.cell, 'commit'));
    return yield* finishCommit(context, primary, yield* readCells(context, decider.others ?? []));
  }
  // Clocks only choose the moment of an abort. Abort and commit replace the same state, so only one happens.
  const timeout = operationTimeoutTicks * (1 + (decider.others?.length ?? 0) / CELLS_PER_TIMEOUT);
  const isOverdue = Math.max(context.now() - waitingSince, getAge(context, decider.at)) > timeout;
  if (!isOverdue) yield* backOffSince(context, waitingSince);
  else yield* swapCell(context, primary, applyDecision(primary.cell, 'abort'));
  return undefined;
}

/**
 * Turns the intents of a committed transaction into contents, the primary's last.
 * @param others all its other cells, in a state from after their intents were placed
 * @returns the new state of the primary, if that is known
 */
export function* finishCommit(
  context: TaskContext,
  primary: SeenCell,
  others: readonly SeenCell[],
): Task<SeenCell | string> {
  yield* finishOthers(context, primary, others);
  return yield* finishPrimary(context, primary);
}

function finishPrimary(context: TaskContext, primary: SeenCell): Task<SeenCell | string> {
  return swapCell(context, primary, applyDecision(primary.cell, 'commit'));
}

/**
 * Like `finishCommit`, if the primary is a cell of receipts, for which hardly anybody waits. Those of many
 * transactions are finished at the same moment, in the background, and so share their messages and disk writes.
 */
export function* finishCommitLazily(
  context: TaskContext,
  primary: SeenCell,
  others: readonly SeenCell[],
): Task<void> {
  yield* finishOthers(context, primary, others);
  context.spawn(function* (background) {
    const interval = Math.ceil(background.settings.operationTimeoutTicks / BATCHES_PER_TIMEOUT);
    yield* sleep(interval - (background.now() % interval));
    yield* finishPrimary(background, primary);
  });
}

function* finishOthers(context: TaskContext, primary: SeenCell, others: readonly SeenCell[]): Task<void> {
  if (!context.settings.finishPrimaryLast) yield* finishPrimary(context, primary);
  const isUnfinished = ({ cell }: SeenCell) => cell.intent?.id === primary.cell.intent?.id;
  let unfinished = others.filter(isUnfinished);
  while (unfinished.length > 0) {
    const changes = unfinished.map((seen) => [seen, applyDecision(seen.cell, 'commit')] as const);
    const swaps = yield* swapCells(context, changes);
    const doubtful = unfinished
      .filter((_, index) => typeof swaps[index] !== 'object')
      .map(({ name }) => name);
    unfinished = doubtful.length === 0 ? [] : (yield* readCells(context, doubtful)).filter(isUnfinished);
  }
}
