/** Turns what a user's code has thrown into an error that says where and when that happened. */
import { InvariantError } from '../../base/lib/assert.ts';
import type { LoadedCode } from '../../sim/scenario/protocol-program.ts';
import { CustomProtocolError } from './custom-protocol-error.ts';
import { formatValue } from './globals/format-value.ts';

/** @param hostAndTick such as `node 3, tick 120` */
export function addErrorContext(error: unknown, code: LoadedCode, hostAndTick: string): Error {
  // A bug in the simulator must not be blamed on the user's code.
  if (error instanceof InvariantError) return error;
  const innerErrors = listInnerErrors(error);
  const location = [error, ...innerErrors].map(code.locateError).find((text) => text !== '');
  const locationText = location === undefined ? '' : ` (${location})`;
  const description = isError(error)
    ? [getMessage(error), ...new Set(innerErrors.map(getMessage))].join('; ')
    : `it threw, or rejected a promise with, ${formatValue(error)}; an Error would name its line`;
  return new CustomProtocolError(`${hostAndTick}: ${description}${locationText}`, { cause: error });
}

/** Whether an error from `addErrorContext` is the program's own, and not misuse or a failed assertion. */
export function isProgramError(error: unknown): error is CustomProtocolError {
  return error instanceof CustomProtocolError && !(error.cause instanceof CustomProtocolError);
}

function isError(value: unknown): boolean {
  return typeof value === 'object' && value !== null && 'message' in value;
}

/** Returns the inner errors of an `AggregateError`, or an empty array for any other error. */
function listInnerErrors(error: unknown): readonly unknown[] {
  const { errors } = (error ?? {}) as Partial<AggregateError>;
  return Array.isArray(errors) ? errors : [];
}

/** Avoids `instanceof Error`, which fails for errors from the program's own JavaScript context. */
export function getMessage(error: unknown): string {
  const { message = String(error) } = (error ?? {}) as Partial<Error>;
  return message;
}
