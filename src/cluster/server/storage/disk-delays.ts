import type { Log } from '../log.ts';
import type { StorageError } from './storage-error.ts';

/** Logs and remembers that `GroupCommit` must retry, for example because the disk is full or too many files are open. */
export class DiskDelays {
  readonly #log: Log;
  /** Set while appends are delayed. */
  unreadyReason: string | undefined;
  /** Set while snapshots are delayed, which does not stop the node from serving. */
  warning: string | undefined;

  constructor(log: Log) {
    this.#log = log;
  }

  onWritesDelayed(error: StorageError | undefined): void {
    this.unreadyReason = error?.message;
    if (error === undefined) this.#log.info({}, 'the disk accepts writes again');
    else this.#log.error({ why: error.message }, 'cannot write to the disk; retrying');
  }

  onSnapshotDelayed(error: StorageError | undefined): void {
    const problem = 'the log grows, because no snapshot of it can be written';
    this.warning = error && `${problem}: ${error.message}`;
    if (error === undefined) this.#log.info({}, 'snapshots of the log succeed again');
    else this.#log.warn({ why: error.message }, problem);
  }
}
