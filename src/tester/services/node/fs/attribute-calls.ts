/** Implements the `fs` functions that set modes, owners and times. */
import { parseId, parseMode, parsePath, parseTime } from './arguments.ts';
import type { FileCall, FileCalls } from './call-variants.ts';
import { FileSystemError, runSystemCall } from './file-error.ts';
import type { HostFiles } from './host-files.ts';
import { type Attributes, OWNER_ID } from './inode.ts';
import type { OpenFiles } from './open-files.ts';

/** Converts the arguments after the path or descriptor. Throws a `FileSystemError` if they are not permitted. */
type ToAttributes = (...args: readonly unknown[]) => Partial<Attributes>;

const toMode: ToAttributes = (mode) => ({ mode: parseMode(mode) });

const toTimes: ToAttributes = (atime, mtime) => ({
  accessedAt: parseTime(atime),
  modifiedAt: parseTime(mtime),
});

/** A service is not root, so it cannot give a file away. -1 leaves an ID as it is. Source: chown(2). */
const toOwner: ToAttributes = (uid, gid) => {
  const ids = [parseId(uid, 'uid'), parseId(gid, 'gid')];
  if (ids.some((id) => id !== OWNER_ID && id !== -1)) throw new FileSystemError('EPERM');
  return {};
};

/** There are no symbolic links, so `lchown` and `lutimes` differ only in their errors. */
export function createPathAttributeCalls(files: HostFiles): FileCalls {
  const create =
    (syscall: string, toAttributes: ToAttributes): FileCall =>
    (pathArgument, ...args) => {
      const path = parsePath(pathArgument);
      runSystemCall(syscall, { path }, () =>
        files.setAttributes(files.tree.find(files.resolve(path)), toAttributes(...args)),
      );
    };
  return {
    chmod: create('chmod', toMode),
    chown: create('chown', toOwner),
    lchown: create('lchown', toOwner),
    utimes: create('utime', toTimes),
    lutimes: create('lutime', toTimes),
  };
}

export function createDescriptorAttributeCalls(files: HostFiles, openFiles: OpenFiles): FileCalls {
  const create =
    (syscall: string, toAttributes: ToAttributes): FileCall =>
    (fd, ...args) => {
      const { inode } = openFiles.get(fd as number, syscall);
      runSystemCall(syscall, {}, () => files.setAttributes(inode, toAttributes(...args)));
    };
  return {
    fchmod: create('fchmod', toMode),
    fchown: create('fchown', toOwner),
    futimes: create('futime', toTimes),
  };
}
