/** The errno and message for each error code, as Node reports them on Linux. */
const ERRORS = {
  EPERM: [-1, 'operation not permitted'],
  ENOENT: [-2, 'no such file or directory'],
  EIO: [-5, 'i/o error'],
  EBADF: [-9, 'bad file descriptor'],
  EACCES: [-13, 'permission denied'],
  EEXIST: [-17, 'file already exists'],
  ENOTDIR: [-20, 'not a directory'],
  EISDIR: [-21, 'illegal operation on a directory'],
  EINVAL: [-22, 'invalid argument'],
  EFBIG: [-27, 'file too large'],
  ENOSPC: [-28, 'no space left on device'],
  ENOTEMPTY: [-39, 'directory not empty'],
} as const;

type FileErrorCode = keyof typeof ERRORS;

/** An internal error of the simulated file system. `runSystemCall` converts it to a Node-style error. */
export class FileSystemError extends Error {
  readonly code: FileErrorCode;

  constructor(code: FileErrorCode) {
    super(code);
    this.code = code;
  }
}

/** The path arguments of a call, as the service passed them. */
interface CallPaths {
  readonly path?: string;
  readonly dest?: string;
}

/** Runs `callback`, and rethrows a `FileSystemError` in Node's format: `ENOENT: …, open 'x'`. */
export function runSystemCall<T>(syscall: string, paths: CallPaths, callback: () => T): T {
  try {
    return callback();
  } catch (error) {
    if (!(error instanceof FileSystemError)) throw error;
    const [errno, text] = ERRORS[error.code];
    const { path, dest } = paths;
    const pathText = path === undefined ? '' : ` '${path}'`;
    const destText = dest === undefined ? '' : ` -> '${dest}'`;
    const message = `${error.code}: ${text}, ${syscall}${pathText}${destText}`;
    throw Object.assign(new Error(message), { errno, code: error.code, syscall, ...paths });
  }
}
