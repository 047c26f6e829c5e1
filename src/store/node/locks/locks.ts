/**
 * A lock is one cell, which is never deleted, so that its tokens go on rising. Nobody takes a lock over: the
 * `Caretaker` of a node that has seen it frees it when its lease has run out, and then anybody can acquire it.
 */
import type { AtomicRequest, AtomicResult, HeldLock } from '../../../base/model/transaction.ts';
import { type Cell, type Lease, LOCK_CELLS, type SeenCell } from '../transactions/cell.ts';
import { swapCell } from '../transactions/cell-access.ts';
import { listCells } from '../transactions/list-cells.ts';
import { readSettled } from '../transactions/settle.ts';
import { backOff, type Task, type TaskContext } from '../transactions/task.ts';

export function* acquire(
  context: TaskContext,
  { name, holder, value, ttl, wait, id }: AtomicRequest<'acquire'>,
): Task<AtomicResult<'acquire'>> {
  const waitUntil = context.now() + wait;
  for (let round = 0; ; ) {
    const seen = yield* readLock(context, name);
    const { lease, lastToken = 0 } = seen.cell;
    if (lease !== undefined && lease.id !== id) {
      // A swap of unknown fate expected a lower token, so it cannot happen any more.
      context.isInDoubt = false;
      if (context.now() >= waitUntil) return { kind: 'held', lock: toHeldLock(name, lease) };
      yield* backOff(context, round++);
      continue;
    }
    // With the clock, tokens also rise when a cluster is restored without its locks.
    const token = lease?.token ?? Math.max(lastToken + 1, context.now());
    const granted = lease === undefined ? { id, holder, value, ttl, token, renewals: 0 } : extend(lease);
    if (yield* changeLock(context, seen, { lease: granted, lastToken: token }))
      return { kind: 'granted', token };
  }
}

export function* renew(
  context: TaskContext,
  { name, token, value }: AtomicRequest<'renew'>,
): Task<AtomicResult<'renew'>> {
  for (;;) {
    const seen = yield* readLock(context, name);
    const { lease } = seen.cell;
    if (lease?.token !== token) return { kind: 'not-holder' };
    const renewed = { ...extend(lease), value: value ?? lease.value };
    if (yield* changeLock(context, seen, { lease: renewed })) return { kind: 'done' };
  }
}

/** Succeeds as long as no later token was granted, so that a release can be repeated. */
export function* release(
  context: TaskContext,
  { name, token }: AtomicRequest<'release'>,
): Task<AtomicResult<'release'>> {
  for (;;) {
    const seen = yield* readLock(context, name);
    const { lease, lastToken } = seen.cell;
    if (lastToken !== token) return { kind: 'not-holder' };
    if (lease === undefined || (yield* changeLock(context, seen, { lease: undefined })))
      return { kind: 'done' };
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

export function toHeldLock(name: string, { holder, value, token, ttl }: Lease): HeldLock {
  return { name, holder, value, token, ttl };
}

function extend(lease: Lease): Lease {
  return { ...lease, renewals: lease.renewals + 1 };
}

function* readLock(context: TaskContext, name: string): Task<SeenCell> {
  const seen = yield* readSettled(context, LOCK_CELLS + name);
  context.notice(seen);
  return seen;
}

/** Returns whether the change has certainly happened. */
function* changeLock(context: TaskContext, seen: SeenCell, change: Cell): Task<boolean> {
  const swap = yield* swapCell(context, seen, { ...seen.cell, ...change });
  if (swap === 'unknown') context.isInDoubt = true;
  if (typeof swap !== 'object') return false;
  context.notice(swap);
  return true;
}
