/** What the routes of `play` share. */

import type { IncomingMessage, ServerResponse } from 'node:http';

export interface Routes {
  /** Handles the request and returns true, or returns false if it is not for one of these routes. */
  handle(request: IncomingMessage, response: ServerResponse): boolean;
}

/** Any port is allowed in `Host`, since a tunnel may forward a different one. */
export function isForLoopback({ headers }: Pick<IncomingMessage, 'headers'>): boolean {
  return /^(127\.0\.0\.1|localhost|\[::1\])(:\d+)?$/.test(headers.host ?? '');
}

/**
 * Guards against CSRF and DNS rebinding. Any website can send requests to loopback, but only this server's
 * own page may start programs.
 */
export function isFromThisPage({ headers }: IncomingMessage): boolean {
  const { host, origin } = headers;
  // Browsers do not let another site send JSON without a CORS preflight, which this server never approves.
  const isJson = headers['content-type'] === 'application/json';
  return isJson && isForLoopback({ headers }) && origin === `http://${host}`;
}

export function reply(response: ServerResponse, status: number, contentType: string, text: string): void {
  response.writeHead(status, { 'content-type': contentType, 'cache-control': 'no-store' }).end(text);
}
