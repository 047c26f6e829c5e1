import { LimitError } from '../lib/limits.ts';
import { EXIT } from './exit-status.ts';

/** An error that the user can fix, printed without a stack trace. It says what is wrong, and what to do. */
export class UserError extends Error {
  override readonly name: string = 'UserError';
  readonly status: (typeof EXIT)['badInput' | 'badUsage' | 'undecided'];

  constructor(status: UserError['status'], message: string) {
    super(message);
    this.status = status;
  }
}

/** A file that cannot be used. The message is `path:line:column: problem`, or `path: problem`. */
export class FileError extends UserError {
  readonly problem: string;
  /** `line:column`, unless the problem is with the whole file. */
  readonly position: string | undefined;

  constructor(
    { path, line, column = 1 }: { readonly path: string; readonly line?: number; readonly column?: number },
    problem: string,
  ) {
    const position = line === undefined ? undefined : `${line}:${column}`;
    super(EXIT.badInput, `${position === undefined ? path : `${path}:${position}`}: ${problem}`);
    this.problem = problem;
    this.position = position;
  }
}

/** Creates the error for an invalid flag or argument. */
export function badUsage(message: string): UserError {
  return new UserError(EXIT.badUsage, message);
}

/** Creates the error for a file, folder or address that cannot be used. */
export function badInput(message: string): UserError {
  return new UserError(EXIT.badInput, message);
}

/** Creates the error for work that could not be done, although its input may be right. */
export function undecided(message: string): UserError {
  return new UserError(EXIT.undecided, message);
}

/** Awaits code from another bundle, whose `UserError` is a different class, and rethrows that as ours. */
export async function convertUserErrors<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof Error && error.name === 'UserError' && 'status' in error)
      throw new UserError(error.status as UserError['status'], error.message);
    throw error;
  }
}

/** Calls `read`, and names the input if it is past a limit. */
export function withinLimits<T>(path: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof LimitError)) throw error;
    const { line, message } = error;
    throw new FileError(
      { path, ...(line !== undefined && { line }) },
      `${message}; check that this is the right input, or make it smaller`,
    );
  }
}
