/**
 * Delivers requests from outside the simulated hosts, such as from a test or a workload, to a service over
 * HTTP. The simulator's clients know only key-value operations, so an operation either maps to a request
 * by a route of `store-routes.ts`, or carries a whole HTTP request in its key.
 */

import { isUtf8 } from 'node:buffer';
import type { IncomingMessage, OutgoingMessage, request as requestOverHttp } from 'node:http';
import type { Duplex } from 'node:stream';
import { mapTexts } from '../../../base/lib/json.ts';
import { isServed, readResponse } from '../../../sim/clients/responses/interpret.ts';
import type { ResponseKnowledge } from '../../../sim/clients/responses/response-case.ts';
import type { StoreExchange, StoreResponse } from '../../../sim/clients/responses/response-kind.ts';
import { findRoute } from '../../../sim/scenario/http-api.ts';
import { fillForTarget } from '../../../sim/scenario/placeholders.ts';
import type { Answer, ClientRequest } from '../../../sim/scenario/protocol.ts';
import { nameRoute } from '../../../sim/scenario/store-api.ts';
import { shorten } from '../../../sim/trace/format/name.ts';
import { connect } from '../net/net-module.ts';
import type { ServiceProcess } from '../process/service-process.ts';
import { FORM_BOUNDARY } from './fetch.ts';
import { decodeBody, type HttpRequest, toStoreRequest } from './store-routes.ts';

/** The port of a service that does not configure one. */
export const DEFAULT_PORT = 80;
/** Longer paths and bodies are cut in the trace. */
const MAX_PATH_LENGTH = 80;
const MAX_BODY_LENGTH = 160;
/** During an election, two nodes may each take the other for the leader. */
const MAX_REDIRECTS = 5;
const REDIRECTS = [301, 302, 307, 308];
/** The server may have carried out the request, so a write must not be sent again (RFC 9110, section 15.4.4). */
const SEE_OTHER = 303;
/** How long a request waits for a starting service to listen, as a load balancer would. */
const START_TIMEOUT_MS = 10_000;

/** An internal header that marks the body as base64. It is removed before the service sees the request. */
const ENCODING_HEADER = 'orrery-body-encoding';
/** The request may or may not have taken effect. */
const OUTCOME_UNKNOWN = { kind: 'unknown', reason: 'timeout' } as const;
/** The request had no effect. */
const UNAVAILABLE = { kind: 'failed', reason: 'unavailable' } as const;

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

/** A request, and where it goes. */
interface AddressedRequest extends HttpRequest {
  /** An address, or a name to look up. */
  readonly hostname: string;
  readonly port: number;
}

/** Stands in for an `AbortSignal`, which costs much more to create and to listen to. */
interface Cancellation {
  isCancelled: boolean;
  outgoing?: OutgoingMessage | undefined;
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

/** Sends operations to the service of the process's own host, where no packet is lost, or to that of another. */
export class ExternalRequests {
  readonly #process: ServiceProcess;
  readonly #getRequestFunction: () => typeof requestOverHttp;

  /** @param getRequestFunction returns `http.request` of the process */
  constructor(process: ServiceProcess, getRequestFunction: () => typeof requestOverHttp) {
    this.#process = process;
    this.#getRequestFunction = getRequestFunction;
  }

  /**
   * @param reply may be called more than once; only the first call counts
   * @returns what closes the connection, after which there is no reply. Call it within a step of the process.
   */
  send(
    operation: ClientRequest,
    reply: (answer: Answer, exchange?: StoreExchange) => void,
    host = this.#process.kernel.host,
    knowledge: ResponseKnowledge = {},
  ): () => void {
    const cancellation: Cancellation = { isCancelled: false };
    const decoded = decodeHttpRequest(operation);
    if (decoded === undefined) this.#sendByRoute(operation, reply, host, cancellation, knowledge);
    else this.#sendWhole(this.#address(decoded, host), reply, cancellation);
    return () => {
      cancellation.isCancelled = true;
      cancellation.outgoing?.destroy();
    };
  }

  #sendWhole(request: AddressedRequest, reply: (answer: Answer) => void, cancellation: Cancellation): void {
    // Only whole HTTP requests wait for the server. Workload clients have their own timeouts and retries.
    this.#waitForServer(request.port, () =>
      this.#exchange(request, cancellation, (exchange) => {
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

  #sendByRoute(
    operation: ClientRequest,
    reply: (answer: Answer, exchange?: StoreExchange) => void,
    host: number,
    cancellation: Cancellation,
    knowledge: ResponseKnowledge,
  ): void {
    const { plan } = this.#process;
    const recordFailure = (text: string): void => {
      if (plan.use === 'workload')
        this.#process.record({ kind: 'process-remark', text, failed: operation.kind });
    };
    const api = plan.use === 'workload' ? plan.http : undefined;
    const { learned } = knowledge;
    const route = findRoute(operation, api, learned);
    if (route === undefined) {
      const text = `no HTTP route describes ${api?.cas ? nameRoute(operation) : operation.kind}; state it in workload.http, or choose another workload.kind`;
      recordFailure(text);
      return reply(UNAVAILABLE, { text });
    }
    const send = (request: AddressedRequest, redirectCount: number): void =>
      this.#exchange(request, cancellation, (exchange) => {
        const response = decodeResponse(exchange);
        const reading = response && readResponse(route, operation, response, knowledge);
        const answer = exchange.kind === 'error' ? toErrorAnswer(exchange.code) : reading?.answer;
        const next = answer === undefined ? followRedirect(request, exchange, operation) : undefined;
        if (next !== undefined && redirectCount < MAX_REDIRECTS) return send(next, redirectCount + 1);
        const [sent, received] = [this.#formatRequest(request), formatExchange(exchange, response)];
        const looksSuccessful = answer === undefined && response !== undefined && response.status < 300;
        const hint =
          looksSuccessful && learned === undefined ? ' (workload.http does not describe this response)' : '';
        if (!isServed(operation, answer)) recordFailure(`${sent} gets ${received}${hint}`);
        // A leader that steps down may redirect a write that it has already passed on to others.
        const isDoubtful = redirectCount > 0 && operation.kind !== 'read' && !isServed(operation, answer);
        const body =
          request.body.length === 0 ? '' : ` with ${shorten(request.body.toString(), MAX_BODY_LENGTH)}`;
        reply(answer === undefined || isDoubtful ? OUTCOME_UNKNOWN : answer, {
          text: `${sent}${body} gets ${received}`,
          received,
          response,
          guess: reading?.guess,
        });
      });
    const { names } = this.#process.kernel;
    const port = names.plans[host - 1]?.process?.port ?? DEFAULT_PORT;
    const filled = mapTexts(route, (text) => fillForTarget(text, names, host, port));
    send(this.#address(toStoreRequest(filled, operation), host), 0);
  }

  #address(request: HttpRequest, host: number): AddressedRequest {
    const { kernel, plan } = this.#process;
    const { service, port: servicePort = DEFAULT_PORT } = kernel.names.plans[host - 1]?.process ?? plan;
    // Node's client would not add a length to the body of a DELETE.
    const lengthHeader = request.body.length > 0 && { 'content-length': `${request.body.length}` };
    const headers = { host: `${service}:${servicePort}`, ...lengthHeader, ...request.headers };
    const port = Number(
      ('host' in request.headers && URL.parse(`http://${headers.host}`)?.port) || servicePort,
    );
    return { hostname: kernel.names.getAddress(host), port, ...request, headers };
  }

  /** Sends one request. It calls `callback` once, or never if it is cancelled first. */
  #exchange(
    { body, ...options }: AddressedRequest,
    cancellation: Cancellation,
    callback: (exchange: Exchange) => void,
  ): void {
    if (cancellation.isCancelled) return;
    let isFinished = false;
    const finish = (exchange: Exchange): void => {
      if (isFinished || cancellation.isCancelled) return;
      isFinished = true;
      cancellation.outgoing = undefined;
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
    cancellation.outgoing = outgoing;
    outgoing.on('error', fail);
    outgoing.end(body);
  }

  #formatRequest({ method, path, hostname, port }: AddressedRequest): string {
    const { names } = this.#process.kernel;
    const [host] = names.findHosts(hostname);
    const target = `${host === undefined ? hostname : names.getName(host)}:${port}`;
    return `${method} ${shorten(path, MAX_PATH_LENGTH)} to ${target}`;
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

/** A refused connection means that the request had no effect. After other errors, that is unknown. */
function toErrorAnswer(code: string | undefined): Answer {
  return code === 'ECONNREFUSED' ? UNAVAILABLE : OUTCOME_UNKNOWN;
}

function decodeResponse(exchange: Exchange): StoreResponse | undefined {
  if (exchange.kind === 'error') return undefined;
  const body = decodeBody(exchange.body, exchange.head.headers['content-encoding']);
  const mayBeCut = !(
    'content-length' in exchange.head.headers || 'transfer-encoding' in exchange.head.headers
  );
  return body === undefined ? undefined : { status: exchange.status, body, mayBeCut };
}

function formatExchange(exchange: Exchange, response: StoreResponse | undefined): string {
  if (exchange.kind === 'error') return `${exchange.code}`;
  const { location, 'content-encoding': coding } = exchange.head.headers;
  if (response === undefined) return `${exchange.status} with a body that cannot be decoded as ${coding}`;
  const body = shorten(response.body.replace(/\s+/g, ' ').trim(), MAX_BODY_LENGTH);
  return `${exchange.status}${location === undefined ? '' : ` to ${shorten(location, MAX_PATH_LENGTH)}`}${body && `: ${body}`}`;
}

/** Returns the request for the place to which a response redirects it, with the same method and body. */
function followRedirect(
  request: AddressedRequest,
  exchange: Exchange,
  { kind }: ClientRequest,
): AddressedRequest | undefined {
  if (exchange.kind === 'error') return undefined;
  const { location } = exchange.head.headers;
  const isRedirect =
    REDIRECTS.includes(exchange.status) || (exchange.status === SEE_OTHER && kind === 'read');
  const from = URL.parse(`http://${request.headers['host']}${request.path}`);
  if (!isRedirect || location === undefined || from === null) return undefined;
  const to = URL.parse(location, from.href);
  if (to?.protocol !== 'http:') return undefined;
  // The 200 or 404 of another page, such as a login form, would say nothing about the key.
  const getLastName = ({ pathname }: URL): string | undefined => pathname.match(/[^/]+/g)?.at(-1);
  const isOriginOnly = to.host !== from.host && to.pathname === '/';
  if (!isOriginOnly && getLastName(to) !== getLastName(from)) return undefined;
  // Many stores leave out the query, which may hold the key or the consistency level.
  const path = (isOriginOnly ? from : to).pathname + (to.search || from.search);
  // The `host` header names the service, and so all of its hosts.
  if (to.host === from.host) return { ...request, path };
  const headers = { ...request.headers, host: to.host };
  return { ...request, path, headers, hostname: to.hostname, port: Number(to.port || DEFAULT_PORT) };
}

/** The inverse of `encodeHttpRequest`. Returns undefined for an operation on an ordinary key. */
function decodeHttpRequest(operation: ClientRequest): HttpRequest | undefined {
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
