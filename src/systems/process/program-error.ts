/** Thrown when a user's command is invalid or its program cannot start. The message says how to fix it. */
export class ProgramError extends Error {
  override readonly name = 'ProgramError';
}

/** The `prepare` command of a service has failed. */
export class PrepareError extends ProgramError {
  /** How the command ended, and its last output. */
  readonly failure: string;

  constructor(words: readonly string[], failure: string) {
    super(`prepare: ${words.join(' ')}: ${failure}`);
    this.failure = failure;
  }
}
