import type { Timer } from '../lib/numbers.ts';

interface ActiveTimer {
  /** The reading of the host's clock at which it elapses. */
  due: number;
  /**
   * Each call of `arm` has a number, which its event carries. This is the latest one; undefined once the timer has
   * elapsed.
   */
  arming: number | undefined;
  /** Number of the `arm` that created the timer; later ones only changed its time. */
  firstArming: number;
}

/**
 * The active timers of one host. Most timers are set again as soon as they elapse, so an elapsed timer keeps its
 * entry until `forget`: a `Map` whose entries are often deleted and added again is rebuilt often.
 */
export class Timers {
  readonly #armed = new Map<Timer, ActiveTimer>();
  /** The timer that elapsed last. */
  #elapsed: ActiveTimer | undefined;

  /**
   * Sets a timer, or changes its time.
   * @param arming the number of this call: it increases, and its lowest 32 bits count
   */
  arm(timer: Timer, due: number, arming: number): void {
    const armed = this.#armed.get(timer);
    if (armed === undefined) {
      this.#armed.set(timer, { due, arming, firstArming: arming });
      return;
    }
    if (armed.arming === undefined) armed.firstArming = arming;
    armed.due = due;
    armed.arming = arming;
  }

  /**
   * @returns whether this is the latest arming of an active timer; if so, the timer has elapsed, and `forget`
   * must follow
   */
  elapse(timer: Timer, arming: number): boolean {
    const armed = this.#armed.get(timer);
    if (armed === undefined || armed.arming !== arming) return false;
    armed.arming = undefined;
    this.#elapsed = armed;
    return true;
  }

  /** Removes the timer that elapsed last, unless it was set again. */
  forget(timer: Timer): void {
    if (this.#elapsed?.arming === undefined) this.#armed.delete(timer);
  }

  cancel(timer: Timer): void {
    if (this.#armed.get(timer)?.arming !== undefined) this.#armed.delete(timer);
  }

  clear(): void {
    this.#armed.clear();
  }

  /** Active timers with their due times, in the order in which they were set. */
  inOrder(): readonly (readonly [Timer, number])[] {
    const all = [...this.#armed].sort(([, a], [, b]) => (a.firstArming - b.firstArming) | 0);
    return all.map(([timer, { due }]) => [timer, due]);
  }
}
