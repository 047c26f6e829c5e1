import { ServerResponse } from 'node:http';
import { WARNING_HEADER } from '../key-spaces.ts';
import { isSafeMethod } from './access-control.ts';
import { DetailedProblem, Problem } from './problem.ts';
import { formatJson } from './stored-json.ts';

/** Alternating header names and values, the form that node:http writes fastest. */
type HeaderList = readonly string[];

/** The part of `ServerResponse` that handlers use. The gRPC adapter implements it too. */
export interface ResponseWriter {
  /** True once the client has disconnected. */
  readonly destroyed: boolean;
  readonly writableEnded: boolean;
  writeHead(status: number, headers: string[]): unknown;
  end(body: string | Buffer): unknown;
}

export function addWarning(response: ServerResponse, warning: string | undefined): void {
  if (warning === undefined || response.headersSent || response.hasHeader(WARNING_HEADER)) return;
  response.setHeader(WARNING_HEADER, warning);
}

/** A complete response, as a route handler returns it. By default, status 200 and content `type` JSON. */
export interface HttpReply {
  readonly status?: number;
  readonly body: string;
  readonly type?: string | undefined;
  readonly headers?: HeaderList;
}

export const jsonReply = (value: unknown, status = 200): HttpReply => ({
  status,
  body: formatJson(value),
});

export function sendReply(
  response: ResponseWriter,
  { status = 200, body, headers = NO_HEADERS, type }: HttpReply,
): void {
  if (status === 304) sendNotModified(response, headers);
  else sendBody(response, status, body, headers, type);
}

const NO_HEADERS: HeaderList = [];
const MAX_HEAP_CHARACTERS = 4_096;

/** Sends a complete response, unless one was already sent. The content `type` defaults to JSON. */
export function sendBody(
  response: ResponseWriter,
  status: number,
  body: string | Buffer,
  headers = NO_HEADERS,
  type = 'application/json',
): void {
  if (response.writableEnded) return;
  const length = String(Buffer.byteLength(body));
  // `no-cache` lets a proxy store the response, but makes it revalidate before each reuse.
  const baseHeaders = ['content-type', type, 'content-length', length, 'cache-control', 'no-cache'];
  response.writeHead(status, [...baseHeaders, ...headers]);
  // A string would stay on the heap until the client has read it.
  response.end(typeof body === 'string' && body.length > MAX_HEAP_CHARACTERS ? Buffer.from(body) : body);
}

/** Sends a part of a JSON response with status 200. Resolves once the client has read it, or is disconnected. */
export function sendPart(response: ServerResponse, part: Buffer): Promise<void> {
  if (!response.headersSent)
    response.writeHead(200, ['content-type', 'application/json', 'cache-control', 'no-cache']);
  return new Promise((resolve) => response.write(part, () => resolve()));
}

const PART_CHARACTERS = 256 * 1024;

/** Sends JSON of any size with status 200, and takes its pieces only as fast as the client reads. */
export async function sendPieces(response: ServerResponse, pieces: Iterable<string>): Promise<void> {
  let part = '';
  for (const piece of pieces) {
    part += piece;
    if (part.length < PART_CHARACTERS) continue;
    const bytes = Buffer.from(part);
    part = '';
    await sendPart(response, bytes);
    if (response.destroyed) return;
  }
  if (response.headersSent) response.end(part);
  else sendBody(response, 200, part);
}

/** Sends 304 Not Modified, which has no body and no Content-Length. */
export function sendNotModified(response: ResponseWriter, headers: HeaderList): void {
  if (response.writableEnded) return;
  response.writeHead(304, ['cache-control', 'no-cache', ...headers]);
  response.end('');
}

/** For a 503. Clients and proxies repeat a request that gets `Retry-After`, which is safe only if it has failed. */
export function getRetryHeader(outcome: Problem['outcome']): HeaderList {
  return outcome === 'failed' ? ['retry-after', '1'] : NO_HEADERS;
}

export function sendProblem(response: ResponseWriter, problem: Problem): void {
  const retryHeader = problem.status === 503 ? getRetryHeader(problem.outcome) : NO_HEADERS;
  const headers = [...retryHeader, ...problem.headers];
  sendBody(response, problem.status, problem.body, headers, 'application/problem+json');
}

/** Anything but a `Problem` is a bug, which is reported and becomes a 500. A write may have happened before it. */
export function toProblem(method: string, error: unknown, report: (error: unknown) => void): Problem {
  if (error instanceof Problem) return error;
  report(error);
  const detail = 'this is a bug in Orrery: keep the request and the log of this node';
  const fields = isSafeMethod(method) ? {} : { outcome: 'unknown' };
  return new DetailedProblem(500, 'Internal error', detail, fields);
}

/** Responds to a handler's error. A response that has begun is cut off, so that it cannot pass for a whole one. */
export function sendError(
  response: ResponseWriter,
  method: string,
  error: unknown,
  report: (error: unknown) => void,
): void {
  const problem = toProblem(method, error, report);
  if (response instanceof ServerResponse && response.headersSent) response.destroy();
  else sendProblem(response, problem);
}
