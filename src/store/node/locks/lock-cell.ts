import type { HeldLock } from '../../../base/model/transaction.ts';
import { type Cell, type Lease, LOCK_CELLS, type SeenCell } from '../transactions/cell.ts';
import { type SwapResult, swapCell } from '../transactions/cell-access.ts';
import { readSettled } from '../transactions/settle.ts';
import type { Task, TaskContext } from '../transactions/task.ts';

export function toHeldLock(name: string, { holder, value, token, ttl }: Lease): HeldLock {
  return { name, holder, value, token, ttl };
}

export function extend(lease: Lease): Lease {
  return { ...lease, renewals: lease.renewals + 1 };
}

export function* readLock(context: TaskContext, name: string): Task<SeenCell> {
  const seen = yield* readSettled(context, LOCK_CELLS + name);
  context.notice(seen);
  return seen;
}

export function* changeLock(context: TaskContext, seen: SeenCell, change: Cell): Task<SwapResult> {
  const swap = yield* swapCell(context, seen, { ...seen.cell, ...change });
  if (typeof swap === 'object') context.notice(swap);
  return swap;
}
