/**
 * A lock is one cell. Nobody takes a lock over: its holder releases it, or the `Caretaker` of a node that has seen
 * it frees it when its lease has run out.
 */
import type { AtomicRequest, AtomicResult } from '../../../base/model/transaction.ts';
import { LOCK_CELLS, type SeenCell } from '../transactions/cell.ts';
import type { SwapResult } from '../transactions/cell-access.ts';
import { listCells } from '../transactions/list-cells.ts';
import type { Task, TaskContext } from '../transactions/task.ts';
import { grant } from './acquire.ts';
import { changeLock, extend, readLock, toHeldLock } from './lock-cell.ts';
import { readTokenFloor } from './reclaimer.ts';
import type { WaitQueue, WaitQueues } from './wait-queue.ts';

export function* renew(
  context: TaskContext,
  { name, token, value }: AtomicRequest<'renew'>,
): Task<AtomicResult<'renew'>> {
  for (;;) {
    const seen = yield* readLock(context, name);
    const { lease } = seen.cell;
    if (lease?.token !== token) return { kind: 'not-holder' };
    const renewed = { ...extend(lease), value: value ?? lease.value };
    if (hasHappened(context, yield* changeLock(context, seen, { lease: renewed }))) return { kind: 'done' };
  }
}

/** Succeeds as long as no later token was granted, so that a release can be repeated. */
export function* release(
  context: TaskContext,
  { name, token }: AtomicRequest<'release'>,
  { waitQueues }: { readonly waitQueues: WaitQueues },
): Task<AtomicResult<'release'>> {
  const guess = waitQueues.find(LOCK_CELLS + name)?.guess;
  const isUsable = guess?.cell.lease?.token === token && guess.cell.intent === undefined;
  for (
    let seen = isUsable ? guess : yield* readLock(context, name);
    ;
    seen = yield* readLock(context, name)
  ) {
    const { lease, lastToken } = seen.cell;
    // Of a lock that was reclaimed, only the floor is known.
    if (lastToken === undefined && token <= (yield* readTokenFloor(context))) return { kind: 'done' };
    if (lastToken !== token) return { kind: 'not-holder' };
    if (
      lease === undefined ||
      hasHappened(context, yield* handOver(context, seen, waitQueues.find(seen.name)))
    )
      return { kind: 'done' };
  }
}

/** Ends a lease. If the next waiter is at this coordinator and idle, the same swap grants the lock to it. */
function* handOver(context: TaskContext, seen: SeenCell, queue: WaitQueue | undefined): Task<SwapResult> {
  const { cell } = seen;
  if (queue === undefined) return yield* changeLock(context, seen, { lease: undefined });
  const next = queue.findFirst();
  const isReady =
    next?.isAsleep === true && queue.grantee === undefined && next.request.id !== cell.lease?.id;
  if (!isReady || !queue.isNext(next, cell))
    return yield* changeLock(context, seen, { lease: undefined, waiting: queue.announce(cell) });
  queue.grantee = next;
  try {
    return yield* grant(context, seen, queue, next);
  } finally {
    queue.grantee = undefined;
    next.wake();
  }
}

export function* inspect(
  context: TaskContext,
  { name }: AtomicRequest<'inspect'>,
): Task<AtomicResult<'inspect'>> {
  const { lease } = (yield* readLock(context, name)).cell;
  return lease === undefined ? { kind: 'free' } : { kind: 'held', lock: toHeldLock(name, lease) };
}

export function listLocks(
  context: TaskContext,
  request: AtomicRequest<'list-locks'>,
): Task<AtomicResult<'list-locks'>> {
  return listCells(context, LOCK_CELLS, request, (seen) => {
    const { lease } = seen.cell;
    return lease && toHeldLock(seen.name.slice(LOCK_CELLS.length), lease);
  });
}

/** Returns whether the change has certainly happened, and records if it may have. */
function hasHappened(context: TaskContext, swap: SwapResult): boolean {
  if (swap === 'unknown') context.isInDoubt = true;
  return typeof swap === 'object';
}
