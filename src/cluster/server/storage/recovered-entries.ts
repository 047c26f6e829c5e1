import type { LogEntry } from '../../../store/node/log-entry.ts';
import type { RecoveryTarget } from './engine.ts';

/** Shared, since the state keeps each one, and a missing file may stand for millions. */
const LOST: LogEntry = { kind: 'lost', key: undefined };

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
    this.add(LOST);
  }
}
