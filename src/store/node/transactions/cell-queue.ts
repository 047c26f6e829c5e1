import { checkTime, sleep, type Task, type TaskContext } from './task.ts';

/** A waiting task looks this many times in an operation timeout whether its time, or another's turn, is over. */
const LOOKS_PER_TIMEOUT = 4;

/** The place of one attempt in the queues of its cells. */
export interface Place {
  readonly names: readonly string[];
  /** The cells whose revisions it checks. */
  readonly checkedNames: readonly string[];
  /** Whether one of these was written while it waited. */
  isOutdated: boolean;
  /** Since when it is the first in all of them. */
  firstSince: number | undefined;
  wake: (() => void) | undefined;
}

/**
 * Lets the transactions of one coordinator that share a cell run one after the other, the oldest first. Otherwise
 * all of them would place intents, of which only one can stay, and then poll.
 *
 * This only saves work: transactions are isolated by their intents. So a turn that lasts too long is simply ended.
 */
export class CellQueue {
  readonly #queues = new Map<string, Set<Place>>();

  enter(names: readonly string[], checkedNames: readonly string[], now: number): Place {
    const place: Place = { names, checkedNames, isOutdated: false, firstSince: undefined, wake: undefined };
    for (const name of names) this.#queues.set(name, (this.#queues.get(name) ?? new Set()).add(place));
    this.#beginTurnIfFirst(place, now);
    return place;
  }

  *waitForTurn(context: TaskContext, place: Place): Task<void> {
    const { operationTimeoutTicks } = context.settings;
    while (place.firstSince === undefined && !place.isOutdated) {
      const ticks = Math.min(operationTimeoutTicks / LOOKS_PER_TIMEOUT, context.deadline - context.now());
      yield* sleep(Math.max(1, Math.ceil(ticks)), (wake) => {
        place.wake = wake;
      });
      place.wake = undefined;
      checkTime(context);
      const now = context.now();
      for (const first of this.#listFirst(place.names))
        if (first !== place && now - (first.firstSince ?? now) > operationTimeoutTicks)
          this.leave(first, now);
    }
  }

  /** Ends the wait of those who check a cell that was written, so that they find their conflicts at once. */
  outdate(name: string): void {
    for (const place of this.#queues.get(name) ?? []) {
      if (!place.checkedNames.includes(name)) continue;
      place.isOutdated = true;
      place.wake?.();
    }
  }

  /** May be called again for the same place. */
  leave(place: Place, now: number): void {
    for (const name of place.names) {
      const queue = this.#queues.get(name);
      if (queue?.delete(place) === true && queue.size === 0) this.#queues.delete(name);
    }
    for (const next of this.#listFirst(place.names)) this.#beginTurnIfFirst(next, now);
  }

  #beginTurnIfFirst(place: Place, now: number): void {
    if (place.firstSince !== undefined || this.#listFirst(place.names).some((first) => first !== place))
      return;
    place.firstSince = now;
    place.wake?.();
  }

  #listFirst(names: readonly string[]): readonly Place[] {
    return names.flatMap((name) => this.#queues.get(name)?.values().next().value ?? []);
  }
}
