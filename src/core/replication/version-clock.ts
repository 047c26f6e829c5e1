import type { NodeId } from '../ids.ts';
import type { Tick } from '../time.ts';
import type { Version } from '../version.ts';

/**
 * Issues versions by a hybrid logical clock. Each counter is higher than all counters seen before and not below
 * the node's own clock, so a coordinator that has never heard of a key still writes above old versions. Order
 * and uniqueness depend on the counter alone, never on the time.
 * Source: Kulkarni et al., "Logical physical clocks", OPODIS 2014.
 */
export class VersionClock {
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

  /** Every version issued from now on has a higher counter. */
  get counter(): number {
    return this.#counter;
  }

  observe(version: Version | undefined): void {
    if (version !== undefined) this.observeCounter(version.counter);
  }

  observeCounter(counter: number): void {
    if (this.#observesVersions) this.#counter = Math.max(this.#counter, counter);
  }

  next(now: Tick): Version {
    this.#counter = Math.max(this.#counter + 1, now);
    return { counter: this.#counter, writer: this.#writer, incarnation: this.#incarnation };
  }
}
