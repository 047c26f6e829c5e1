import { CustomProtocolError } from '../hosted/protocol/custom-protocol-error.ts';
import { ScenarioError } from '../scenario/scenario-error.ts';
import { UserError } from './user-error.ts';

/** Wraps an unexpected error, which indicates a bug in Orrery, with the command that reproduces it. */
export class InternalError extends Error {
  override readonly name = 'InternalError';
  readonly command: string;

  constructor(cause: unknown, command: string) {
    super(`a bug in Orrery; please report it with: ${command}`, { cause });
    this.command = command;
  }

  /**
   * Calls `work`, wrapping anything it throws in an `InternalError`, except for errors that the user can fix.
   */
  static guard<T>(command: string, work: () => T): T {
    try {
      return work();
    } catch (error) {
      if (isUserFault(error) || error instanceof InternalError) throw error;
      throw new InternalError(error, command);
    }
  }
}

/** Whether the user can fix the error, in which case its message is printed without a stack trace. */
export function isUserFault(error: unknown): error is UserError | ScenarioError | CustomProtocolError {
  return error instanceof UserError || error instanceof ScenarioError || error instanceof CustomProtocolError;
}
