import { getHeapBytes } from './heap-size.ts';

/** A value may arrive from three replicas, and take two bytes for each character. That makes a quarter of the heap. */
export function getReadLimit(): number {
  return Math.floor(getHeapBytes() / 24);
}

/** A share up to this part of the limit is small. */
const SMALL_SHARE = 1 / 64;
/** Small shares may exceed the limit by this part of it, so that they need not wait behind large ones. */
const OVERDRAFT = 1 / 8;

interface Waiter {
  readonly bytes: number;
  readonly connection: { readonly destroyed: boolean } | undefined;
  readonly end: (isGranted: boolean) => void;
}

/**
 * Bounds the bytes that all listings and reads of many keys are fetching at one time. The others wait in the order of
 * their arrival. A share is released without waiting for another share or for a client, so there is no deadlock.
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

  /** The room for reading ahead. Half of the limit is kept for requests that fetch one value at a time. */
  get spareBytes(): number {
    return this.hasWaiters ? 0 : this.limitBytes / 2 - this.#usedBytes;
  }

  /** Runs `fetch` with a share of `bytes`. Returns undefined if `reserve` fails. */
  async run<Result>(
    bytes: number,
    waitMs: number,
    fetch: () => Promise<Result>,
    connection?: Waiter['connection'],
  ): Promise<Result | undefined> {
    if (!(await this.reserve(bytes, waitMs, connection))) return undefined;
    try {
      return await fetch();
    } finally {
      this.release(bytes);
    }
  }

  /** Waits for room, or to be almost alone if `bytes` exceed the limit. Fails after `waitMs`, or if the client has left. */
  reserve(bytes: number, waitMs: number, connection: Waiter['connection']): Promise<boolean> {
    const isSmall = bytes <= SMALL_SHARE * this.limitBytes && !connection?.destroyed;
    if (isSmall && this.#usedBytes + bytes <= (1 + OVERDRAFT) * this.limitBytes) {
      this.#usedBytes += bytes;
      return Promise.resolve(true);
    }
    return new Promise((resolve) => {
      const end = (isGranted: boolean): void => {
        clearTimeout(timer);
        this.#waiters.delete(waiter);
        if (isGranted) this.#usedBytes += bytes;
        resolve(isGranted);
      };
      const giveUp = (): void => {
        end(false);
        this.#grantShares();
      };
      const timer = setTimeout(giveUp, Math.max(0, waitMs));
      const waiter = { bytes, connection, end };
      this.#waiters.add(waiter);
      this.#grantShares();
    });
  }

  release(bytes: number): void {
    this.#usedBytes -= bytes;
    // In the next turn, so that timers and other clients are served in between.
    if (this.hasWaiters) setImmediate(() => this.#grantShares());
  }

  #grantShares(): void {
    for (const { bytes, connection, end } of this.#waiters) {
      if (connection?.destroyed) end(false);
      else if (this.#fits(bytes)) end(true);
      else return;
    }
  }

  #fits(bytes: number): boolean {
    return this.#usedBytes <= OVERDRAFT * this.limitBytes || this.#usedBytes + bytes <= this.limitBytes;
  }
}
