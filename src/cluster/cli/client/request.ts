/** Shared by the client commands (`get`, `put`, …): creates the client, and prints its responses. */

import { readFileSync } from 'node:fs';
import { setFlagsFromString } from 'node:v8';
import { type Json, stringifyDeep } from '../../../base/lib/json.ts';
import { requireShallow } from '../../../base/lib/limits.ts';
import { parseTypedValue } from '../../../base/lib/typed-value.ts';
import { EXIT, type ExitStatus } from '../../../base/os/exit-status.ts';
import { explainFileError } from '../../../base/os/system-error.ts';
import { badInput, badUsage, UserError, withinLimits } from '../../../base/os/user-error.ts';
import type { Answer } from '../../client/answer.ts';
import {
  ADVICE_TEXTS,
  type Advice,
  isUnansweredWrite,
  mayEndByItself,
  OptionsError,
  UnansweredError,
  UnreachableError,
} from '../../client/errors.ts';
import { LIMITS } from '../../server/limits.ts';
import { findLossyNumber } from '../../server/rest/lossy-number.ts';
import { readEnvironmentVariable } from '../environment.ts';
import { CommandClient } from './command-client.ts';
import { err, out } from './escaped-output.ts';
import { hasField } from './format-responses.ts';

export interface ClientFlags {
  /** Comma-separated node addresses. */
  readonly at: string;
  readonly token: string | undefined;
  /** Path of the CA certificate in PEM format, for a cluster that uses TLS. */
  readonly tlsCa: string | undefined;
}

/** Creates a client from the flags, falling back to environment variables, or throws a `UserError`. */
export function createClient(
  {
    at,
    token = readEnvironmentVariable('ORRERY_TOKEN'),
    tlsCa = readEnvironmentVariable('ORRERY_TLS_CA'),
  }: ClientFlags,
  options: { readonly connections?: number } = {},
): CommandClient {
  if (at.includes('@'))
    throw badUsage('--at contains an @; allowed: host:port, with the token in --token or ORRERY_TOKEN');
  const nodes = at.split(',').map((address) => address.trim());
  try {
    const ca =
      tlsCa === undefined
        ? undefined
        : explainFileError(`--tls-ca ${tlsCa}`, () => readFileSync(tlsCa, 'utf8'));
    // V8 would optimize undici's parser at the first response, which takes as long as the rest of the command.
    setFlagsFromString('--wasm-tiering-budget=1000000000');
    return new CommandClient({ nodes, token, ca, ...options });
  } catch (error) {
    throw error instanceof OptionsError ? badUsage(`--at: ${error.message}`) : error;
  }
}

/** Sends a request, and prints the response. Throws a `UserError` if no node can be reached. */
export async function sendAndPrint(client: CommandClient, send: () => Promise<Answer>): Promise<ExitStatus> {
  return printResponse(client, await withRequestErrors(send));
}

/** Implements `status`, `nodes` and `ring`. A stuck node answers them too, so its advice follows any response. */
export async function printState(
  client: CommandClient,
  path: string,
  formatBody?: FormatBody,
): Promise<ExitStatus> {
  const answer = await withRequestErrors(() => client.ask('GET', path));
  const status = await printResponse(client, answer, formatBody);
  if (status === EXIT.ok) await client.printAdvice(answer.address);
  return status;
}

/** Prints a response to stdout, or its error to stderr, and returns the matching exit status. */
export async function printResponse(
  client: CommandClient,
  { status, body, address }: Answer,
  formatBody?: FormatBody,
): Promise<ExitStatus> {
  const problem = findProblemMessage(body);
  if (problem === undefined) out.line(formatResponse(body, formatBody));
  else err.line(problem);
  if (status >= 500) await client.printAdvice(address, problem);
  return hasUnknownOutcome(body) ? EXIT.undecided : exitStatusFor(status);
}

/** Whether a response says that a write may have happened. */
export function hasUnknownOutcome(body: unknown): boolean {
  return hasField(body, 'outcome') && body.outcome === 'unknown';
}

/**
 * Calls `send`, converting connection failures and missing replies to a `UserError`.
 * @param outageAdvice ends the message if waiting can help
 */
export async function withRequestErrors<T>(send: () => Promise<T>, outageAdvice = ''): Promise<T> {
  try {
    return await send();
  } catch (error) {
    if (!(error instanceof UnreachableError || error instanceof UnansweredError)) throw error;
    const flagAdvice = error.advice && FLAG_ADVICE[error.advice];
    let message = flagAdvice === undefined ? error.problem : `${error.problem}: ${flagAdvice}`;
    if (error instanceof UnreachableError && mayEndByItself(error)) message += outageAdvice;
    throw new UserError(isUnansweredWrite(error) ? EXIT.undecided : EXIT.badInput, message);
  }
}

/** The client's advice names its options. On the command line, it has to name flags instead. */
const FLAG_ADVICE: Record<Advice, string> = {
  ...ADVICE_TEXTS,
  noNode: 'start a node there, or choose other addresses with --at',
  needsTls: 'if the nodes use TLS, give the CA that signs their certificates with --tls-ca',
  noTls: 'leave out --tls-ca and ORRERY_TLS_CA, or start the nodes with --tls-cert and --tls-key',
  unknownCa: 'give the CA that signs their certificates with --tls-ca',
  wrongName: 'give --at an address that their certificates name, or reissue them for this one',
};

/** A missing key (404) or an unmet condition (409, 412) is a failure. After a 5xx, the outcome is unknown. */
export function exitStatusFor(status: number): ExitStatus {
  if (status < 300) return EXIT.ok;
  if (status === 404 || status === 409 || status === 412) return EXIT.failed;
  return status >= 500 ? EXIT.undecided : EXIT.badInput;
}

/**
 * Parses a value with `parseTypedValue`.
 * @throws UserError if an object or array contains a number that would lose precision
 */
export function parseValueArgument(text: string): unknown {
  const value = parseTypedValue(text);
  if (typeof value !== 'object') return value;
  withinLimits('the value', () => requireShallow(value as Json));
  const lossyNumber = findLossyNumber(text);
  if (lossyNumber === undefined) return value;
  throw badInput(
    `${lossyNumber} does not fit into a 64-bit floating-point number: write it as a string, "${lossyNumber}"`,
  );
}

/** Throws a `UserError` if a flag is empty or longer than a node allows, by default for a key. */
export function checkFlagLength(
  flag: string,
  text: string | undefined,
  maxBytes: number = LIMITS.keyBytes,
): void {
  if (text === undefined) return;
  const bytes = Buffer.byteLength(text);
  if (bytes === 0 || bytes > maxBytes)
    throw badUsage(
      `${flag} ${bytes === 0 ? 'is empty' : `has ${bytes} bytes`}; allowed: 1 to ${maxBytes} bytes`,
    );
}

/** Formats a response body for display. Returns no lines if the body has an unexpected shape. */
export type FormatBody = (body: unknown) => readonly string[];

/** Formats a response body with `formatBody`, falling back to JSON. */
export function formatResponse(body: unknown, formatBody: FormatBody = () => []): string {
  const lines = formatBody(body);
  if (lines.length > 0) return lines.join('\n');
  return typeof body === 'string' ? body : stringifyDeep(body);
}

/** Returns the message of an RFC 9457 problem response, or `undefined` for any other body. */
export function findProblemMessage(body: unknown): string | undefined {
  if (!hasField(body, 'title') || !hasField(body, 'detail')) return undefined;
  return formatProblem(hasField(body, 'status') ? Number(body.status) : 0, String(body.detail));
}

/** Returns the server's `detail` or, for a 401, how to pass the token on the command line. */
export function formatProblem(status: number, detail: string): string {
  return status === 401
    ? 'the cluster requires its token, which is missing or wrong: set --token or ORRERY_TOKEN'
    : detail;
}
