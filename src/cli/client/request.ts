/**
 * Shared by the client commands (`get`, `put`, `status`, …): creates the client, sends requests and prints
 * responses.
 */
import { readFileSync } from 'node:fs';
import type { Answer } from '../../client/answer.ts';
import { Client } from '../../client/client.ts';
import { ADVICE, OptionsError, UnansweredError, UnreachableError } from '../../client/errors.ts';
import { findLossyNumber } from '../../live/rest/lossy-number.ts';
import { readEnvironmentVariable } from '../environment.ts';
import type { ExitStatus } from '../exit-status.ts';
import { EXIT } from '../exit-status.ts';
import { err, out } from '../output.ts';
import { explainSystemError } from '../system-error.ts';
import { badInput, badUsage } from '../user-error.ts';

export interface ClientFlags {
  /** Comma-separated node addresses. */
  readonly at: string;
  readonly token: string | undefined;
  /** Path of the CA certificate in PEM format, for a cluster that uses TLS. */
  readonly tlsCa: string | undefined;
}

/**
 * Creates a client from the flags, falling back to environment variables.
 * @throws UserError
 */
export function createClient({
  at,
  token = readEnvironmentVariable('ORRERY_TOKEN'),
  tlsCa = readEnvironmentVariable('ORRERY_TLS_CA'),
}: ClientFlags): Client {
  if (at.includes('@'))
    throw badUsage('--at contains an @; allowed: host:port, with the token in --token or ORRERY_TOKEN');
  const nodes = at.split(',').map((address) => address.trim());
  try {
    return new Client({ nodes, token, ...(tlsCa === undefined ? {} : { ca: readPem(tlsCa) }) });
  } catch (error) {
    throw error instanceof OptionsError ? badUsage(`--at: ${error.message}`) : error;
  }
}

function readPem(path: string): string {
  return explainSystemError(
    () => readFileSync(path, 'utf8'),
    (reason) => `--tls-ca ${path}: ${reason}`,
  );
}

/**
 * Sends a request, and prints the response.
 * @throws UserError if no node can be reached
 */
export async function sendAndPrint(
  send: () => Promise<Answer>,
  formatBody?: FormatBody,
): Promise<ExitStatus> {
  return printAnswer(await sendRequest(send), formatBody);
}

/** Prints a response to stdout, or its error to stderr, and returns the matching exit status. */
export function printAnswer({ status, body }: Answer, formatBody?: FormatBody): ExitStatus {
  const problem = findProblem(body);
  if (problem === undefined) out.line(formatResponse(body, formatBody));
  else err.line(problem);
  return exitStatusFor(status);
}

/** Calls `send`, converting connection failures and missing replies to a `UserError`. */
export async function sendRequest<T>(send: () => Promise<T>): Promise<T> {
  try {
    return await send();
  } catch (error) {
    if (error instanceof UnreachableError || error instanceof UnansweredError)
      throw badInput(withFlagAdvice(error.message));
    throw error;
  }
}

/** Pairs the client library's advice with the same advice in terms of flags. */
const FLAG_ADVICE = [
  [ADVICE.noNode, 'start a node there, or name others with --at'],
  [ADVICE.needsTls, 'if the nodes use TLS, give the CA that signs their certificates with --tls-ca'],
  [ADVICE.noTls, 'leave out --tls-ca and ORRERY_TLS_CA, or start the nodes with --tls-cert and --tls-key'],
  [ADVICE.unknownCa, 'give the CA that signs their certificates with --tls-ca'],
  [ADVICE.wrongName, 'give --at an address that their certificates name, or reissue them for this one'],
] as const;

function withFlagAdvice(message: string): string {
  const [libraryAdvice, flagAdvice] = FLAG_ADVICE.find(([advice]) => message.endsWith(advice)) ?? [];
  return libraryAdvice === undefined || flagAdvice === undefined
    ? message
    : message.replace(libraryAdvice, flagAdvice);
}

/**
 * Maps an HTTP status to an exit status: 0 success, 1 not found or condition failed, 2 outcome unknown, 3 bad
 * request.
 */
function exitStatusFor(status: number): ExitStatus {
  if (status < 300) return EXIT.holds;
  if (status === 404 || status === 409 || status === 412) return EXIT.broken;
  return status >= 500 ? EXIT.undecided : EXIT.badInput;
}

/**
 * Parses a value as JSON, falling back to a plain string, so that both `put k hello` and `put k '{"a":1}'`
 * work.
 * @throws UserError if it contains a number that would lose precision
 */
export function parseTypedValue(text: string): unknown {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return text;
  }
  const lossyNumber = findLossyNumber(text);
  if (lossyNumber === undefined) return value;
  throw badInput(
    `${lossyNumber} does not fit into a floating-point number of 64 bits: write it as a text, '"${lossyNumber}"'`,
  );
}

/** Formats a response body for display. Returns no lines if the body has an unexpected shape. */
export type FormatBody = (body: unknown) => readonly string[];

/** Formats a response body with `formatBody`, falling back to JSON. */
export function formatResponse(body: unknown, formatBody: FormatBody = () => []): string {
  const lines = formatBody(body);
  if (lines.length > 0) return lines.join('\n');
  return typeof body === 'string' ? body : JSON.stringify(body);
}

/** Returns the message of an RFC 9457 problem response, or `undefined` for any other body. */
export function findProblem(body: unknown): string | undefined {
  const isProblem = typeof body === 'object' && body !== null && 'title' in body && 'detail' in body;
  if (!isProblem) return undefined;
  return formatProblem('status' in body ? Number(body.status) : 0, String(body.detail));
}

/**
 * Returns the server's `detail`, except for 401, where it explains how to pass the token on the command line.
 */
export function formatProblem(status: number, detail: string): string {
  return status === 401
    ? 'the cluster requires its token, which is missing or wrong: set --token or ORRERY_TOKEN'
    : detail;
}
