/**
 * Sends overlapping writes of a new key when a fault begins, and reads that key while they are open. The load would overwrite
 * the key later, and so hide that the replicas have applied these writes in different orders.
 */

import type { Key } from '../../../base/model/ids.ts';
import type { RareEvent } from '../../../sim/trace/event.ts';
import { readFaultChange } from '../../../sim/trace/fault-periods.ts';
import type { Prober } from '../explore/rounds/prober.ts';

const [WRITES, MAX_READS, MAX_READERS] = [3, 3, 4];

export class Contest {
  readonly #prober: Prober;
  readonly #targets: readonly number[];
  readonly #script: Generator<void, void, void>;
  /** The host that the latest fault has hit, or 0 for the network. */
  #victim: number | undefined;
  #read: { readonly request: number; hasValue?: boolean } | undefined;
  #tick = 0;

  /** @param pauseTicks the least time between two contests */
  constructor(prober: Prober, targets: readonly number[], pauseTicks: number) {
    this.#prober = prober;
    this.#targets = targets;
    this.#script = this.#play(pauseTicks);
  }

  addEvent(event: RareEvent): void {
    if (readFaultChange(event)?.begins && this.#prober.lastWrite)
      this.#victim = 'node' in event ? event.node : 0;
    if (event.kind === 'replied' && event.request === this.#read?.request)
      this.#read.hasValue = event.outcome.kind === 'ok';
  }

  playTick(tick: number): void {
    this.#tick = tick;
    this.#script.next();
  }

  *#play(pauseTicks: number): Generator<void, void, void> {
    const prober = this.#prober;
    for (;;) {
      while (this.#victim === undefined) yield;
      const [key, endTick] = [prober.nameKey(), this.#tick + pauseTicks];
      const writer = prober.soleWriter ?? this.#targets.find((host) => host !== this.#victim) ?? 0;
      for (let count = prober.mayOverwrite ? WRITES : 1; count > 0; count -= 1) {
        prober.write(this.#tick, writer, key);
        yield;
      }
      if (yield* this.#awaitValue(writer, key, endTick))
        for (const host of this.#targets.filter((other) => other !== writer).slice(0, MAX_READERS))
          prober.readKey(this.#tick, host, key);
      while (this.#tick < endTick) yield;
      this.#victim = undefined;
    }
  }

  *#awaitValue(host: number, key: Key, endTick: number): Generator<void, boolean, void> {
    for (let count = 0; count < MAX_READS && this.#tick < endTick; count += 1) {
      this.#read = { request: this.#prober.nextRequest };
      this.#prober.readKey(this.#tick, host, key);
      while (this.#read.hasValue === undefined && this.#tick < endTick) yield;
      if (this.#read.hasValue) return true;
    }
    return false;
  }
}
