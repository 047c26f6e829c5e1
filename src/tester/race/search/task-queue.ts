/** Hands the tasks of a search to its workers, the best first. */
import type { Budget } from '../../../base/os/budget.ts';
import type { RaceExecutor } from '../executors.ts';
import type { RaceTask, TaskResult } from '../tasks.ts';

export interface QueuedTask {
  readonly task: RaceTask;
  /** Lower ranks come first. It is asked each time, since a finding makes its variants less urgent. */
  readonly getRank: () => number;
  /** Within a rank. */
  readonly order: Order;
  /** Names what a worker must prepare for it, and keeps for later tasks: a start state, or a second host. */
  readonly state: string;
  /** May add tasks. */
  readonly onResult: (result: TaskResult) => void;
}

export type Order = readonly number[];

export function compareOrders(a: Order, b: Order): number {
  const index = a.findIndex((number, position) => number !== b[position]);
  return index < 0 ? a.length - b.length : (a[index] ?? 0) - (b[index] ?? -Infinity);
}

export class TaskQueue {
  runCount = 0;
  readonly #executors: readonly RaceExecutor[];
  readonly #budget: Budget;
  readonly #waiting = new Set<QueuedTask>();
  readonly #running = new Map<
    RaceExecutor,
    { readonly item: QueuedTask; readonly ended: Promise<() => void> }
  >();
  readonly #owners = new Map<string, ReadonlySet<RaceExecutor>>();

  constructor(executors: readonly RaceExecutor[], budget: Budget) {
    this.#executors = executors;
    this.#budget = budget;
  }

  get unfinished(): readonly QueuedTask[] {
    return [...[...this.#running.values()].map(({ item }) => item), ...this.#waiting];
  }

  add(item: QueuedTask): void {
    this.#waiting.add(item);
  }

  /**
   * Works until no task is left that `isNeeded`. Meanwhile, idle workers begin others.
   * @returns false as soon as the budget has ended, without waiting for the running tasks
   */
  async work(isNeeded: (item: QueuedTask) => boolean): Promise<boolean> {
    while (this.unfinished.some(isNeeded)) {
      if (this.#budget.isSpent) return false;
      for (const executor of this.#executors) if (!this.#running.has(executor)) this.#begin(executor);
      const finish = await this.#budget.unlessSpent(
        Promise.race([...this.#running.values()].map(({ ended }) => ended)),
      );
      if (finish === undefined) return false;
      finish();
    }
    return true;
  }

  #begin(executor: RaceExecutor): void {
    const item = this.#pick(executor);
    if (item === undefined) return;
    this.#waiting.delete(item);
    this.#owners.set(item.state, new Set(this.#owners.get(item.state)).add(executor));
    const ended = executor.run(item.task).then((result) => () => {
      this.#running.delete(executor);
      if (item.task.kind !== 'survey') this.runCount += result.runCount;
      item.onResult(result);
    });
    this.#running.set(executor, { item, ended });
  }

  /** A worker turns to the states of others only if it has nothing else to do. */
  #pick(executor: RaceExecutor): QueuedTask | undefined {
    let best: { readonly item: QueuedTask; readonly key: Order } | undefined;
    for (const item of this.#waiting) {
      const owners = this.#owners.get(item.state);
      const isForeign = owners !== undefined && !owners.has(executor);
      if (isForeign && [...owners].some((owner) => !this.#running.has(owner))) continue;
      const key = [Number(isForeign), item.getRank(), ...item.order];
      if (best === undefined || compareOrders(key, best.key) < 0) best = { item, key };
    }
    return best?.item;
  }
}
