import { EXIT } from '../../base/os/exit-status.ts';
import { runInMacrotask } from '../../base/os/run-in-macrotask.ts';
import { UserError } from '../../base/os/user-error.ts';
import { ScenarioError } from '../../scenario/scenario-error.ts';
import { toShortage } from '../../systems/process/shortage.ts';
import { CustomProtocolError } from '../../systems/sandbox/custom-protocol-error.ts';
import { TracerError } from '../../systems/sandbox/tracer-error.ts';

/** Wraps an unexpected error, which indicates a bug in Orrery, with the command that reproduces it. */
export class InternalError extends Error {
  override readonly name = 'InternalError';
  readonly command: string;

  constructor(cause: unknown, command: string) {
    super(`a bug in Orrery; keep your input files and this command, which reproduce it: ${command}`, {
      cause,
    });
    this.command = command;
  }

  /** Calls `work`, wrapping anything it throws in an `InternalError`, unless the user can fix it. */
  static guard<T>(command: string, work: () => T): T {
    try {
      return work();
    } catch (thrown) {
      const error = toShortage(thrown);
      if (isUserError(error) || error instanceof InternalError) throw error;
      throw new InternalError(error, command);
    }
  }
}

/**
 * Runs a simulation under `InternalError.guard`, and outside any promise callback, since simulated services
 * drain the microtask queue themselves.
 */
export function runGuarded<T>(command: string, simulate: () => T): Promise<T> {
  return runInMacrotask(() => InternalError.guard(command, simulate));
}

/** Whether the user can fix the error, in which case its message is printed without a stack trace. */
export function isUserError(
  error: unknown,
): error is UserError | ScenarioError | CustomProtocolError | TracerError {
  return [UserError, ScenarioError, CustomProtocolError, TracerError].some((type) => error instanceof type);
}

/** Returns the exit status for an error that the user can fix. */
export function getErrorStatus(error: Error): UserError['status'] {
  if (error instanceof UserError) return error.status;
  return error instanceof TracerError ? EXIT.undecided : EXIT.badInput;
}
