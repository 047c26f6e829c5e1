/** Finds the transactions of SQLite in its locks. Sources: "File Locking And Concurrency", and "WAL-mode File Format". */
import type { FileCall } from '../../../sim/trace/file-watch.ts';

/** Bytes of the database. */
const RESERVED_BYTE = 0x4000_0001;
const SHARED_BYTE = 0x4000_0002;
/** Bytes of its `-shm` file. */
const WRITE_BYTE = 120;
const READ_BYTES = [123, 124, 125, 126, 127];

export const SQLITE_SUFFIX = /-(?:wal|shm|journal)$/;

/** The locks that one process has on one database. */
export class SqliteLocks {
  #state: 'idle' | 'reading' | 'locked' | 'written' = 'idle';
  /** In WAL mode, a connection keeps its lock on the database itself. */
  #hasWal = false;
  readonly #readMarks = new Set<number>();

  /** Returns `lock` if a transaction has got the write lock, and else what one that has ended has done. */
  follow({ verb, path, offset, error }: FileCall): 'read' | 'lock' | 'write' | 'unchanged' | undefined {
    const [suffix] = SQLITE_SUFFIX.exec(path) ?? [];
    const isIndex = suffix === '-shm';
    const isWriter = this.#state === 'locked' || this.#state === 'written';
    this.#hasWal ||= isIndex;
    if (verb === 'write' && isWriter && suffix === (this.#hasWal ? '-wal' : undefined))
      this.#state = 'written';
    if (error !== undefined || isIndex !== this.#hasWal) return undefined;
    if (verb === 'share-range' && (isIndex ? READ_BYTES.includes(offset) : offset === SHARED_BYTE)) {
      if (isIndex) this.#readMarks.add(offset);
      if (!isWriter) this.#state = 'reading';
    }
    // Recovery and checkpoints take the write lock outside of any transaction.
    if (
      verb === 'take-range' &&
      (isIndex ? offset === WRITE_BYTE && this.#readMarks.size > 0 : offset === RESERVED_BYTE)
    ) {
      this.#state = 'locked';
      return 'lock';
    }
    if (verb !== 'unlock-range') return undefined;
    const endsRead = this.#readMarks.delete(offset);
    const isEnd = isIndex ? (isWriter ? offset === WRITE_BYTE : endsRead) : offset === 0;
    if (!isEnd || this.#state === 'idle') return undefined;
    const end = ({ reading: 'read', locked: 'unchanged', written: 'write' } as const)[this.#state];
    this.#state = 'idle';
    return end;
  }
}
