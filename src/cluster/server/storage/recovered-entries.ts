import type { LogEntry } from '../../../store/node/log-entry.ts';
import type { RecoveryTarget } from './engine.ts';

/** Passes the entries that an engine reads to the target of its recovery, and counts the unreadable ones. */
export class RecoveredEntries {
  readonly #target: RecoveryTarget;
  lostCount = 0;

  constructor(target: RecoveryTarget) {
    this.#target = target;
  }

  add(entry: LogEntry): void {
    this.#target.apply(entry);
  }

  /** Adds a stand-in for an unreadable entry, so that the node knows that it has lost data. */
  addLost(): void {
    this.lostCount += 1;
    this.add({ kind: 'lost', key: undefined });
  }
}
