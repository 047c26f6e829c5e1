import { request as httpRequest, type IncomingMessage, type RequestOptions } from 'node:http';
import type { Socket } from 'node:net';
import { formatRemote } from './connection-limit.ts';
import { WARNING_HEADER } from './key-spaces.ts';
import { openSocket } from './open-socket.ts';
import { CHALLENGE_PREFIX, KNOCK_PREFIX, PROOF_PREFIX } from './rest/peer-requests.ts';
import { Problem } from './rest/problem.ts';
import type { HttpReply } from './rest/reply.ts';
import { getReadLimit } from './runtime/read-budget.ts';
import type { TlsFiles } from './tls.ts';
import { Knock } from './token-proof.ts';
import type { Tokens } from './tokens.ts';

/** Default timeout of a request. */
export const HTTP_TIMEOUT_MS = 2_000;
/** A response becomes one string, which must fit into the heap and into V8's limit of about 512 MiB. */
const MAX_RESPONSE_BYTES = Math.min(3 * getReadLimit(), 500_000_000);

export interface HttpClientOptions {
  readonly tokens: Pick<Tokens, 'own'>;
  readonly tls: TlsFiles | undefined;
}

/** The optional parts of a request. */
export interface RequestExtras {
  readonly body?: string | undefined;
  readonly headers?: Readonly<Record<string, string>>;
  /** For a legacy GET that writes. The proof of the token allows no more than this method. */
  readonly effectiveMethod?: string;
  /** Default: `HTTP_TIMEOUT_MS`. */
  readonly timeoutMs?: number | undefined;
}

/** A response from another node, in a form that can be forwarded to a client. */
export interface HttpResponse extends HttpReply {
  readonly status: number;
}

/** The response headers that clients need when a response is forwarded to them. */
const FORWARDED_HEADERS = ['etag', 'record-version', 'record-expires', 'retry-after', WARNING_HEADER];

/** The response to a knock comes from a server that is not trusted yet. */
const MAX_CHALLENGE_BYTES = 65_536;

/** Sends HTTP requests to the nodes of the cluster. With a token, only to a node that has proved that it knows it. */
export class HttpClient {
  readonly #options: HttpClientOptions;

  constructor(options: HttpClientOptions) {
    this.#options = options;
  }

  /** Returns the response body, or undefined on a network error or any status other than 200. */
  async get(address: string, path: string): Promise<string | undefined> {
    const reply = await this.request('GET', address, path);
    return reply?.status === 200 ? reply.body : undefined;
  }

  /**
   * Resolves with undefined on a network error or timeout. The server may still have run the request.
   * Resolves with status 503 if the server does not prove itself, and so gets no request.
   */
  async request(
    method: string,
    address: string,
    path: string,
    { body, headers = {}, effectiveMethod = method, timeoutMs = HTTP_TIMEOUT_MS }: RequestExtras = {},
  ): Promise<HttpResponse | undefined> {
    const { tokens, tls } = this.#options;
    // Each request gets a new connection, which uses the current certificates.
    const socket = openSocket(address, tls?.current);
    socket.setTimeout(timeoutMs).on('timeout', () => socket.destroy());
    socket.on('error', () => socket.destroy());
    try {
      // `/health` needs no token, and is asked at addresses where a stranger may listen.
      const token = path === '/health' ? undefined : tokens.own;
      const proof = token === undefined ? {} : await exchangeProofs(socket, address, token, effectiveMethod);
      if (proof === undefined) return undefined;
      const options = { method, path, headers: { ...headers, ...proof } };
      const received = await send(socket, address, options, MAX_RESPONSE_BYTES, body);
      return received && toHttpResponse(received);
    } catch (error) {
      if (!(error instanceof Problem)) throw error;
      return { status: error.status, body: error.body, type: 'application/problem+json' };
    } finally {
      socket.destroy();
    }
  }
}

/**
 * Returns the header for one request on `socket`, or undefined on a network error.
 * @throws Problem if the server does not prove that it knows the token
 */
async function exchangeProofs(socket: Socket, address: string, token: string, method: string) {
  const knock = new Knock(token);
  const headers = { authorization: KNOCK_PREFIX + knock.text, connection: 'keep-alive' };
  const received = await send(socket, address, { path: '/status', headers }, MAX_CHALLENGE_BYTES);
  if (received === undefined) return undefined;
  const challenge = received.response.headers['www-authenticate']?.slice(CHALLENGE_PREFIX.length) ?? '';
  const verdict = knock.checkChallenge(challenge, { named: address, socket: formatRemote(socket) });
  if (verdict.kind === 'proven') return { authorization: PROOF_PREFIX + verdict.session.createProof(method) };
  const detail = `${address} does not prove that it is a node with the cluster's token, so the request was not forwarded: give that node the same --token, or, if it runs 0.14.0 or older, send the request to it directly`;
  throw new Problem(503, 'Not forwarded', detail);
}

interface Received {
  readonly response: IncomingMessage;
  /** Undefined if it is too large. */
  readonly body: string | undefined;
}

/** Sends one request on `socket`. Resolves with undefined on a network error. */
function send(
  socket: Socket,
  address: string,
  options: RequestOptions,
  maxBytes: number,
  body?: string,
): Promise<Received | undefined> {
  return new Promise((resolve) => {
    if (socket.destroyed) return resolve(undefined);
    // As part of a URL, the path would be normalized: the keys `x\y` and `x/./y` would become `x/y`.
    const request = httpRequest(`http://${address}`, { ...options, createConnection: () => socket });
    request.on('response', (response) => {
      const chunks: Buffer[] = [];
      let bytes = 0;
      response.on('data', (chunk: Buffer) => {
        chunks.push(chunk);
        bytes += chunk.length;
        if (bytes <= maxBytes) return;
        resolve({ response, body: undefined });
        response.destroy();
      });
      response.on('end', () => resolve({ response, body: Buffer.concat(chunks).toString() }));
      response.on('error', () => resolve(undefined));
    });
    request.on('error', () => resolve(undefined));
    request.end(body);
  });
}

/** @throws Problem if the response is too large */
function toHttpResponse({ response: { statusCode = 0, headers }, body }: Received): HttpResponse {
  if (body === undefined) {
    const detail = `the response exceeds the ${MAX_RESPONSE_BYTES} bytes that can be forwarded: name fewer keys, or ask a node directly`;
    throw new Problem(413, 'Too large', detail);
  }
  const forwardedHeaders = FORWARDED_HEADERS.flatMap((name) =>
    name in headers ? [name, String(headers[name])] : [],
  );
  return { status: statusCode, body, type: headers['content-type'], headers: forwardedHeaders };
}
