/** Sends the request of a command to a running cluster, and prints the response. */
import { readFileSync } from 'node:fs';
import type { Answer } from '../../client/answer.ts';
import { Client } from '../../client/client.ts';
import { OptionsError, UnansweredError, UnreachableError } from '../../client/errors.ts';
import { findLossyNumber } from '../../live/rest/lossy-number.ts';
import { readEnvironmentVariable } from '../environment.ts';
import type { ExitStatus } from '../exit-status.ts';
import { EXIT } from '../exit-status.ts';
import { err, out } from '../output.ts';
import { explainSystemError } from '../system-error.ts';
import { badInput, badUsage } from '../user-error.ts';

export interface ClientFlags {
  readonly at: string;
  readonly token: string | undefined;
  /** PEM file; undefined without encryption. */
  readonly tlsCa: string | undefined;
}

/** @throws UserError */
export function createClient({
  at,
  token = readEnvironmentVariable('ORRERY_TOKEN'),
  tlsCa = readEnvironmentVariable('ORRERY_TLS_CA'),
}: ClientFlags): Client {
  if (at.includes('@'))
    throw badUsage('--at contains an @; allowed: host:port, with the token in --token or ORRERY_TOKEN');
  const nodes = at.split(',').map((word) => word.trim());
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

/** Sends a request, and prints the response. @throws UserError if no node can be reached */
export async function sendAndPrint(
  send: () => Promise<Answer>,
  formatBody?: FormatBody,
): Promise<ExitStatus> {
  return printAnswer(await sendRequest(send), formatBody);
}

/** Prints a response, or the problem that it reports. @returns the exit status for it */
export function printAnswer({ status, body }: Answer, formatBody?: FormatBody): ExitStatus {
  const problem = findProblem(body);
  if (problem === undefined) out.line(formatResponse(body, formatBody));
  else err.line(problem);
  return exitStatusFor(status);
}

/** Sends a request. @throws UserError if no node can be reached, or none replies */
export async function sendRequest<T>(send: () => Promise<T>): Promise<T> {
  try {
    return await send();
  } catch (error) {
    if (error instanceof UnreachableError) throw badInput(`${error.message} with --at`);
    if (error instanceof UnansweredError) throw badInput(error.message);
    throw error;
  }
}

/** 0: done; 1: not done; 2: unknown; 3: invalid request. */
function exitStatusFor(status: number): ExitStatus {
  if (status < 300) return EXIT.holds;
  if (status === 404 || status === 409 || status === 412) return EXIT.broken;
  return status >= 500 ? EXIT.undecided : EXIT.badInput;
}

/**
 * Parses a value as JSON, or else takes it as a text: `put k hello` and `put k '{"a":1}'` both work.
 * @throws UserError for a number that would be rounded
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

/** Formats the body of a response for display. Returns no lines if it has another form than expected. */
export type FormatBody = (body: unknown) => readonly string[];

/** Formats the body of a response for display, or else as JSON. */
export function formatResponse(body: unknown, formatBody: FormatBody = () => []): string {
  const lines = formatBody(body);
  if (lines.length > 0) return lines.join('\n');
  return typeof body === 'string' ? body : JSON.stringify(body);
}

/** Returns the message of an error response (RFC 9457), or undefined for another response. */
export function findProblem(body: unknown): string | undefined {
  const isProblem = typeof body === 'object' && body !== null && 'title' in body && 'detail' in body;
  if (!isProblem) return undefined;
  return formatProblem('status' in body ? Number(body.status) : 0, String(body.detail));
}

/** @param detail the message for HTTP clients; that about tokens is replaced by one for the command line */
export function formatProblem(status: number, detail: string): string {
  return status === 401
    ? 'the cluster requires its token, which is missing or wrong: set --token or ORRERY_TOKEN'
    : detail;
}
