import { EXIT } from './exit-status.ts';

/** An error that the user can correct. The message says what is wrong and what is allowed. */
export class UserError extends Error {
  override readonly name: string = 'UserError';
  readonly status: typeof EXIT.badInput | typeof EXIT.badUsage;

  constructor(
    status: typeof EXIT.badInput | typeof EXIT.badUsage,
    message: string,
    options?: { readonly cause: unknown },
  ) {
    super(message, options);
    this.status = status;
  }
}

/** An invalid flag or argument. */
export function badUsage(message: string): UserError {
  return new UserError(EXIT.badUsage, message);
}

/** A file that cannot be read, parsed or written. */
export function badInput(message: string, options?: { readonly cause: unknown }): UserError {
  return new UserError(EXIT.badInput, message, options);
}

/** Awaits code from another bundle. The two share no classes, so a `UserError` from there is recreated here. */
export async function convertUserErrors<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof Error && error.name === 'UserError' && 'status' in error)
      throw new UserError(error.status as UserError['status'], error.message);
    throw error;
  }
}
