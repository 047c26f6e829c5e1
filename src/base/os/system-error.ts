/** Turns operating system errors into readable messages. */

import { badInput } from './user-error.ts';

/** An error from a system call, as Node reports it. */
export interface SystemError extends Error {
  readonly code: string;
  readonly syscall?: string;
}

/** Duck-typed, because `instanceof Error` fails inside a test runner's `vm` context. */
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

/** Returns a short description such as `permission denied`, without the path. */
export function describeSystemError(error: SystemError): string {
  if (error.code === 'ENOENT' && error.syscall === 'mkdir') return 'no folder can be created there';
  return REASONS[error.code] ?? error.code;
}

/**
 * Calls `work`, converting a system error to a `UserError`.
 * @param formatMessage builds the message from a reason such as `permission denied`
 */
export function explainSystemError<T>(work: () => T, formatMessage: (reason: string) => string): T {
  try {
    return work();
  } catch (error) {
    throw isSystemError(error) ? badInput(formatMessage(describeSystemError(error))) : error;
  }
}

/** Calls `work`, converting a system error to a `UserError` such as `path: permission denied`. */
export function explainFileError<T>(path: string, work: () => T): T {
  return explainSystemError(work, (reason) => `${path}: ${reason}`);
}

/**
 * Calls `write`, converting a system error to a `UserError` saying that `path` cannot be written.
 * @param advice what the user can do, such as `choose another file with --out FILE`
 */
export function explainFailedWrite<T>(path: string, advice: string, write: () => T): T {
  return explainSystemError(write, (reason) => `${path}: cannot be written, ${reason}; ${advice}`);
}

/** Returns undefined if a system call of `work` fails. With a `code`, such as `ENOENT`, any other failure is thrown. */
export function unlessSystemError<T>(work: () => T, code?: string): T | undefined {
  try {
    return work();
  } catch (error) {
    if (isSystemError(error) && (code === undefined || error.code === code)) return undefined;
    throw error;
  }
}
