/** A cell is the stored value of one key of transactions, of one lock, or of receipts. It only changes by compare-and-set. */
import type { HeldLock, RevisedValue } from '../../../base/model/transaction.ts';

/** The names of cells start with one of these. The server puts `RESERVED_PREFIX` in front. */
export const KEY_CELLS = 'txn/';
export const LOCK_CELLS = 'lock/';
export const RECEIPT_CELLS = 'receipts/';
/** Its `lastToken` is at least that of every lock whose cell was deleted. */
export const TOKEN_FLOOR_CELL = 'token-floor';

/** Stored as JSON, so the names of all fields here are a stored format. */
export interface Cell {
  readonly content?: RevisedValue | undefined;
  readonly intent?: Intent | undefined;
  /** Only in `RECEIPT_CELLS`: the transactions whose primary this cell was, oldest first. */
  readonly receipts?: readonly Receipt[] | undefined;
  readonly lease?: Lease | undefined;
  /** The highest token of a lock. It stays when the lock is released. */
  readonly lastToken?: number | undefined;
  /** Keeps a lock without `lastToken` from being granted and deleted while one node reads the token floor. */
  readonly reservation?: { readonly id: string; readonly until: number } | undefined;
  /** For each process at which clients wait for the lock: since when the first does. Decides only the order. */
  readonly waiting?: readonly (readonly [processId: string, since: number])[] | undefined;
}

/** A transaction's hold on a cell. Nothing else changes the cell until the intent is gone. */
export interface Intent {
  /** Unique to one attempt, which places at most one intent on each cell. So no state with an intent recurs. */
  readonly id: string;
  /** The name of the cell whose intent holds the decision. */
  readonly primary: string;
  /** The content after a commit: null for none, undefined if it stays. */
  readonly write?: RevisedValue | null | undefined;
  /** When it was placed, by the coordinator's clock. */
  readonly at?: number | undefined;
  /** In the primary: the other cells, and the decision. */
  readonly others?: readonly string[] | undefined;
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

/** The fields that `isTransient` looks for come first. */
export function formatCell(cell: Cell): string {
  const { intent, lease, reservation, content, receipts, lastToken, waiting } = cell;
  const ordered: Record<keyof Cell, unknown> = {
    intent,
    lease,
    reservation,
    content,
    receipts,
    lastToken,
    waiting,
  };
  return JSON.stringify(ordered);
}

/** Whether this is a state of a cell that its writer will soon replace. */
export function isTransient(text: string): boolean {
  return /^\{"(?:intent|lease|reservation)"/.test(text);
}

/** Returns the cell without its intent, as the decision of that transaction leaves it. */
export function applyDecision({ intent, ...cell }: Cell, decision: 'commit' | 'abort'): Cell {
  if (decision === 'abort' || intent?.write === undefined) return cell;
  return { ...cell, content: intent.write ?? undefined };
}

/** Returns the time until which the store must keep a cell; infinite unless all that it holds expires. */
export function getLifeEnd({ content, intent, receipts, lastToken, reservation }: Cell): number {
  // An intent may be the only record of a decision, and tokens must go on rising.
  if (intent !== undefined || lastToken !== undefined) return Number.POSITIVE_INFINITY;
  const contentEnd = content === undefined ? 0 : (content.expires ?? Number.POSITIVE_INFINITY);
  return Math.max(contentEnd, reservation?.until ?? 0, ...(receipts ?? []).map(({ until }) => until));
}
