import { getHeapStatistics } from 'node:v8';

/** A value may arrive from three replicas, and take two bytes for each character. That makes a quarter of the heap. */
export function getReadLimit(): number {
  return Math.floor(getHeapStatistics().heap_size_limit / 24);
}

interface Waiter {
  readonly bytes: number;
  readonly grant: () => void;
}

/**
 * Bounds the bytes that all listings and reads of many keys are fetching at one time. The others wait in the order of
 * their arrival. Nobody holds a share while waiting for another share or for a client, so there is no deadlock.
 */
export class ReadBudget {
  readonly limitBytes: number;
  readonly maxValueBytes: number;
  readonly #waiters = new Set<Waiter>();
  #usedBytes = 0;

  constructor(limitBytes: number, maxValueBytes: number) {
    this.limitBytes = limitBytes;
    this.maxValueBytes = maxValueBytes;
  }

  get hasWaiters(): boolean {
    return this.#waiters.size > 0;
  }

  /**
   * Runs `fetch` once there is room for `bytes`, or alone if they exceed the limit.
   * @returns undefined if its turn has not come within `waitMs`
   */
  async run<Result>(
    bytes: number,
    waitMs: number,
    fetch: () => Promise<Result>,
  ): Promise<Result | undefined> {
    if (!this.hasWaiters && this.#fits(bytes)) this.#usedBytes += bytes;
    else if (!(await this.#wait(bytes, waitMs))) return undefined;
    try {
      return await fetch();
    } finally {
      this.#usedBytes -= bytes;
      // In the next turn, so that timers and other clients are served in between.
      if (this.hasWaiters) setImmediate(() => this.#grantShares());
    }
  }

  #wait(bytes: number, waitMs: number): Promise<boolean> {
    return new Promise((resolve) => {
      const timer = setTimeout(
        () => {
          this.#waiters.delete(waiter);
          this.#grantShares();
          resolve(false);
        },
        Math.max(0, waitMs),
      );
      const grant = (): void => {
        clearTimeout(timer);
        resolve(true);
      };
      const waiter = { bytes, grant };
      this.#waiters.add(waiter);
    });
  }

  #grantShares(): void {
    for (const waiter of this.#waiters) {
      if (!this.#fits(waiter.bytes)) return;
      this.#waiters.delete(waiter);
      this.#usedBytes += waiter.bytes;
      waiter.grant();
    }
  }

  #fits(bytes: number): boolean {
    return this.#usedBytes === 0 || this.#usedBytes + bytes <= this.limitBytes;
  }
}
