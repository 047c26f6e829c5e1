/**
 * The order of those who wait for a lock. Each coordinator queues its own clients, and writes into the cell since
 * when its first one waits. So the order over all nodes is that of arrival, as far as their clocks agree.
 *
 * Nothing here is needed for safety: a grant is always a compare-and-set, and a refusal always follows a read.
 */
import type { AtomicRequest } from '../../../base/model/transaction.ts';
import type { Cell, SeenCell } from '../transactions/cell.ts';
import { sleep, type Task, type TaskContext } from '../transactions/task.ts';

/** One request to acquire a lock. */
export class Waiter {
  readonly context: TaskContext;
  readonly request: AtomicRequest<'acquire'>;
  readonly since: number;
  /** Set once the lock is granted to it. */
  token: number | undefined;
  /** The highest token that a swap of unknown fate replaces if it grants the lock to this waiter. */
  doubtfulAfter: number | undefined;
  #wake: (() => void) | undefined;
  #hasNews = false;

  constructor(context: TaskContext, request: AtomicRequest<'acquire'>, since: number) {
    this.context = context;
    this.request = request;
    this.since = since;
  }

  get isAsleep(): boolean {
    return this.#wake !== undefined;
  }

  /** Returns whether `wake` was called, during this sleep or since the last. */
  *sleep(ticks: number): Task<boolean> {
    if (!this.#hasNews)
      yield* sleep(Math.max(1, Math.ceil(ticks)), (wake) => {
        this.#wake = wake;
      });
    const hasNews = this.#hasNews;
    this.#wake = undefined;
    this.#hasNews = false;
    return hasNews;
  }

  wake(): void {
    if (!this.#hasNews) this.#wake?.();
    this.#hasNews = true;
  }
}

/** The waiters of one coordinator for one lock. */
export class WaitQueue {
  /** Oldest first. */
  readonly waiters: Waiter[] = [];
  /** A recent state of the cell, perhaps outdated or never decided. It is only good as what a swap expects. */
  guess: SeenCell | undefined;
  /** The waiter to which a release is handing the lock over. */
  grantee: Waiter | undefined;
  readonly #processId: string;

  constructor(processId: string) {
    this.#processId = processId;
  }

  findFirst(except?: Waiter): Waiter | undefined {
    return this.waiters.find(
      (waiter) => waiter !== except && waiter.token === undefined && !waiter.context.isOver(),
    );
  }

  /**
   * Ends the waits with this ID. A client that gives up repeats its request without a wait. That can arrive before
   * the end of its first connection does, and the lock would then be granted to a client that has left.
   */
  withdraw(id: string): void {
    for (const waiter of this.waiters.filter(({ request }) => request.id === id && request.wait > 0)) {
      waiter.context.abandon();
      waiter.wake();
    }
  }

  /** Takes a new state of the cell, and wakes whom it concerns. */
  observe(seen: SeenCell): void {
    if (seen.text === this.guess?.text) return;
    this.guess = seen;
    const { lease } = seen.cell;
    if (lease === undefined) this.findFirst()?.wake();
    else this.waiters.find(({ request }) => request.id === lease.id)?.wake();
  }

  /** Whether no other coordinator has announced an earlier waiter. */
  isNext({ since }: Waiter, { waiting = [] }: Cell): boolean {
    return !waiting.some((entry) => this.#precedes(entry, since));
  }

  isAnnounced({ since }: Waiter, { waiting = [] }: Cell): boolean {
    return waiting.some((entry) => entry[0] === this.#processId && entry[1] === since);
  }

  /**
   * Returns `waiting` with the current entry of this coordinator.
   * @param grantee leaves the queue. Those whom it passes may be dead, so they have to announce themselves again.
   */
  announce({ waiting = [] }: Cell, grantee?: Waiter): Cell['waiting'] {
    const entries = waiting.filter(
      (entry) => entry[0] !== this.#processId && !this.#precedes(entry, grantee?.since ?? -Infinity),
    );
    const first = this.findFirst(grantee);
    if (first !== undefined) entries.push([this.#processId, first.since]);
    return entries.length === 0 ? undefined : entries;
  }

  #precedes([processId, otherSince]: readonly [string, number], since: number): boolean {
    if (processId === this.#processId) return false;
    return otherSince < since || (otherSince === since && processId < this.#processId);
  }
}

/** A client waits in a series of requests with one ID. This many keep their place between two of them. */
const REMEMBERED_PLACES = 4_096;

/** The queues of one coordinator, by the name of the cell. A queue exists while it has waiters. */
export class WaitQueues {
  readonly #processId: string;
  readonly #queues = new Map<string, WaitQueue>();
  readonly #sinceById = new Map<string, number>();

  constructor(processId: string) {
    this.#processId = processId;
  }

  get waiterCount(): number {
    return [...this.#queues.values()].reduce((sum, { waiters }) => sum + waiters.length, 0);
  }

  find(name: string): WaitQueue | undefined {
    return this.#queues.get(name);
  }

  /** Runs a task while its request stands in the queue. */
  *join<Result>(
    context: TaskContext,
    name: string,
    request: AtomicRequest<'acquire'>,
    wait: (queue: WaitQueue, waiter: Waiter) => Task<Result>,
  ): Task<Result> {
    const queue = this.#queues.get(name) ?? new WaitQueue(this.#processId);
    if (request.wait === 0) queue.withdraw(request.id);
    const { waiters } = queue;
    const waiter = new Waiter(context, request, this.#sinceById.get(request.id) ?? context.date());
    this.#queues.set(name, queue);
    this.#sinceById.delete(request.id);
    waiters.splice(waiters.findLastIndex(({ since }) => since <= waiter.since) + 1, 0, waiter);
    try {
      return yield* wait(queue, waiter);
    } finally {
      waiters.splice(waiters.indexOf(waiter), 1);
      if (waiters.length === 0) this.#queues.delete(name);
      const first = queue.findFirst();
      if (first !== undefined && first.since >= waiter.since) first.wake();
      if (waiter.token === undefined) this.#keepPlace(waiter);
    }
  }

  #keepPlace({ request: { id }, since }: Waiter): void {
    this.#sinceById.set(id, since);
    if (this.#sinceById.size > REMEMBERED_PLACES)
      this.#sinceById.delete(this.#sinceById.keys().next().value ?? id);
  }
}
