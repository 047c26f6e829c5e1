import { readdirSync, renameSync, rmSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { openDescriptor } from '../../../base/os/open-descriptor.ts';

/** The limit on a Unix socket path is 107 bytes on Linux and 103 on macOS. */
const MAX_PATH_BYTES = 103;
const TEMPORARY_SUFFIX = '.partial';

/** `kernelId` identifies this boot of the machine. `lockId` is random, and new for each `lockFolder`. */
const formatSocketName = (kernelId: string, lockId: string): string => `lock-${kernelId}-${lockId}`;

/**
 * Marks this process as the owner of a data folder by listening on a Unix socket in it. When the process
 * dies, the kernel refuses connections to the socket, so others can tell that the lock is stale. Unlike a PID
 * check, this works across containers, because socket files do not belong to a PID or network namespace.
 * @returns a function that closes the socket, or undefined if the file system does not support sockets
 */
export async function openOwnerSocket(
  folder: string,
  kernelId: string,
  lockId: string,
): Promise<(() => void) | undefined> {
  const server = createServer((socket) => void socket.destroy());
  const path = join(folder, formatSocketName(kernelId, lockId));
  const temporaryName = formatSocketName(kernelId, lockId) + TEMPORARY_SUFFIX;
  try {
    await withShortPath(folder, temporaryName, (shortPath) => {
      return new Promise((resolve, reject) => {
        server.once('error', reject);
        // Connecting needs write permission, and the next owner may run as another user.
        server.listen({ path: shortPath, writableAll: true }, () => resolve(undefined));
      });
    });
    // Only now does it get its final name: until it listens, it refuses connections and would look stale.
    renameSync(join(folder, temporaryName), path);
  } catch {
    server.close();
    return undefined;
  }
  server.unref();
  return () => {
    server.close();
    rmSync(path, { force: true });
  };
}

/** Whether the folder has a live owner socket other than that of `lockId`. Deletes stale ones on the way. */
export async function hasOtherOwner(folder: string, kernelId: string, lockId: string): Promise<boolean> {
  // A socket of another kernel refuses connections even if its owner is alive. `LockFile` covers those.
  const names = readdirSync(folder).filter((name) => name.startsWith(formatSocketName(kernelId, '')));
  const otherNames = names.filter(
    (name) => !name.endsWith(TEMPORARY_SUFFIX) && name !== formatSocketName(kernelId, lockId),
  );
  for (const name of otherNames) {
    if (await withShortPath(folder, name, hasListener)) return true;
    rmSync(join(folder, name), { force: true });
  }
  return false;
}

/** Whether a process listens on the socket. A paused or busy one counts: the kernel accepts for it. */
function hasListener(path: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ path });
    socket.once('connect', () => {
      socket.destroy();
      resolve(true);
    });
    // Any other error proves nothing, so assume that the owner is alive.
    socket.once('error', (error: NodeJS.ErrnoException) =>
      resolve(error.code !== 'ECONNREFUSED' && error.code !== 'ENOENT'),
    );
  });
}

/** Calls `callback` with a path to `folder/name` that fits a socket address, through `/proc` if needed. */
async function withShortPath<T>(
  folder: string,
  name: string,
  callback: (path: string) => Promise<T>,
): Promise<T> {
  const path = join(folder, name);
  if (Buffer.byteLength(path) <= MAX_PATH_BYTES) return callback(path);
  using opened = openDescriptor(folder, 'r');
  return await callback(`/proc/self/fd/${opened.fd}/${name}`);
}
