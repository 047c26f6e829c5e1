import type { Timer } from '../../base/lib/numbers.ts';

interface TimerState {
  /** The reading of the host's clock at which the timer fires. */
  due: number;
  /** The generation passed to the latest `arm`, or undefined once the timer has fired. */
  generation: number | undefined;
  /** The generation that started the timer. Rescheduling a pending timer does not change it. */
  firstGeneration: number;
}

/**
 * Tracks a host's pending timers.
 *
 * Timer events cannot be removed from the event queue. Instead, each `arm` gets a generation number that its
 * event carries, and events with an outdated generation are ignored.
 *
 * Most timers are set again right after they fire, so a fired timer keeps its entry until `removeIfFired`.
 * Deleting and reinserting would make the `Map` rehash constantly.
 */
export class Timers {
  readonly #states = new Map<Timer, TimerState>();
  /** The timer that fired most recently. */
  #lastFired: TimerState | undefined;

  /**
   * Starts or reschedules a timer.
   * @param generation a counter that increases with each call and may wrap around at 32 bits
   */
  arm(timer: Timer, due: number, generation: number): void {
    const state = this.#states.get(timer);
    if (state === undefined) {
      this.#states.set(timer, { due, generation, firstGeneration: generation });
      return;
    }
    if (state.generation === undefined) state.firstGeneration = generation;
    state.due = due;
    state.generation = generation;
  }

  /**
   * Marks the timer as fired and returns true, unless it was canceled or rescheduled since `generation`.
   * After a true result, the caller runs the timer's handler and then calls `removeIfFired`.
   */
  elapse(timer: Timer, generation: number): boolean {
    const state = this.#states.get(timer);
    if (state === undefined || state.generation !== generation) return false;
    state.generation = undefined;
    this.#lastFired = state;
    return true;
  }

  /** Removes the timer that just fired, unless its handler set it again. */
  removeIfFired(timer: Timer): void {
    if (this.#lastFired?.generation === undefined) this.#states.delete(timer);
  }

  /** Cancels a pending timer. One that has just fired keeps its entry for `removeIfFired`. */
  cancel(timer: Timer): void {
    if (this.#states.get(timer)?.generation !== undefined) this.#states.delete(timer);
  }

  clear(): void {
    this.#states.clear();
  }

  /** Returns the pending timers with their due times, in the order in which they were started. */
  inOrder(): readonly (readonly [timer: Timer, due: number])[] {
    // `| 0` keeps the comparison correct when generations wrap around.
    const sortedTimers = [...this.#states].sort(
      ([, a], [, b]) => (a.firstGeneration - b.firstGeneration) | 0,
    );
    return sortedTimers.map(([timer, { due }]) => [timer, due]);
  }
}
