/** One request of HTTP/1.1 on a simulated socket. Node's client would cost more than a small store does. Source: RFC 9112. */

import { LIMITS } from '../../../base/lib/limits.ts';
import { type HttpRequest, TOO_LONG } from '../node/http/store-routes.ts';
import type { Parsing } from '../traffic/bytes.ts';
import { ByteStream, expectThat, UndecodableError } from '../traffic/bytes.ts';
import type { Header } from '../traffic/exchange.ts';
import { findHeader, getLength, readBodyParts, readHeaders } from '../traffic/http.ts';
import type { Lease, SocketLink } from './connection-pool.ts';

export interface HttpResponse {
  readonly status: number;
  readonly headers: readonly Header[];
  /** One byte in each character. */
  readonly body: string;
  /** Whether only the end of the connection has ended the body. */
  readonly mayBeCut: boolean;
}

export type HttpOutcome = HttpResponse | { readonly error: string };

const METHODS_WITH_BODY: readonly string[] = ['PUT', 'POST', 'PATCH'];

export function sendHttpRequest(
  request: HttpRequest,
  lease: Lease<SocketLink>,
  onEnd: (outcome: HttpOutcome) => void,
): void {
  const { socket } = lease.link;
  const reader = new ResponseReader();
  const fail = (error: string): void => void (lease.retry() || onEnd({ error }));
  const finish = (response: HttpResponse): void => {
    // A handler that refuses may leave the body unread, and its server would take that for the next request.
    const isClean =
      !response.mayBeCut &&
      reader.isAtEnd &&
      socket.waitingBytes === 0 &&
      (response.status < 300 || request.body.length === 0);
    if (
      lease.mayKeep &&
      reader.isPersistent &&
      isClean &&
      !/close/i.test(request.headers['connection'] ?? '')
    )
      lease.keep();
    else lease.close();
    onEnd(response);
  };
  const write = (): void => socket.write(formatRequest(request, lease), () => {});
  let byteCount = 0;
  socket.handler = {
    onOpen: write,
    onData: (bytes) => {
      byteCount += bytes.length;
      const response = reader.add(bytes);
      if (byteCount > LIMITS.response) {
        lease.close();
        onEnd(TOO_LONG);
      } else if (response === 'invalid') fail('a response that is not HTTP');
      else if (response !== undefined) finish(response);
      // A server that states no length, and was not asked to close, waits for a request until its client has ended.
      else if (lease.mayKeep && reader.isPersistent && reader.end()) socket.end();
      return true;
    },
    onEnd: () => {
      const response = reader.end();
      return response ? finish(response) : fail('ECONNRESET');
    },
    onError: fail,
  };
  if (lease.isReused) write();
}

/** Without `mayKeep`, these are the bytes that Node's client sends, which saved findings rely on. */
function formatRequest({ method, path, headers, body }: HttpRequest, { mayKeep }: Lease<SocketLink>): string {
  let head = `${method} ${path} HTTP/1.1\r\n`;
  for (const [name, value] of Object.entries(headers))
    head += `${name}: ${value.replace(/[\r\n]/g, ' ')}\r\n`;
  if (!mayKeep && !('connection' in headers)) head += 'Connection: close\r\n';
  if (!('content-length' in headers) && METHODS_WITH_BODY.includes(method)) head += 'Content-Length: 0\r\n';
  return `${head}\r\n${body.toString('latin1')}`;
}

class ResponseReader {
  isPersistent = false;
  readonly #stream = new ByteStream();
  readonly #parsing = this.#read();
  #response: { -readonly [Field in keyof HttpResponse]: HttpResponse[Field] } | undefined;

  get isAtEnd(): boolean {
    return this.#stream.unread === '';
  }

  /** Returns undefined while the response is incomplete. */
  add(bytes: string): HttpResponse | 'invalid' | undefined {
    this.#stream.add(bytes);
    try {
      return this.#parsing.next().done ? this.#response : undefined;
    } catch (error) {
      if (error instanceof UndecodableError) return 'invalid';
      throw error;
    }
  }

  /** Returns the response if the end of the connection completes it. */
  end(): HttpResponse | undefined {
    return this.#response?.mayBeCut ? this.#response : undefined;
  }

  *#read(): Parsing {
    const stream = this.#stream;
    for (;;) {
      const line = yield* stream.takeLine();
      if (line === '') continue;
      const [, version, code] = /^HTTP\/(\d\.\d) +(\d{3})(?: |$)/.exec(line) ?? [];
      expectThat(code !== undefined);
      const [status, headers] = [
        Number(code),
        yield* readHeaders(stream, (name, value) => [name, value.trim()]),
      ];
      // An interim response is followed by the final one.
      if (status < 200) continue;
      const length = status === 204 || status === 304 ? 0 : getLength(headers);
      const connection = findHeader(headers, 'connection') ?? '';
      this.isPersistent = version === '1.1' ? !/close/i.test(connection) : /keep-alive/i.test(connection);
      const response = { status, headers, body: '', mayBeCut: length === undefined };
      this.#response = response;
      return yield* readBodyParts(stream, length ?? Infinity, (bytes) => {
        response.body += bytes;
      });
    }
  }
}
