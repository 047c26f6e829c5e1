/** Node fires a longer timer at once. */
const MAX_TIMER_MS = 2 ** 31 - 1;
const STEP_DECAY = 0.9;

/** The real time that a search may take from now on, unless it is stopped earlier. */
export class Budget {
  readonly #deadline: number;
  readonly #signal: AbortSignal | undefined;

  constructor(timeMs = Infinity, signal?: AbortSignal) {
    this.#deadline = performance.now() + timeMs;
    this.#signal = signal;
  }

  get isStopped(): boolean {
    return this.#signal?.aborted === true;
  }

  get isSpent(): boolean {
    return this.isStopped || performance.now() >= this.#deadline;
  }

  get leftMs(): number {
    return Math.max(0, this.#deadline - performance.now());
  }

  /** Returns what to ask between steps of work. It says to stop once so many steps like the last might not end in time. */
  reserveSteps(count: number): () => boolean {
    let [askedAt, stepMs, isOver] = [performance.now(), 0, false];
    return () => {
      const now = performance.now();
      // It may be asked several times between two steps, so a long step is forgotten slowly.
      stepMs = Math.max(now - askedAt, STEP_DECAY * stepMs);
      askedAt = now;
      isOver ||= this.isSpent || this.leftMs < count * stepMs;
      return isOver;
    };
  }

  /** Returns the result of work, or undefined as soon as the budget ends. The work may then fail unnoticed. */
  async unlessSpent<Result>(work: Promise<Result>): Promise<Result | undefined> {
    const { promise: first, resolve, reject } = Promise.withResolvers<Result | undefined>();
    work.then(resolve, reject);
    await this.watch(first, () => resolve(undefined));
    return first;
  }

  /** Awaits work that does not ask by itself, and calls `onSpent` if the budget ends first. */
  async watch(work: Promise<unknown>, onSpent: () => void): Promise<void> {
    const { leftMs } = this;
    const timer = leftMs <= MAX_TIMER_MS ? setTimeout(onSpent, leftMs) : undefined;
    this.#signal?.addEventListener('abort', onSpent);
    try {
      await work;
    } finally {
      clearTimeout(timer);
      this.#signal?.removeEventListener('abort', onSpent);
    }
  }
}
