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

  /** Awaits work that does not ask by itself, and calls `onSpent` if the budget ends first. */
  async watch(work: Promise<unknown>, onSpent: () => void): Promise<void> {
    const leftMs = Math.max(0, this.#deadline - performance.now());
    const timer = Number.isFinite(leftMs) ? setTimeout(onSpent, leftMs) : undefined;
    this.#signal?.addEventListener('abort', onSpent);
    try {
      await work;
    } finally {
      clearTimeout(timer);
      this.#signal?.removeEventListener('abort', onSpent);
    }
  }
}
