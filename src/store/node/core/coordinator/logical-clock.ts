import type { NodeId } from '../../../../base/model/ids.ts';
import type { Tick } from '../../../../base/model/time.ts';
import type { Version } from '../../../../base/model/version.ts';

/**
 * A hybrid logical clock that issues the versions of a node's writes. Each counter is above every counter
 * seen so far and at least the date, so a coordinator normally writes above old versions that it has
 * never seen. Correctness does not depend on the local time being accurate.
 * Source: Kulkarni et al., "Logical physical clocks", OPODIS 2014.
 */
export class LogicalClock {
  readonly #writer: NodeId;
  readonly #incarnation: number;
  #counter = 0;

  constructor(writer: NodeId, incarnation: number) {
    this.#writer = writer;
    this.#incarnation = incarnation;
  }

  /** Returns the date by which values expire and versions are stamped. */
  readDate(now: Tick): Tick {
    return now;
  }

  /** The highest counter so far. Every future version has a higher one. */
  get counter(): number {
    return this.#counter;
  }

  /** Advances the clock to a version seen in a message. */
  observe(version: Version | undefined): void {
    if (version !== undefined) this.observeCounter(version.counter);
  }

  observeCounter(counter: number): void {
    this.#counter = Math.max(this.#counter, counter);
  }

  /** Issues `count` new versions with consecutive counters, and returns the highest. */
  next(now: Tick, count = 1): Version {
    const date = this.readDate(now);
    this.#counter = Math.max(this.#counter + count, date);
    return { counter: this.#counter, writer: this.#writer, incarnation: this.#incarnation };
  }
}
