import { Problem } from './problem.ts';

/** Names and values in turn: the form that node:http writes fastest. */
type Headers = readonly string[];

/** The common interface of replies in node:http, the fast path and gRPC. */
export interface Response {
  /** The client has disconnected. */
  readonly destroyed: boolean;
  readonly writableEnded: boolean;
  writeHead(status: number, headers: string[]): unknown;
  end(body: string): unknown;
}

/** A complete reply, by default with status 200. The body is JSON, unless `type` says otherwise. */
export interface HttpReply {
  readonly status?: number;
  readonly body: string;
  readonly type?: string | undefined;
  readonly headers?: Headers;
}

export const json = (value: unknown, status = 200): HttpReply => ({ status, body: JSON.stringify(value) });

export function sendReply(
  response: Response,
  { status = 200, body, headers = NO_HEADERS, type }: HttpReply,
): void {
  if (status === 304) replyUnchanged(response, headers);
  else replyJson(response, status, body, headers, type);
}

const NO_HEADERS: Headers = [];

/** Sends a complete reply. @param body JSON, unless `type` says otherwise */
export function replyJson(
  response: Response,
  status: number,
  body: string,
  headers = NO_HEADERS,
  type = 'application/json',
): void {
  if (response.writableEnded) return;
  const length = String(Buffer.byteLength(body));
  // A cache in between may keep the reply, but must ask whether it is still right.
  const common = ['content-type', type, 'content-length', length, 'cache-control', 'no-cache'];
  response.writeHead(status, [...common, ...headers]);
  response.end(body);
}

/** Replies with status 304, without body and length. */
export function replyUnchanged(response: Response, headers: Headers): void {
  if (response.writableEnded) return;
  response.writeHead(304, ['cache-control', 'no-cache', ...headers]);
  response.end('');
}

export function replyProblem(response: Response, problem: Problem): void {
  const retryHeader = problem.status === 503 ? ['retry-after', '1'] : [];
  const headers = [...retryHeader, ...problem.headers];
  replyJson(response, problem.status, problem.body, headers, 'application/problem+json');
}

/** Replies to an error of a handler. @param report called for internal errors */
export function replyError(response: Response, error: unknown, report: (error: unknown) => void): void {
  if (error instanceof Problem) return replyProblem(response, error);
  report(error);
  replyProblem(
    response,
    new Problem(500, 'Internal error', 'this is a bug in Orrery: please report it with the log of this node'),
  );
}
