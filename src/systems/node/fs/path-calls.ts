import { constants } from 'node:fs';
import { posix } from 'node:path';
import { ServiceProcess } from '../process/service-process.ts';
import { type FileOptions, parseData, parseOptions, parsePath } from './arguments.ts';
import type { FileCall, FileCalls } from './call-variants.ts';
import { FileSystemError, runSystemCall } from './file-error.ts';
import { Folder, type TreeNode } from './folder.ts';
import type { HostFiles } from './host-files.ts';
import type { OpenFiles } from './open-files.ts';
import { Dirent, Stats } from './stats.ts';

/** `mkdtemp` appends a random suffix made of these characters. */
const SUFFIX_CHARACTERS = 'abcdefghijklmnopqrstuvwxyz0123456789';
const SUFFIX_LENGTH = 6;

/**
 * Implements the `fs` functions that take a path, such as `stat`, `readFile` and `mkdir`, on the simulated
 * file system. All are synchronous; `createFs` derives the callback and promise variants.
 */
export function createPathCalls(
  files: HostFiles,
  openFiles: OpenFiles,
  random: (limit: number) => number,
): FileCalls {
  const { tree } = files;
  const find = (path: string): TreeNode => tree.find(files.resolve(path));
  const stat = (syscall: string, pathArgument: unknown, options: unknown): Stats | undefined =>
    readStats(syscall, parsePath(pathArgument), parseOptions(options), find);
  return {
    ...createContentCalls(openFiles),
    ...createFolderCalls(files, random),
    stat: (path, options) => stat('stat', path, options),
    // There are no symbolic links, so this differs from `stat` only in its errors.
    lstat: (path, options) => stat('lstat', path, options),
    access: (pathArgument, mode = constants.F_OK) => {
      const path = parsePath(pathArgument);
      runSystemCall('access', { path }, () => {
        const checksExecute = (Number(mode) & constants.X_OK) !== 0;
        // No simulated file is executable.
        if (!(find(path) instanceof Folder) && checksExecute) throw new FileSystemError('EACCES');
      });
    },
    realpath: (pathArgument) => {
      const path = parsePath(pathArgument);
      return runSystemCall('realpath', { path }, () => tree.getPath(find(path)));
    },
    rename: (from, to) => {
      const paths = { path: parsePath(from, 'oldPath'), dest: parsePath(to, 'newPath') };
      runSystemCall('rename', paths, () => files.move(files.resolve(paths.path), files.resolve(paths.dest)));
    },
    unlink: (pathArgument) => {
      const path = parsePath(pathArgument);
      runSystemCall('unlink', { path }, () => {
        if (find(path) instanceof Folder) throw new FileSystemError('EISDIR');
        files.remove(files.resolve(path));
      });
    },
    rm: (pathArgument, options) => {
      const path = parsePath(pathArgument);
      const { force = false, recursive = false } = parseOptions(options);
      if (force && stat('lstat', path, { throwIfNoEntry: false }) === undefined) return;
      // Node calls lstat first, so a missing file is reported under that name.
      const node = runSystemCall('lstat', { path }, () => find(path));
      if (node instanceof Folder && !recursive) throw createFolderError(path);
      runSystemCall('rm', { path }, () => files.remove(files.resolve(path)));
    },
  };
}

function readStats(
  syscall: string,
  path: string,
  { bigint, throwIfNoEntry }: FileOptions,
  find: (path: string) => TreeNode,
): Stats | undefined {
  if (bigint)
    throw ServiceProcess.running.refuse(`fs.${syscall} with bigint is not simulated: leave bigint out`);
  const read = (): Stats => new Stats(find(path));
  return runSystemCall(syscall, { path }, throwIfNoEntry === false ? () => unlessMissing(read) : read);
}

/** The error for `rm` on a folder without `recursive`. Source: Node's `validateRmOptions`. */
function createFolderError(path: string): Error {
  const message = `Path is a directory: rm returned EISDIR (is a directory) ${path}`;
  return Object.assign(new Error(message), { code: 'ERR_FS_EISDIR', errno: 21, syscall: 'rm', path });
}

/** Implements the functions that read or write a whole file, given by path or descriptor. */
function createContentCalls(openFiles: OpenFiles): FileCalls {
  const withFile = <T>(file: unknown, flag: unknown, callback: (descriptor: number) => T): T => {
    if (typeof file === 'number') return callback(file);
    const descriptor = openFiles.open(parsePath(file), flag);
    try {
      return callback(descriptor);
    } finally {
      openFiles.close(descriptor);
    }
  };
  const createWriteFile =
    (defaultFlag: string): FileCall =>
    (file, data, optionsArgument) => {
      const options = parseOptions(optionsArgument);
      if (options.flush)
        throw ServiceProcess.running.refuse(
          'fs.writeFile with flush is not simulated: open the file, write, and await sync()',
        );
      const bytes = parseData(data, options.encoding);
      withFile(file, options.flag ?? defaultFlag, (descriptor) => openFiles.write(descriptor, bytes, null));
    };
  const readFile: FileCall = (file, options) => {
    const { encoding, flag = 'r' } = parseOptions(options);
    const bytes = withFile(file, flag, (descriptor) =>
      openFiles.read(descriptor, Number.POSITIVE_INFINITY, null),
    );
    return decode(bytes, encoding);
  };
  return {
    readFile,
    writeFile: createWriteFile('w'),
    appendFile: createWriteFile('a'),
    copyFile: (from, to, mode = 0) => {
      const paths = { path: parsePath(from, 'src'), dest: parsePath(to, 'dest') };
      runSystemCall('copyfile', paths, () => {
        const bytes = unwrapErrors(() => readFile(paths.path));
        const isExclusive = (Number(mode) & constants.COPYFILE_EXCL) !== 0;
        unwrapErrors(() => createWriteFile(isExclusive ? 'wx' : 'w')(paths.dest, bytes));
      });
    },
    truncate: (pathArgument, size = 0) =>
      withFile(parsePath(pathArgument), 'r+', (descriptor) => openFiles.truncate(descriptor, Number(size))),
  };
}

/** Turns a nested call's error back into a `FileSystemError`, so the outer call can report its own paths. */
function unwrapErrors<T>(callback: () => T): T {
  try {
    return callback();
  } catch (error) {
    const { code } = error as { readonly code?: FileSystemError['code'] };
    throw code === undefined ? error : new FileSystemError(code);
  }
}

function decode(bytes: Buffer, encoding: FileOptions['encoding']): Buffer | string {
  return typeof encoding === 'string' && encoding !== 'buffer' ? bytes.toString(encoding) : bytes;
}

/** Like `mkdir -p`. Returns the first folder that it created, or undefined if all existed. */
function addWithParents(files: HostFiles, path: string): string | undefined {
  if (path === '/') return undefined;
  const firstCreated = addWithParents(files, posix.dirname(path));
  const existing = files.tree.findIfPresent(path);
  if (existing === undefined) files.add(path, 'folder');
  else if (!(existing instanceof Folder)) throw new FileSystemError('ENOTDIR');
  return firstCreated ?? (existing === undefined ? path : undefined);
}

function listFolder(folder: Folder, path: string, isRecursive: boolean): readonly Dirent[] {
  return folder.names.flatMap((name) => {
    const node = folder.get(name);
    if (node === undefined) return [];
    const descendants =
      isRecursive && node instanceof Folder ? listFolder(node, posix.join(path, name), isRecursive) : [];
    return [new Dirent(name, path, node), ...descendants];
  });
}

/** Implements the functions that create, list and remove folders. */
function createFolderCalls(files: HostFiles, random: (limit: number) => number): FileCalls {
  const { tree } = files;
  const findFolder = (path: string): Folder => {
    const node = tree.find(files.resolve(path));
    if (!(node instanceof Folder)) throw new FileSystemError('ENOTDIR');
    return node;
  };
  return {
    mkdir: (pathArgument, options) => {
      const path = parsePath(pathArgument);
      // Instead of options, callers may pass a mode, which is ignored.
      const { recursive } = typeof options === 'object' ? parseOptions(options) : {};
      return runSystemCall('mkdir', { path }, () => {
        const absolutePath = files.resolve(path);
        if (!recursive) return void files.add(absolutePath, 'folder');
        const existing = unlessMissing(() => tree.find(absolutePath));
        if (existing !== undefined && !(existing instanceof Folder)) throw new FileSystemError('EEXIST');
        return addWithParents(files, absolutePath);
      });
    },
    mkdtemp: (prefix, options) => {
      // The options are only validated.
      parseOptions(options);
      const suffix = Array.from(
        { length: SUFFIX_LENGTH },
        () => SUFFIX_CHARACTERS[random(SUFFIX_CHARACTERS.length)],
      );
      const path = `${parsePath(prefix, 'prefix')}${suffix.join('')}`;
      runSystemCall('mkdtemp', { path: `${prefix}XXXXXX` }, () => files.add(files.resolve(path), 'folder'));
      return path;
    },
    readdir: (pathArgument, options) => {
      const path = parsePath(pathArgument);
      const { recursive = false, withFileTypes, encoding } = parseOptions(options);
      if (encoding === 'buffer')
        throw ServiceProcess.running.refuse('fs.readdir of buffers is not simulated: read names as text');
      const entries = runSystemCall('scandir', { path }, () => listFolder(findFolder(path), path, recursive));
      return withFileTypes
        ? entries
        : entries.map((entry) => posix.relative(path, posix.join(entry.parentPath, entry.name)));
    },
    rmdir: (pathArgument) => {
      const path = parsePath(pathArgument);
      runSystemCall('rmdir', { path }, () => {
        if (findFolder(path).names.length > 0) throw new FileSystemError('ENOTEMPTY');
        files.remove(files.resolve(path));
      });
    },
  };
}

/** Returns the result of `find`, or undefined if it fails with ENOENT. */
function unlessMissing<T>(find: () => T): T | undefined {
  try {
    return find();
  } catch (error) {
    if (error instanceof FileSystemError && error.code === 'ENOENT') return undefined;
    throw error;
  }
}
