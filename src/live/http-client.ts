import type { ClientRequest, IncomingMessage, RequestOptions } from 'node:http';
import { request as requestPlainly } from 'node:http';
import { request as requestSecurely } from 'node:https';
import type { HttpReply } from './rest/reply.ts';
import type { Tls, TlsFiles } from './tls.ts';

/** Default timeout of a request. */
export const HTTP_TIMEOUT_MS = 2_000;

export interface HttpClientOptions {
  readonly token: string | undefined;
  readonly tls: TlsFiles | undefined;
}

/** The reply of another server, in a form that can be passed on to a client. */
export interface HttpResponse extends HttpReply {
  readonly status: number;
}

/** Headers that are part of the meaning of a reply. */
const KEPT_HEADERS = ['etag', 'record-version', 'record-expires', 'retry-after'];

/** Sends HTTP requests to other servers of the cluster. */
export class HttpClient {
  readonly #options: HttpClientOptions;

  constructor(options: HttpClientOptions) {
    this.#options = options;
  }

  /** @returns the body of a reply with status 200, else undefined */
  async get(address: string, path: string): Promise<string | undefined> {
    const reply = await this.request('GET', address, path);
    return reply?.status === 200 ? reply.body : undefined;
  }

  /** @returns undefined without a reply; the request may have been handled nevertheless */
  request(
    method: string,
    address: string,
    path: string,
    body?: string,
    timeout = HTTP_TIMEOUT_MS,
    extraHeaders: Readonly<Record<string, string>> = {},
  ): Promise<HttpResponse | undefined> {
    const { token, tls } = this.#options;
    const headers = { ...extraHeaders, ...(token === undefined ? {} : { authorization: `Bearer ${token}` }) };
    const options = { method, headers, timeout, agent: false as const };
    return new Promise((resolve) => {
      const receive = (response: IncomingMessage): void => {
        const parts: Buffer[] = [];
        response.on('data', (part: Buffer) => parts.push(part));
        response.on('end', () => resolve(toHttpResponse(response, Buffer.concat(parts).toString())));
        response.on('error', () => resolve(undefined));
      };
      const request = openRequest(`${address}${path}`, options, tls?.current, receive);
      request.on('timeout', () => request.destroy());
      request.on('error', () => resolve(undefined));
      request.end(body);
    });
  }
}

function toHttpResponse({ statusCode = 0, headers }: IncomingMessage, body: string): HttpResponse {
  const kept = KEPT_HEADERS.flatMap((name) => (name in headers ? [name, String(headers[name])] : []));
  return { status: statusCode, body, type: headers['content-type'], headers: kept };
}

function openRequest(
  url: string,
  options: RequestOptions,
  tls: Tls | undefined,
  receive: (response: IncomingMessage) => void,
): ClientRequest {
  return tls === undefined
    ? requestPlainly(`http://${url}`, options, receive)
    : requestSecurely(`https://${url}`, { ...options, ...tls }, receive);
}
