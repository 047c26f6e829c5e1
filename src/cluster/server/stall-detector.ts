import type { Log } from './log.ts';

/** A disk counts as stalled once a write has been in flight for this many checks, one each second. */
export const STALLED_AFTER_SECONDS = 15;

/**
 * Notices a write that neither completes nor fails. It counts checks instead of reading a clock, so that a pause of
 * the process is not blamed on the disk.
 */
export class StallDetector {
  readonly #log: Log;
  #write: number | undefined;
  #seconds = 0;

  constructor(log: Log) {
    this.#log = log;
  }

  /** How long the current write has been in flight. */
  get seconds(): number {
    return this.#seconds;
  }

  get unreadyReason(): string | undefined {
    if (this.#seconds < STALLED_AFTER_SECONDS) return undefined;
    return `its disk has completed no write for ${this.#seconds} s: check the disk, and stop no other node meanwhile`;
  }

  /** @param write identifies the write in flight, if there is one */
  check(write: number | undefined): void {
    const isSameWrite = write !== undefined && write === this.#write;
    if (!isSameWrite && this.#seconds >= STALLED_AFTER_SECONDS)
      this.#log.info({ seconds: this.#seconds }, 'the disk completes writes again');
    this.#write = write;
    this.#seconds = isSameWrite ? this.#seconds + 1 : 0;
    if (this.#seconds === STALLED_AFTER_SECONDS)
      this.#log.error({ why: this.unreadyReason }, 'the disk is stalled');
  }
}
