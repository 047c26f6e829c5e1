import { getLifeEnd, type SeenCell } from './cell.ts';
import { swapCell } from './cell-access.ts';
import { readSettled } from './settle.ts';
import { sleep, type Task, type TaskContext } from './task.ts';

/** When to look at a cell again. `reason` names the state that needs it. */
interface Visit {
  readonly reason: string;
  readonly dueAt: number;
  /** Set if `dueAt` is a date, and not the end of a duration. */
  readonly isDate?: true;
  /** Of the lease that it is to end. */
  readonly token?: number;
}

/**
 * Comes back to cells that will need a change which no client may ask for: it frees a lock whose lease has run
 * out, and, for watches, settles an abandoned intent and removes expired content.
 *
 * A lease has run out when this node has seen the same renewal for its time to live. Only the rate of this
 * node's clock matters for that, and not its reading.
 */
export class Caretaker {
  /** By the name of the cell. A task ends when its visit is replaced. */
  readonly #visits = new Map<string, Visit>();
  readonly #spawn: (start: (context: TaskContext) => Task<void>) => void;

  /** @param spawn starts a task without a deadline */
  constructor(spawn: (start: (context: TaskContext) => Task<void>) => void) {
    this.#spawn = spawn;
  }

  /** Plans a visit if the cell needs one. The cell must have been in this state at or before `now`. */
  notice(seen: SeenCell, now: number, operationTimeoutTicks: number): void {
    const visit = planVisit(seen, now, operationTimeoutTicks);
    const isReleased = (seen.cell.lastToken ?? 0) >= (this.#visits.get(seen.name)?.token ?? Infinity);
    if (visit === undefined && isReleased) this.#visits.delete(seen.name);
    if (visit === undefined || this.#visits.get(seen.name)?.reason === visit.reason) return;
    this.#visits.set(seen.name, visit);
    this.#spawn((context) => this.#visit(context, seen.name, visit));
  }

  *#visit(context: TaskContext, name: string, visit: Visit): Task<void> {
    const { operationTimeoutTicks } = context.settings;
    const readClock = visit.isDate === true ? context.date : context.now;
    // In slices, so that the tasks of replaced visits do not pile up.
    while (this.#visits.get(name) === visit && readClock() < visit.dueAt)
      yield* sleep(Math.min(visit.dueAt - readClock(), operationTimeoutTicks));
    while (this.#visits.get(name) === visit) {
      const seen = yield* readSettled(context, name);
      const hasRunOut =
        seen.cell.lease !== undefined && planVisit(seen, 0, operationTimeoutTicks)?.reason === visit.reason;
      const next = hasRunOut ? yield* swapCell(context, seen, { ...seen.cell, lease: undefined }) : seen;
      if (typeof next !== 'object' || this.#visits.get(name) !== visit) continue;
      this.#visits.delete(name);
      context.notice(next);
    }
  }
}

function planVisit({ cell }: SeenCell, now: number, operationTimeoutTicks: number): Visit | undefined {
  const { lease, intent, content } = cell;
  // One tick more, since `now` is rounded down.
  if (lease !== undefined)
    return {
      reason: `lease ${lease.token}.${lease.renewals}`,
      dueAt: now + lease.ttl + 1,
      token: lease.token,
    };
  if (intent !== undefined) return { reason: `intent ${intent.id}`, dueAt: now + operationTimeoutTicks };
  // Otherwise the store ends the whole cell at that time.
  if (content?.expires === undefined || content.expires >= getLifeEnd(cell)) return undefined;
  return { reason: `content ${content.rev}`, dueAt: content.expires, isDate: true };
}
