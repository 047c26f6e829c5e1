import { randomBytes, randomInt } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import type { LogEntry } from '../../../store/node/log-entry.ts';
import type { Engine, Recovery, RecoveryTarget } from './engine.ts';
import { getLockPath, LockFile, readLock } from './lock-file.ts';
import { type Machine, THIS_MACHINE } from './machine.ts';
import { hasOtherOwner, openOwnerSocket } from './owner-socket.ts';
import { createInUseError, toStorageError } from './storage-error.ts';

/** Two processes that start together see each other's sockets. Both back off for a random delay and retry. */
const MAX_ATTEMPTS = 4;
const MAX_RETRY_DELAY_MS = 150;

/** Exclusive access to a folder, held until `release` or process exit. */
export interface FolderLock {
  /** Rejects if the folder was taken or deleted. The node must then acknowledge nothing more. */
  readonly check: () => Promise<void>;
  /** For rare synchronous writes. Throws `StorageError` only if another process's lock is in the folder. */
  readonly checkSync: () => void;
  readonly release: () => void;
}

/**
 * Locks a data folder, so that only one process uses it. There are two mechanisms:
 * - A Unix socket in the folder excludes processes on this kernel, even in other containers. It goes dead
 * when its process does, so it needs no timeout.
 * - The file `lock` excludes other machines that share the folder.
 * @throws StorageError if the folder is locked by another process or is not writable
 */
export async function lockFolder(folder: string, machine: Machine = THIS_MACHINE): Promise<FolderLock> {
  const { kernelId } = machine;
  const lockId = randomBytes(8).toString('hex');
  let closeSocket: (() => void) | undefined;
  try {
    closeSocket = await claimOwnerSocket(folder, kernelId, lockId);
    const hasSocket = closeSocket !== undefined;
    const file = await LockFile.create(folder, machine, {
      // The kernel ID tells processes on the same kernel to rely on the socket, so it requires one.
      kernelId: hasSocket ? kernelId : undefined,
      id: lockId,
      isLease: !hasSocket || machine.isFolderShared(folder),
    });
    return {
      check: async () => {
        if (await file.isStillHeld()) return;
        // If the folder was deleted, this read throws ENOENT, which the caller recognizes.
        const lockText = await readFile(getLockPath(folder), 'latin1');
        // `isStillHeld` can fail transiently, for example when too many files are open.
        if (!lockText.includes(lockId)) throw createInUseError(folder, lockText);
      },
      checkSync: () => {
        const lockText = readLock(folder);
        if (lockText !== '' && !lockText.includes(lockId)) throw createInUseError(folder, lockText);
      },
      release: () => {
        file.remove();
        closeSocket?.();
      },
    };
  } catch (error) {
    closeSocket?.();
    throw toStorageError(error, folder);
  }
}

/**
 * Opens the socket that marks this process as the folder's owner.
 * @returns a function that closes the socket, or undefined if the file system does not support sockets
 * @throws StorageError if another live process has a socket there
 */
async function claimOwnerSocket(
  folder: string,
  kernelId: string,
  lockId: string,
): Promise<(() => void) | undefined> {
  for (let attempt = 1; ; attempt += 1) {
    const close = await openOwnerSocket(folder, kernelId, lockId);
    if (!(await hasOtherOwner(folder, kernelId, lockId))) return close;
    close?.();
    if (attempt === MAX_ATTEMPTS) throw createInUseError(folder, readLock(folder));
    await sleep(randomInt(MAX_RETRY_DELAY_MS));
  }
}

/**
 * Wraps an engine so that writes fail once another process has taken the folder. That can happen if
 * this process fails to renew its lock on a shared folder.
 */
export class LockedEngine implements Engine {
  readonly #engine: Engine;
  readonly #lock: FolderLock;

  constructor(engine: Engine, lock: FolderLock) {
    this.#engine = engine;
    this.#lock = lock;
  }

  recover(target?: RecoveryTarget): Promise<Recovery> {
    return this.#engine.recover(target);
  }

  /**
   * The check after the write is what guarantees durability: any later owner of the folder will see these
   * entries. The check before it only avoids damaging the new owner's files.
   */
  async write(firstIndex: number, entries: readonly LogEntry[]): Promise<void> {
    await this.#lock.check();
    await this.#engine.write(firstIndex, entries);
    await this.#lock.check();
  }

  /** Needs no check afterward, because a snapshot acknowledges no new entries. */
  async writeSnapshot(upTo: number, entries: Iterable<LogEntry>): Promise<void> {
    await this.#lock.check();
    await this.#engine.writeSnapshot(upTo, entries);
  }

  close(): Promise<void> {
    return this.#engine.close();
  }
}
