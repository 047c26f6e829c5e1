import { join } from 'node:path';
import { getErrorCode, getErrorMessage } from '../error-details.ts';
import { ServeError } from '../serve-error.ts';

/**
 * Thrown when a data folder cannot be used. The message tells the operator what to do, and `kind` gives the
 * cause:
 * - `in-use`: another process has locked the folder
 * - `version`: the data is in a format that this version cannot read
 * - `mismatch`: the folder belongs to a node with other settings
 * - `corrupt`: a file is unreadable
 * - `full`: the disk is full
 * - `too-many-files`: the limit on open files was reached
 * - `other`: anything else
 */
export class StorageError extends ServeError {
  override readonly name = 'StorageError';
  readonly kind: 'in-use' | 'version' | 'mismatch' | 'corrupt' | 'full' | 'too-many-files' | 'other';

  constructor(kind: StorageError['kind'], message: string, options?: ErrorOptions) {
    super(message, options);
    this.kind = kind;
  }

  /** Whether a retry may succeed. */
  get isTemporary(): boolean {
    return this.kind === 'full' || this.kind === 'too-many-files';
  }
}

export function createFormatError(path: string, foundFormat: unknown, supportedFormat: number): StorageError {
  const message = `${path} is of format ${String(foundFormat)}; this version of Orrery reads format ${supportedFormat}`;
  return new StorageError('version', message);
}

/** @param problem continues a sentence that begins with the path, as in `cannot be read` */
export function createCorruptError(path: string, problem: string, options?: ErrorOptions): StorageError {
  const advice = 'restore it, or start the node with an empty folder, which the other nodes then fill';
  return new StorageError('corrupt', `${path} ${problem}: ${advice}`, options);
}

/** The error for a folder that another process has locked. `lockText`, the lock file, starts with a PID. */
export function createInUseError(folder: string, lockText: string): StorageError {
  return new StorageError(
    'in-use',
    `${folder} is in use by process ${parsePid(lockText)}, here or in another container or machine: stop it, or choose another folder with --data`,
  );
}

/**
 * Creates the error for a network-mounted folder that is locked by the machine whose local disk it is on.
 * Such a lock is never renewed, so it could also be left over from a killed process.
 */
export function createRemoteLockError(folder: string, lockText: string): StorageError {
  return new StorageError(
    'in-use',
    `${folder} is on the disk of another machine, and in use by process ${parsePid(lockText)} there: stop it, or choose another folder with --data. If no node runs there, delete ${join(folder, 'lock')}`,
  );
}

const parsePid = (lockText: string): string => /^\d+/.exec(lockText)?.[0] ?? 'unknown';

const FULL_DISK_CODES = ['ENOSPC', 'EDQUOT', 'EFBIG'];
/** The per-process and system-wide limits. Sockets count toward them too. */
const TOO_MANY_FILES_CODES = ['EMFILE', 'ENFILE'];

/** Classifies any error as a `StorageError`. */
export function toStorageError(error: unknown, folder: string): StorageError {
  if (error instanceof StorageError) return error;
  const message = getErrorMessage(error);
  const code = getErrorCode(error) ?? '';
  if (FULL_DISK_CODES.includes(code) || /MDB_MAP_FULL|no space left/i.test(message))
    return new StorageError('full', `${folder} is full: free some space there`, { cause: error });
  if (TOO_MANY_FILES_CODES.includes(code))
    return new StorageError(
      'too-many-files',
      `${folder} cannot be written, because too many connections and files are open: close some connections, or raise the limit (ulimit -n)`,
      { cause: error },
    );
  return new StorageError('other', `${folder} cannot be used: ${message}`, { cause: error });
}
