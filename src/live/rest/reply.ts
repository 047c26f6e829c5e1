import { Problem } from './problem.ts';

/** Alternating header names and values, the form that node:http writes fastest. */
type Headers = readonly string[];

/** The subset of `ServerResponse` that handlers use. The fast path and the gRPC adapter implement it too. */
export interface ResponseWriter {
  /** True once the client has disconnected. */
  readonly destroyed: boolean;
  readonly writableEnded: boolean;
  writeHead(status: number, headers: string[]): unknown;
  end(body: string): unknown;
}

/**
 * A complete response, as returned by a route handler. The status defaults to 200 and the content `type` to
 * JSON.
 */
export interface HttpReply {
  readonly status?: number;
  readonly body: string;
  readonly type?: string | undefined;
  readonly headers?: Headers;
}

export const json = (value: unknown, status = 200): HttpReply => ({ status, body: JSON.stringify(value) });

export function sendReply(
  response: ResponseWriter,
  { status = 200, body, headers = NO_HEADERS, type }: HttpReply,
): void {
  if (status === 304) replyNotModified(response, headers);
  else replyJson(response, status, body, headers, type);
}

const NO_HEADERS: Headers = [];

/** Sends a complete response, unless one was already sent. The content `type` defaults to JSON. */
export function replyJson(
  response: ResponseWriter,
  status: number,
  body: string,
  headers = NO_HEADERS,
  type = 'application/json',
): void {
  if (response.writableEnded) return;
  const length = String(Buffer.byteLength(body));
  // `no-cache` lets a proxy store the response, but makes it revalidate before each reuse.
  const baseHeaders = ['content-type', type, 'content-length', length, 'cache-control', 'no-cache'];
  response.writeHead(status, [...baseHeaders, ...headers]);
  response.end(body);
}

/** Sends 304 Not Modified, which has no body and no Content-Length. */
export function replyNotModified(response: ResponseWriter, headers: Headers): void {
  if (response.writableEnded) return;
  response.writeHead(304, ['cache-control', 'no-cache', ...headers]);
  response.end('');
}

export function replyProblem(response: ResponseWriter, problem: Problem): void {
  const retryHeader = problem.status === 503 ? ['retry-after', '1'] : [];
  const headers = [...retryHeader, ...problem.headers];
  replyJson(response, problem.status, problem.body, headers, 'application/problem+json');
}

/**
 * Responds to an error thrown by a handler. Anything but a `Problem` is a bug: it is passed to `report` and
 * becomes a 500.
 */
export function replyError(response: ResponseWriter, error: unknown, report: (error: unknown) => void): void {
  if (error instanceof Problem) return replyProblem(response, error);
  report(error);
  replyProblem(
    response,
    new Problem(500, 'Internal error', 'this is a bug in Orrery: please report it with the log of this node'),
  );
}
