import type { NodeId } from '../../../base/model/ids.ts';
import type { Tick } from '../../../base/model/time.ts';
import type { Version } from '../../../base/model/version.ts';
import { WallClock } from '../clock/wall-clock.ts';

/**
 * A hybrid logical clock that issues the versions of a node's writes. Each counter is above every counter
 * seen so far and at least the last confirmed date, so a coordinator normally writes above old versions that it has
 * never seen. Correctness does not depend on the local time being accurate.
 * Source: Kulkarni et al., "Logical physical clocks", OPODIS 2014.
 */
export class VersionClock {
  readonly wall = new WallClock();
  readonly #writer: NodeId;
  readonly #incarnation: number;
  readonly #observesVersions: boolean;
  #counter = 0;

  /** @param observesVersions false only to reproduce the bug of ordering writes by time alone */
  constructor(writer: NodeId, incarnation: number, observesVersions: boolean) {
    this.#writer = writer;
    this.#incarnation = incarnation;
    this.#observesVersions = observesVersions;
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
    if (this.#observesVersions) this.#counter = Math.max(this.#counter, counter);
  }

  /** Issues `count` new versions with consecutive counters, and returns the highest. */
  next(now: Tick, count = 1): Version {
    const date = this.wall.read(now);
    this.#counter = Math.max(this.#counter + count, date);
    return { counter: this.#counter, writer: this.#writer, incarnation: this.#incarnation };
  }
}
