/** Errors of the operating system, in words for the user. */

import { badInput } from './user-error.ts';

/** An error of the operating system, as Node reports it. */
export interface SystemError extends Error {
  readonly code: string;
  readonly syscall?: string;
}

/** Checks properties instead of the class, which differs in the sandbox of a test runner. */
export function isSystemError(error: unknown): error is SystemError {
  const { code, message } = (error ?? {}) as Partial<SystemError>;
  return typeof code === 'string' && typeof message === 'string';
}

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'no such file or folder',
  EACCES: 'permission denied',
  EPERM: 'permission denied',
  EISDIR: 'it is a folder',
  ENOTDIR: 'a part of its path is not a folder',
  ELOOP: 'its symbolic links form a loop',
  ENAMETOOLONG: 'the name is too long',
  ENOSPC: 'no space is left on the device',
  EROFS: 'the file system is read-only',
  EEXIST: 'something else has that name',
  EADDRINUSE: 'another program uses it',
};

/** Describes the error of a system call, without the path. */
export function describeSystemError(error: SystemError): string {
  if (error.code === 'ENOENT' && error.syscall === 'mkdir') return 'no folder can be created there';
  return REASONS[error.code] ?? error.code;
}

/**
 * Calls `work`, and turns an error of the operating system into one for the user.
 * @param formatMessage gets the reason, such as `permission denied`
 */
export function explainSystemError<T>(work: () => T, formatMessage: (reason: string) => string): T {
  try {
    return work();
  } catch (error) {
    throw isSystemError(error) ? badInput(formatMessage(describeSystemError(error))) : error;
  }
}

/** The same for writing a file. @param advice what the user can do, such as `choose another file with --out FILE` */
export function explainFailedWrite<T>(path: string, advice: string, write: () => T): T {
  return explainSystemError(write, (reason) => `${path}: cannot be written, ${reason}; ${advice}`);
}
