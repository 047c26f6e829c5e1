import { setTimeout as sleep } from 'node:timers/promises';
import type { LogEntry } from '../../../store/node/log-entry.ts';
import type { Engine, Recovery, RecoveryTarget } from '../storage/engine.ts';
import { StorageError } from '../storage/storage-error.ts';

/** A disk fault, named as in scenarios. `sound` means healthy, and ends the current fault. */
export type DiskFault =
  | { readonly kind: 'sound' }
  /** Delays each write by `ticks` milliseconds. */
  | { readonly kind: 'slow'; readonly ticks: number }
  /** Writes wait until the fault ends. */
  | { readonly kind: 'stall' }
  /** Writes fail as if the disk were full. */
  | { readonly kind: 'full' };

const POLL_INTERVAL_MS = 5;

/** Wraps an engine to simulate a slow, stalled or full disk in torture tests. Loses no completed write. */
export class FaultyEngine implements Engine {
  readonly #engine: Engine;
  #fault: DiskFault = { kind: 'sound' };

  constructor(engine: Engine) {
    this.#engine = engine;
  }

  setFault(fault: DiskFault): void {
    this.#fault = fault;
  }

  recover(target?: RecoveryTarget): Promise<Recovery> {
    return this.#engine.recover(target);
  }

  async write(firstIndex: number, entries: readonly LogEntry[]): Promise<void> {
    await this.#applyFault();
    return this.#engine.write(firstIndex, entries);
  }

  async writeSnapshot(upTo: number, entries: Iterable<LogEntry>): Promise<void> {
    await this.#applyFault();
    return this.#engine.writeSnapshot(upTo, entries);
  }

  close(): Promise<void> {
    // End the fault, so that no write keeps waiting.
    this.#fault = { kind: 'sound' };
    return this.#engine.close();
  }

  /** Waits as long as the current fault demands. Throws `StorageError` if the disk is "full". */
  async #applyFault(): Promise<void> {
    const startedAt = performance.now();
    // Poll, because the fault may change while the write waits.
    for (;;) {
      const fault = this.#fault;
      if (fault.kind === 'full') throw new StorageError('full', 'injected fault: the disk is full');
      if (fault.kind === 'sound') return;
      if (fault.kind === 'slow' && performance.now() - startedAt >= fault.ticks) return;
      await sleep(POLL_INTERVAL_MS);
    }
  }
}
