/**
 * A backup holds commits back with a barrier, a cell that every writing transaction reads after it has placed
 * its intents. So whatever commits while the barrier stands had all its intents in place before, and the backup,
 * which settles every cell that it meets, finds all its writes.
 *
 * The barrier expires, in case the backup dies. Each page ends with a swap that succeeds only if the barrier has
 * stood all the time, so a wrong clock can make a backup fail, but cannot tear a transaction.
 */
import { key as toKey } from '../../../base/model/ids.ts';
import { ticks } from '../../../base/model/time.ts';
import type {
  AtomicCalls,
  AtomicRequest,
  AtomicResult,
  RevisedValue,
} from '../../../base/model/transaction.ts';
import { applyDecision, type Cell, KEY_CELLS } from './cell.ts';
import { readCell } from './cell-access.ts';
import { listNames, listValues } from './list-cells.ts';
import { backOff, checkTime, operate, type Task, type TaskContext } from './task.ts';

const BARRIER = toKey('barrier');
/** In operation timeouts: one for a page, up to three for a dead transaction on it, one for the client. */
const BARRIER_TIMEOUTS = 5;

export function* isBackupRunning(context: TaskContext): Task<boolean> {
  return (yield* readCell(context, BARRIER)).text !== null;
}

export function* readBackupPage(
  context: TaskContext,
  { backup: runningBackup, after, limit }: AtomicRequest<'backup'>,
): Task<AtomicResult<'backup'>> {
  const backup = runningBackup ?? (yield* raiseBarrier(context));
  const page = yield* listValues(context, { prefix: '', after, limit });
  for (let round = 0; ; round += 1) {
    const outcome = yield* swapBarrier(context, backup, page.next === undefined ? null : backup);
    if (outcome === 'ok') return { ...page, backup };
    if (outcome === 'mismatch') return { kind: 'interrupted' };
    yield* backOff(context, round);
  }
}

/**
 * Finds out whether a backup would be empty. Without the barrier, a listing can miss both a key that is deleted and
 * the one that replaces it. It does find the tombstone, so a cluster that has no transactions gets no barrier.
 */
export function* probeBackup(context: TaskContext): Task<AtomicResult<'probe-backup'>> {
  const first = { prefix: '', after: undefined, limit: 1 };
  const isEmpty = (page: AtomicCalls['list']['result']) =>
    page.entries.length === 0 && page.next === undefined;
  const traces = yield* listNames(context, { ...first, prefix: KEY_CELLS, tombstones: 'all' });
  if (traces.keys.length === 0 && traces.next === undefined) return { kind: 'empty' };
  if (!isEmpty(yield* listValues(context, first))) return { kind: 'not-empty' };
  const page = yield* readBackupPage(context, { ...first, backup: undefined });
  if (page.kind !== 'page') return { kind: 'not-empty' };
  if (page.next !== undefined) yield* swapBarrier(context, page.backup, null);
  return { kind: isEmpty(page) ? 'empty' : 'not-empty' };
}

/** Waits for other backups. Each try has a new ID, since a barrier that comes late must not pass for this one. */
function* raiseBarrier(context: TaskContext): Task<string> {
  for (let round = 0; ; round += 1) {
    const backup = context.createId();
    if ((yield* swapBarrier(context, null, backup)) === 'ok') return backup;
    yield* backOff(context, round);
  }
}

function* swapBarrier(
  context: TaskContext,
  from: string | null,
  to: string | null,
): Task<string | undefined> {
  checkTime(context);
  const format = (backup: string | null) => (backup === null ? null : JSON.stringify({ backup }));
  const ttl = ticks(BARRIER_TIMEOUTS * context.settings.operationTimeoutTicks);
  const [result] = yield* operate([
    { kind: 'cas', key: BARRIER, expected: format(from), value: format(to), ttl, level: 'cas' },
  ]);
  return result?.kind === 'ok' ? 'ok' : result?.reason;
}

/** For a backup of stopped nodes, where nothing commits any more: what a cell holds once it is settled. */
export function getFinalContent(
  cell: Cell,
  findCell: (name: string) => Cell | undefined,
): RevisedValue | undefined {
  if (cell.intent === undefined) return cell.content;
  const decider = findCell(cell.intent.primary)?.intent;
  const isCommitted = decider?.id === cell.intent.id && decider.committed === true;
  return applyDecision(cell, isCommitted ? 'commit' : 'abort').content;
}
