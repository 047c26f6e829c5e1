/** Thrown when a user's command is invalid or its program cannot start. The message says how to fix it. */
export class ProgramError extends Error {
  override readonly name = 'ProgramError';
}
