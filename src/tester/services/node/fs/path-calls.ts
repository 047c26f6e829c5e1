import { constants } from 'node:fs';
import { posix } from 'node:path';
import { ServiceProcess } from '../process/service-process.ts';
import {
  type FileOptions,
  parseData,
  parseMode,
  parseOptions,
  parsePath,
  parseSize,
  parseStatOptions,
} from './arguments.ts';
import { createPathAttributeCalls } from './attribute-calls.ts';
import { type FileCall, type FileCalls, NextStep, withAllSteps } from './call-variants.ts';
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
    readStats(syscall, parsePath(pathArgument), parseStatOptions(options, syscall), find);
  return {
    ...createContentCalls(files, openFiles),
    ...createPathAttributeCalls(files),
    ...createFolderCalls(files, random),
    stat: (path, options) => stat('stat', path, options),
    // There are no symbolic links, so this differs from `stat` only in its errors.
    lstat: (path, options) => stat('lstat', path, options),
    access: (pathArgument, mode = constants.F_OK) => {
      const path = parsePath(pathArgument);
      runSystemCall('access', { path }, () => find(path).checkAccess(Number(mode)));
    },
    realpath: (pathArgument, options) => {
      const path = parsePath(pathArgument);
      runSystemCall('realpath', { path }, () => find(path));
      return encodeName(files.resolve(path), parseOptions(options));
    },
    link: (from, to) => {
      const paths = { path: parsePath(from, 'existingPath'), dest: parsePath(to, 'newPath') };
      runSystemCall('link', paths, () => files.link(files.resolve(paths.path), files.resolve(paths.dest)));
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
  { throwIfNoEntry }: FileOptions,
  find: (path: string) => TreeNode,
): Stats | undefined {
  const read = (): Stats => new Stats(find(path));
  return runSystemCall(syscall, { path }, throwIfNoEntry === false ? () => unlessMissing(read) : read);
}

/** The error for `rm` on a folder without `recursive`. Source: Node's `validateRmOptions`. */
function createFolderError(path: string): Error {
  const message = `Path is a directory: rm returned EISDIR (is a directory) ${path}`;
  return Object.assign(new Error(message), { code: 'ERR_FS_EISDIR', errno: 21, syscall: 'rm', path });
}

/** Implements the functions that read or write a whole file, given by path or descriptor. */
function createContentCalls(files: HostFiles, openFiles: OpenFiles): FileCalls {
  const withFile = <T>(
    file: unknown,
    { flag, mode }: FileOptions,
    callback: (descriptor: number) => T,
  ): T => {
    if (typeof file === 'number') return callback(file);
    const descriptor = openFiles.open(parsePath(file), flag, mode);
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
      const bytes = parseData(data, options.encoding);
      const write = (descriptor: number): void => {
        openFiles.write(descriptor, bytes, null);
        if (options.flush) openFiles.sync(descriptor, 'fsync');
      };
      if (typeof file === 'number') return write(file);
      // Until the next step, readers and a successor of the process find the file empty.
      const descriptor = openFiles.open(parsePath(file), options.flag ?? defaultFlag, options.mode);
      return new NextStep(() => {
        try {
          write(descriptor);
        } finally {
          openFiles.close(descriptor);
        }
      });
    };
  const readFile: FileCall = (file, options) => {
    const { encoding, flag = 'r' } = parseOptions(options);
    const bytes = withFile(file, { flag }, (descriptor) =>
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
        unwrapErrors(() => withAllSteps(createWriteFile(isExclusive ? 'wx' : 'w'))(paths.dest, bytes));
        const [source, copy] = [
          files.tree.find(files.resolve(paths.path)),
          files.tree.find(files.resolve(paths.dest)),
        ];
        if (copy.mode !== source.mode) files.setAttributes(copy, { mode: source.mode });
      });
    },
    truncate: (pathArgument, size) =>
      withFile(parsePath(pathArgument), { flag: 'r+' }, (descriptor) =>
        openFiles.truncate(descriptor, parseSize(size)),
      ),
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

function encodeName(name: string, { encoding }: FileOptions): Buffer | string {
  return decode(Buffer.from(name), encoding ?? 'utf8');
}

/** Like `mkdir -p`. Returns the first folder that it created, or undefined if all existed. */
function addWithParents(files: HostFiles, path: string, mode: number): string | undefined {
  if (path === '/') return undefined;
  const firstCreated = addWithParents(files, posix.dirname(path), mode);
  const existing = files.tree.findIfPresent(path);
  if (existing === undefined) files.add(path, 'folder', mode);
  else if (!(existing instanceof Folder)) throw new FileSystemError('ENOTDIR');
  return firstCreated ?? (existing === undefined ? path : undefined);
}

function listFolder(folder: Folder, path: string, isRecursive: boolean): readonly Dirent[] {
  folder.checkAccess(constants.R_OK);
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
      // Instead of options, callers may pass a mode.
      const { recursive, mode: modeArgument } =
        typeof options === 'object' ? parseOptions(options) : { mode: options };
      const mode = parseMode(modeArgument ?? 0o777);
      return runSystemCall('mkdir', { path }, () => {
        const absolutePath = files.resolve(path);
        if (!recursive) return void files.add(absolutePath, 'folder', mode);
        const existing = unlessMissing(() => tree.find(absolutePath));
        if (existing !== undefined && !(existing instanceof Folder)) throw new FileSystemError('EEXIST');
        return addWithParents(files, absolutePath, mode);
      });
    },
    mkdtemp: (prefix, options) => {
      const nameOptions = parseOptions(options);
      const suffix = Array.from(
        { length: SUFFIX_LENGTH },
        () => SUFFIX_CHARACTERS[random(SUFFIX_CHARACTERS.length)],
      );
      const path = `${parsePath(prefix, 'prefix')}${suffix.join('')}`;
      runSystemCall('mkdtemp', { path: `${prefix}XXXXXX` }, () =>
        files.add(files.resolve(path), 'folder', 0o700),
      );
      return encodeName(path, nameOptions);
    },
    readdir: (pathArgument, options) => {
      const path = parsePath(pathArgument);
      const { recursive = false, withFileTypes, encoding } = parseOptions(options);
      if (!/^utf-?8$/i.test(encoding ?? 'utf8'))
        throw ServiceProcess.running.refuse(
          `fs.readdir with the encoding ${encoding} is not simulated: read names as UTF-8`,
        );
      const entries = runSystemCall('scandir', { path }, () => listFolder(findFolder(path), path, recursive));
      return withFileTypes
        ? entries
        : entries.map((entry) => posix.relative(path, posix.join(entry.parentPath, entry.name)));
    },
    rmdir: (pathArgument, options) => {
      const { recursive } = parseOptions(options);
      const path = parsePath(pathArgument);
      runSystemCall('rmdir', { path }, () => {
        if (findFolder(path).names.length > 0 && !recursive) throw new FileSystemError('ENOTEMPTY');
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
