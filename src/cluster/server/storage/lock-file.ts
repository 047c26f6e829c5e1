import { fstatSync, readFileSync, rmSync } from 'node:fs';
import { type FileHandle, open, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { unlessSystemError } from '../../../base/os/system-error.ts';
import { getErrorCode } from '../error-details.ts';
import { isProcessRunning, type Machine, readStartTime } from './machine.ts';
import { createInUseError, createRemoteLockError, StorageError } from './storage-error.ts';

const RENEWAL_INTERVAL_MS = 1_000;
const POLL_INTERVAL_MS = 250;

/** A lock is one line that begins with a PID. A crash can leave it empty, or filled with zeros. */
const LOCK_TEXT = /^(\d+( .*)?\n?)?\0*$/;

/** Placeholder for an absent field in the lock file. */
const MISSING_FIELD = '-';

/** The process that holds a lock. */
export interface LockOwner {
  /**
   * Its `Machine.kernelId`, if it has an owner socket: a Unix socket in the folder, by which processes on the
   * same kernel can tell that it is alive.
   */
  readonly kernelId: string | undefined;
  /** A random ID for this lock. */
  readonly id: string;
  /**
   * Whether the lock is a lease that is renewed regularly. That is the only sign of life for processes that
   * cannot check the owner's socket, such as those on other machines.
   */
  readonly isLease: boolean;
}

export const getLockPath = (folder: string): string => join(folder, 'lock');

/**
 * The file `lock` in a data folder. It keeps out the processes that cannot see the owner socket; see
 * `lockFolder`. It holds one line: `pid startTime kernel id renewalCount`. Version 0.1.0 knows only the first
 * two fields.
 */
export class LockFile {
  readonly #folder: string;
  readonly #owner: LockOwner;
  readonly #file: FileHandle;
  readonly #timer: NodeJS.Timeout | undefined;
  #renewalCount = 0;

  private constructor(folder: string, owner: LockOwner, file: FileHandle) {
    this.#folder = folder;
    this.#owner = owner;
    this.#file = file;
    if (owner.isLease) this.#timer = setInterval(() => void this.#renew(), RENEWAL_INTERVAL_MS).unref();
  }

  /**
   * Creates the lock file, replacing a stale one. The caller must first make sure that no other process on
   * this machine has an owner socket in the folder.
   * @throws StorageError if another process holds the lock
   */
  static async create(folder: string, machine: Machine, owner: LockOwner): Promise<LockFile> {
    for (;;) {
      const lock = await LockFile.#tryCreate(folder, owner);
      if (lock !== undefined) return lock;
      const lockText = readLock(folder);
      if (!LOCK_TEXT.test(lockText))
        throw new StorageError(
          'mismatch',
          `${getLockPath(folder)} is not a lock of Orrery: move it away, or choose another folder with --data`,
        );
      if (await isHeldByOther(folder, lockText, machine)) throw createInUseError(folder, lockText);
      rmSync(getLockPath(folder), { force: true });
    }
  }

  /** Returns undefined if there is a lock file already, or another process replaces the new one at once. */
  static async #tryCreate(folder: string, owner: LockOwner): Promise<LockFile | undefined> {
    const file = await open(getLockPath(folder), 'wx').catch((error: unknown) => {
      if (getErrorCode(error) !== 'EEXIST') throw error;
    });
    if (file === undefined) return undefined;
    const lock = new LockFile(folder, owner, file);
    await lock.#write().catch((error: unknown) => {
      lock.remove();
      throw error;
    });
    if (!owner.isLease) return lock;
    // Processes that find a stale lock together may delete each other's new ones, so check again.
    await sleep(POLL_INTERVAL_MS);
    if (await lock.isStillHeld()) return lock;
    lock.remove();
    return undefined;
  }

  /** Whether this process still holds the lock. */
  async isStillHeld(): Promise<boolean> {
    // No links means that another process has deleted the file.
    if (!this.#owner.isLease) return fstatSync(this.#file.fd).nlink > 0;
    // Opening the file forces a network file system to ask the server, whereas a stat may be cached.
    const lockText = await readFile(getLockPath(this.#folder), 'latin1').catch(() => '');
    return lockText.includes(this.#owner.id);
  }

  remove(): void {
    clearInterval(this.#timer);
    if (readLock(this.#folder).includes(this.#owner.id)) rmSync(getLockPath(this.#folder), { force: true });
    this.#file.close().catch(() => {});
  }

  async #write(): Promise<void> {
    const { kernelId = MISSING_FIELD, id, isLease } = this.#owner;
    const renewalCount = isLease ? this.#renewalCount : MISSING_FIELD;
    const line = `${process.pid} ${readStartTime(process.pid)} ${kernelId} ${id} ${renewalCount}\n`;
    // Overwrite from the start. The line never gets shorter, so nothing of the old one remains.
    await this.#file.write(line, 0);
  }

  /** Ignores errors: if they persist, another process may take the lock, which `isStillHeld` reports. */
  async #renew(): Promise<void> {
    this.#renewalCount += 1;
    await this.#write().catch(() => {});
  }
}

/**
 * Whether the lock in `lockText` belongs to a live process. For a renewed lock, this waits up to one
 * lease for the file to change. Throws `StorageError` if only the owner's machine can tell.
 */
async function isHeldByOther(folder: string, lockText: string, machine: Machine): Promise<boolean> {
  const [pid, startTime, kernelId, , renewalCount] = lockText.trim().split(' ');
  // Version 0.1.0 wrote this lock. Only the PID can be checked, which does not work across containers.
  if (kernelId === undefined) return Number(pid) !== process.pid && isProcessRunning(Number(pid), startTime);
  // The owner ran on this kernel, and the caller found no live socket, so it has exited.
  if (kernelId === machine.kernelId) return false;
  if (renewalCount === MISSING_FIELD) {
    // On a local disk, a lock from another kernel is left over from before a reboot.
    if (machine.isFolderShared(folder)) throw createRemoteLockError(folder, lockText);
    return false;
  }
  for (let waitedMs = 0; waitedMs < machine.leaseMs; waitedMs += POLL_INTERVAL_MS) {
    await sleep(POLL_INTERVAL_MS);
    const currentText = readLock(folder);
    // A renewal or a new owner has changed the file, or else the owner has released it.
    if (currentText !== lockText) return currentText !== '';
  }
  return false;
}

/** Returns the content of the lock file, or an empty string if there is none. */
export function readLock(folder: string): string {
  return unlessSystemError(() => readFileSync(getLockPath(folder), 'latin1'), 'ENOENT') ?? '';
}
