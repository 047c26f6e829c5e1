import type { Engine, Recovery, RecoveryTarget } from '../../../../src/cluster/server/storage/engine.ts';
import { DurableState } from '../../../../src/store/node/durability/durable-state.ts';
import type { LogEntry } from '../../../../src/store/node/log-entry.ts';

/** The simplest correct engine, with which the others are compared. It loses its data when the process ends. */
export class InMemoryEngine implements Engine {
  readonly #state = new DurableState();
  #nextIndex = 0;

  async recover(target?: RecoveryTarget): Promise<Recovery> {
    for (const entry of this.#state.toSnapshot()) target?.apply(entry);
    return { nextIndex: this.#nextIndex, tornCount: 0, corruptCount: 0 };
  }

  async write(first: number, entries: readonly LogEntry[]): Promise<void> {
    for (const entry of entries) this.#state.apply(entry);
    this.#nextIndex = first + entries.length;
  }

  /** Does nothing, since the entries are already a snapshot. */
  async writeSnapshot(): Promise<void> {}

  async close(): Promise<void> {}
}
