/** A cell is the stored value of one key of transactions, or of one lock. It only changes by compare-and-set. */
import { must } from '../../../base/lib/assert.ts';
import { key as toKey } from '../../../base/model/ids.ts';
import type { Operation, OperationResult } from '../../../base/model/operation.ts';
import { ticks } from '../../../base/model/time.ts';
import type { HeldLock, RevisedValue } from '../../../base/model/transaction.ts';
import { backOff, checkTime, operate, type Task, type TaskContext } from './task.ts';

/** The names of cells start with one of these. The server puts `RESERVED_PREFIX` in front. */
export const KEY_CELLS = 'txn/';
export const LOCK_CELLS = 'lock/';

/** Stored as JSON, so the names of all fields here are a stored format. */
export interface Cell {
  readonly content?: RevisedValue | undefined;
  readonly intent?: Intent | undefined;
  /** The latest transactions with an idempotency key whose primary this cell was, oldest first. */
  readonly receipts?: readonly Receipt[] | undefined;
  /** Until this time, a receipt may be missing because there was no room for it. */
  readonly incompleteUntil?: number | undefined;
  readonly lease?: Lease | undefined;
  /** The highest token of a lock. It stays when the lock is released. */
  readonly lastToken?: number | undefined;
}

/** A transaction's hold on a cell. Nothing else changes the cell until the intent is gone. */
export interface Intent {
  /** Unique to one attempt, which places at most one intent on each cell. So no state with an intent recurs. */
  readonly id: string;
  /** The name of the cell whose intent holds the decision. */
  readonly primary: string;
  /** The content after a commit: null for none, undefined if it stays. */
  readonly write?: RevisedValue | null | undefined;
  /** In the primary: the other cells, the time of the coordinator's clock, and the decision. */
  readonly others?: readonly string[] | undefined;
  readonly at?: number | undefined;
  readonly committed?: true | undefined;
}

/** How a transaction with an idempotency key ended: with a revision, or with the index of a failed check. */
export interface Receipt {
  readonly token: string;
  readonly fingerprint: string;
  readonly outcome: string | number;
  readonly until: number;
}

export interface Lease extends Omit<HeldLock, 'name'> {
  /** The ID of the acquisition. */
  readonly id: string;
  /** Counts renewals, so that each one changes the cell. */
  readonly renewals: number;
}

/** A cell as it was read. `text` is what a compare-and-set expects. */
export interface SeenCell {
  readonly name: string;
  readonly text: string | null;
  readonly cell: Cell;
}

export function parseCell(name: string, text: string | null): SeenCell {
  return { name, text, cell: text === null ? {} : (JSON.parse(text) as Cell) };
}

/** Returns the cell without its intent, as the decision of that transaction leaves it. */
export function applyDecision({ intent, ...cell }: Cell, decision: 'commit' | 'abort'): Cell {
  if (decision === 'abort' || intent?.write === undefined) return cell;
  return { ...cell, content: intent.write ?? undefined };
}

/** Returns the time until which the store must keep a cell; infinite unless all that it holds expires. */
export function getLifeEnd({ content, intent, receipts, lastToken }: Cell): number {
  // An intent may be the only record of a decision, and tokens must go on rising.
  if (intent !== undefined || lastToken !== undefined) return Number.POSITIVE_INFINITY;
  const contentEnd = content === undefined ? 0 : (content.expires ?? Number.POSITIVE_INFINITY);
  return Math.max(contentEnd, ...(receipts ?? []).map(({ until }) => until));
}

/** Reads cells concurrently, each linearizably. Repeats reads that fail, while there is time. */
export function* readCells(context: TaskContext, names: readonly string[]): Task<readonly SeenCell[]> {
  const seenCells = new Map<string, SeenCell>();
  for (let round = 0; ; round += 1) {
    checkTime(context);
    const missing = names.filter((name) => !seenCells.has(name));
    const results = yield* operate(missing.map((name) => ({ kind: 'read', key: toKey(name), level: 'cas' })));
    for (const [index, name] of missing.entries()) {
      const result = must(results[index], 'result of a read');
      if (result.kind === 'ok') seenCells.set(name, parseCell(name, result.value));
      else if (result.reason === 'not-found') seenCells.set(name, parseCell(name, null));
    }
    if (seenCells.size === names.length) return names.map((name) => must(seenCells.get(name), 'cell', name));
    yield* backOff(context, round);
  }
}

export function* readCell(context: TaskContext, name: string): Task<SeenCell> {
  return must((yield* readCells(context, [name]))[0], 'cell', name);
}

/** The new state of a cell; or `refused` if the change did not happen and never will; or `unknown`. */
export type SwapResult = SeenCell | 'refused' | 'unknown';

/** Replaces cells concurrently, each only if it is still as it was seen. */
export function* swapCells(
  context: TaskContext,
  changes: readonly (readonly [seen: SeenCell, next: Cell])[],
): Task<readonly SwapResult[]> {
  checkTime(context);
  const now = context.now();
  const results = yield* operate(changes.map(([seen, next]) => createSwap(seen, next, now)));
  const swaps = changes.map(([{ name }, next], index) =>
    toSwapResult(name, next, must(results[index], 'result of a swap')),
  );
  // Callers try again, which must not become a busy loop while a cell can be read but not written.
  if (results.some((result) => result.kind === 'failed' && result.reason === 'unavailable'))
    yield* backOff(context, 2);
  return swaps;
}

export function* swapCell(context: TaskContext, seen: SeenCell, next: Cell): Task<SwapResult> {
  return must((yield* swapCells(context, [[seen, next]]))[0], 'result of a swap');
}

function createSwap({ name, text: expected }: SeenCell, next: Cell, now: number): Operation {
  const ttl = getLifeEnd(next) - now;
  const swap = { kind: 'cas', key: toKey(name), expected, level: 'cas' } as const;
  if (ttl <= 0) return { ...swap, value: null };
  const value = JSON.stringify(next);
  return Number.isFinite(ttl) ? { ...swap, value, ttl: ticks(ttl) } : { ...swap, value };
}

function toSwapResult(name: string, next: Cell, result: OperationResult): SwapResult {
  if (result.kind === 'ok') return { name, text: result.value, cell: result.value === null ? {} : next };
  return result.kind === 'failed' ? 'refused' : 'unknown';
}
