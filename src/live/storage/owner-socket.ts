import { closeSync, openSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';

/** Maximum length of a socket path: 107 bytes on Linux, 103 on macOS. */
const MAX_PATH_BYTES = 103;

const formatSocketName = (kernel: string, id: string): string => `lock-${kernel}-${id}`;

/**
 * Listens on a Unix socket in a folder until this process ends, for whatever reason. The kernel then refuses
 * connections to it. This works across containers that share the folder, whatever their process numbers, since
 * sockets in a file system belong to no network namespace.
 * @returns a function that closes the socket; undefined if the file system has no sockets
 */
export async function openOwnerSocket(
  folder: string,
  kernel: string,
  id: string,
): Promise<(() => void) | undefined> {
  const server = createServer((socket) => void socket.destroy());
  const path = join(folder, formatSocketName(kernel, id));
  const partial = `${formatSocketName(kernel, id)}.partial`;
  try {
    await withShortPath(folder, partial, (shortPath) => {
      return new Promise((resolve, reject) => {
        server.once('error', reject);
        server.listen({ path: shortPath, writableAll: true }, () => resolve(undefined));
      });
    });
    // A socket that is bound but does not listen yet refuses connections, like one without a process. So it
    // gets its final name once it listens.
    renameSync(join(folder, partial), path);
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

/**
 * Removes the sockets of processes that have ended.
 * @returns whether a running process other than `id` has one
 */
export async function hasOtherOwner(folder: string, kernel: string, id: string): Promise<boolean> {
  const names = readdirSync(folder).filter((name) => name.startsWith(formatSocketName(kernel, '')));
  const others = names.filter((name) => !name.endsWith('.partial') && name !== formatSocketName(kernel, id));
  for (const name of others) {
    if (await withShortPath(folder, name, hasListener)) return true;
    rmSync(join(folder, name), { force: true });
  }
  return false;
}

/** Paused and busy processes count as running, since the kernel accepts the connection for them. */
function hasListener(path: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ path });
    socket.once('connect', () => {
      socket.destroy();
      resolve(true);
    });
    socket.once('error', (error: NodeJS.ErrnoException) =>
      resolve(error.code !== 'ECONNREFUSED' && error.code !== 'ENOENT'),
    );
  });
}

/** Calls `act` with a path to a file of a folder that is short enough for a socket. */
async function withShortPath<T>(folder: string, name: string, act: (path: string) => Promise<T>): Promise<T> {
  const path = join(folder, name);
  if (Buffer.byteLength(path) <= MAX_PATH_BYTES) return act(path);
  const folderDescriptor = openSync(folder, 'r');
  try {
    return await act(`/proc/self/fd/${folderDescriptor}/${name}`);
  } finally {
    closeSync(folderDescriptor);
  }
}
