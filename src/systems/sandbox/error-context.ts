/** Turns what a user's code has thrown into an error that says where and when that happened. */

import { InvariantError } from '../../base/lib/assert.ts';
import { completeCause } from '../../base/lib/error-cause.ts';
import type { LoadedCode } from '../../scenario/protocol-program.ts';
import { CustomProtocolError, type ErrorOrigin, ProcessEndError } from './custom-protocol-error.ts';
import { formatValue } from './globals/format-value.ts';
import { TracerError } from './tracer-error.ts';

const MAX_FRAMES = 6;
const MAX_CAUSES = 4;

/** What the simulator knows of an error beyond its message. It is put into words only if nobody catches that. */
const details = new WeakMap<object, readonly (() => string)[]>();

export function addErrorDetail(error: unknown, describe: () => string): void {
  if (typeof error === 'object' && error !== null)
    details.set(error, [...(details.get(error) ?? []), describe]);
}

/** Returns lines on an uncaught error of a service: its causes, its peer and its stack. */
export function listErrorDetails(error: unknown): readonly string[] {
  const chain: Error[] = [];
  for (let next = error; isError(next) && chain.length < MAX_CAUSES; next = (next as Error).cause)
    chain.push(next as Error);
  const frames = `${chain[0]?.stack}`.split('\n').filter((line) => /^\s+at .*:\d+:\d+\)?$/.test(line));
  // A stack without a frame of the service is the simulator's own.
  const isOfService = frames.every((frame) => !/(?:\(| at (?:async )?)(?:\/|file:|node:)/.test(frame));
  return [
    ...chain.flatMap((link, index) => [
      ...(index === 0 ? [] : [`caused by: ${link.message}`]),
      ...(details.get(link) ?? []).map((describe) => describe()).reverse(),
    ]),
    ...(isOfService && frames.length > 1 ? frames.slice(0, MAX_FRAMES).map((frame) => frame.trim()) : []),
  ];
}

export function addErrorContext(
  error: unknown,
  code: LoadedCode,
  origin: ErrorOrigin,
  lines: readonly string[] = [],
): Error {
  // A failure of the simulator must not be blamed on the user's code.
  if (error instanceof InvariantError || error instanceof TracerError) return error;
  const innerErrors = listInnerErrors(error);
  const location = [error, ...innerErrors].map(code.locateError).find((text) => text !== '');
  const locationText = location === undefined ? '' : ` (${location})`;
  const description = isError(error)
    ? [getMessage(error), ...new Set(innerErrors.map(getMessage))].join('; ')
    : `it threw, or rejected a promise with, ${formatValue(error)}; an Error would name its line`;
  const problem = [`${description}${locationText}`, ...lines].join('\n  ');
  const facts = error instanceof CustomProtocolError || error instanceof ProcessEndError ? error.facts : {};
  // Further lines of a message have values, such as a failed comparison. The location tells enough without them.
  const cause = [
    location === undefined ? description : `${description.trim().split('\n', 1)}${locationText}`,
  ];
  return new CustomProtocolError(
    problem,
    { cause, ...facts, origin, place: location ?? facts.place },
    { cause: error },
  );
}

/** Whether an error from `addErrorContext` is the program's own, and not misuse or a failed assertion. */
export function isProgramError(error: unknown): error is CustomProtocolError {
  return error instanceof CustomProtocolError && !(error.cause instanceof CustomProtocolError);
}

/** Formats an error as one line, with the program's whole message and without its stack. */
export function summarizeError(error: CustomProtocolError): string {
  const { end, cause = [], lastOutput = [] } = error.facts;
  const lines = error.message.split('\n');
  // The first line on a command only has its exit status.
  if (end !== undefined) return [lines[0], ...completeCause(cause, lastOutput)].join(': ');
  const count = isProgramError(error) ? `${getMessage(error.cause)}`.split('\n').length : 1;
  return lines
    .slice(0, count)
    .join('\n')
    .replaceAll(/\s*\n\s*/g, ' ');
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
