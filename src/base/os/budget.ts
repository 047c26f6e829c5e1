/** Node fires a longer timer at once. */
const MAX_TIMER_MS = 2 ** 31 - 1;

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

  /** Returns the result of work, or undefined as soon as the budget ends. The work may then fail unnoticed. */
  async unlessSpent<Result>(work: Promise<Result>): Promise<Result | undefined> {
    let stop = (): void => {};
    const first = new Promise<Result | undefined>((resolve, reject) => {
      stop = () => resolve(undefined);
      work.then(resolve, reject);
    });
    await this.watch(first, stop);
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
