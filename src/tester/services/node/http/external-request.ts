/**
 * Delivers requests from outside the simulated hosts, such as from a test, to a service over HTTP. The simulator's
 * clients know only key-value operations, so such an operation carries a whole HTTP request in its key.
 */
import { isUtf8 } from 'node:buffer';
import type { IncomingMessage, request as requestOverHttp } from 'node:http';
import type { Duplex } from 'node:stream';
import type { Answer, ClientRequest } from '../../../../scenario/protocol.ts';
import { connect } from '../net/net-module.ts';
import type { ServiceProcess } from '../process/service-process.ts';
import { FORM_BOUNDARY } from './fetch.ts';
import { type AddressedRequest, addressRequest, type HttpRequest, toErrorAnswer } from './store-routes.ts';

/** How long a request waits for a starting service to listen, as a load balancer would. */
const START_TIMEOUT_MS = 10_000;

/** An internal header that marks the body as base64. It is removed before the service sees the request. */
const ENCODING_HEADER = 'orrery-body-encoding';

/** Matches a key such as `POST /buy`, followed by a line per header. Captures method, path and headers. */
const HTTP_KEY_PATTERN = /^([A-Z-]+) (\/[^\n]*)(?:\n([\s\S]*))?$/;

/** Serialized as JSON, this is the result of an operation whose key matches `HTTP_KEY_PATTERN`. */
export interface ExternalResponse {
  readonly status: number;
  /** Alternating names and values, like Node's `rawHeaders`. */
  readonly headers: readonly string[];
  /** One Latin-1 character per byte. */
  readonly body: string;
}

type Exchange =
  | {
      readonly kind: 'response';
      readonly status: number;
      readonly head: IncomingMessage;
      readonly body: Buffer;
    }
  | { readonly kind: 'error'; readonly code: string | undefined };

/** Encodes an HTTP request as a `put`. The key holds the method, path and headers, and the value the body. */
export function encodeHttpRequest({ method, path, headers, body }: HttpRequest): ClientRequest {
  const [boundary] = headers['content-type']?.match(FORM_BOUNDARY) ?? [];
  // Zero the random digits of a multipart boundary, so that the request is the same in every run.
  const normalizeBoundary = (text: string): string =>
    boundary === undefined ? text : text.replaceAll(boundary, boundary.replace(/\d/g, '0'));
  const bytes = Buffer.from(normalizeBoundary(body.toString('latin1')), 'latin1');
  const encoding = isUtf8(bytes) ? 'utf8' : 'base64';
  const allHeaders = encoding === 'utf8' ? headers : { ...headers, [ENCODING_HEADER]: encoding };
  const headerLines = Object.entries(allHeaders).map(
    ([name, value]) => `\n${name}: ${normalizeBoundary(value)}`,
  );
  return {
    kind: 'put',
    key: `${method.toUpperCase()} ${path}${headerLines.join('')}`,
    value: bytes.toString(encoding),
  };
}

/** Sends whole requests to the service of the process's own host, where no packet is lost. */
export class ExternalRequests {
  readonly #process: ServiceProcess;
  readonly #getRequestFunction: () => typeof requestOverHttp;

  /** @param getRequestFunction returns `http.request` of the process */
  constructor(process: ServiceProcess, getRequestFunction: () => typeof requestOverHttp) {
    this.#process = process;
    this.#getRequestFunction = getRequestFunction;
  }

  /** @param reply may be called more than once; only the first call counts */
  send(decoded: HttpRequest, reply: (answer: Answer) => void): void {
    const { kernel } = this.#process;
    const request = addressRequest(kernel, decoded, kernel.host);
    // Only whole HTTP requests wait for the server. Workload clients have their own timeouts and retries.
    this.#waitForServer(request.port, () =>
      this.#exchange(request, (exchange) => {
        if (exchange.kind === 'error') return reply(toErrorAnswer(exchange.code));
        const { status, head, body } = exchange;
        const response: ExternalResponse = {
          status,
          headers: head.rawHeaders,
          body: body.toString('latin1'),
        };
        reply({ kind: 'ok', value: JSON.stringify(response) });
      }),
    );
  }

  /** Sends one request. It calls `callback` once. */
  #exchange({ body, ...options }: AddressedRequest, callback: (exchange: Exchange) => void): void {
    let isFinished = false;
    const finish = (exchange: Exchange): void => {
      if (isFinished) return;
      isFinished = true;
      callback(exchange);
    };
    const fail = ({ code }: NodeJS.ErrnoException): void => finish({ kind: 'error', code });
    // Each request has a connection of its own, so it needs no agent.
    const createConnection = (): Duplex => {
      const socket = connect({ host: options.hostname, port: options.port });
      // Node would keep it open after a request with `Connection: keep-alive`.
      return socket.on('free', () => socket.destroy());
    };
    const outgoing = this.#getRequestFunction()({ createConnection, ...options }, (head) => {
      const chunks: Buffer[] = [];
      head.on('error', fail);
      head.on('data', (chunk: Buffer) => chunks.push(chunk));
      head.on('end', () =>
        finish({ kind: 'response', status: head.statusCode ?? 0, head, body: Buffer.concat(chunks) }),
      );
    });
    outgoing.on('error', fail);
    outgoing.end(body);
  }

  /** Calls `callback` once the service's process has listened on `port`, even if it has since closed, or on timeout. */
  #waitForServer(port: number, callback: () => void): void {
    const { kernel, kernelProcess } = this.#process;
    if (kernel.tcp.listenedPorts.has(port)) return callback();
    const finish = (): void => {
      stopTimer();
      kernel.tcp.onListen.delete(onListen);
      kernelProcess.post(callback);
    };
    const onListen = (listenedPort: number): void => {
      if (listenedPort === port) finish();
    };
    const stopTimer = kernel.startTimer(START_TIMEOUT_MS, finish);
    kernel.tcp.onListen.add(onListen);
  }
}

/** The inverse of `encodeHttpRequest`. Returns undefined for an operation on an ordinary key. */
export function decodeHttpRequest(operation: ClientRequest): HttpRequest | undefined {
  const [, method, path = '', headerLines = ''] = HTTP_KEY_PATTERN.exec(operation.key) ?? [];
  if (method === undefined) return undefined;
  const text = 'value' in operation ? (operation.value ?? '') : '';
  const pairs = headerLines.split('\n').flatMap((line) => {
    const [, name = '', value = ''] = /^([^:]+): ?(.*)$/.exec(line) ?? [];
    return name === '' ? [] : [[name.toLowerCase(), value] as const];
  });
  const { [ENCODING_HEADER]: encoding, ...headers } = Object.fromEntries(pairs);
  // A scenario can script a request with a body but no headers. Most services expect JSON.
  const defaultHeaders = text === '' ? {} : { 'content-type': 'application/json' };
  const body = Buffer.from(text, encoding === 'base64' ? encoding : 'utf8');
  return { method, path, headers: { ...defaultHeaders, ...headers }, body };
}
