import { setMaxListeners } from 'node:events';
import type { Readable } from 'node:stream';
import type { Dispatcher } from 'undici';
import { Agent, buildConnector } from 'undici';
import type { Answer } from './answer.ts';
import type { ClientOptions } from './check-options.ts';

/** A request to one node. */
export interface Attempt {
  readonly method: string;
  /** host:port */
  readonly address: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: unknown;
  /** By `performance.now()`. */
  readonly deadline: number;
}

/** `not-sent`: the node certainly did not receive the request. `unanswered`: it may have received it. */
export type AttemptResult =
  | { readonly kind: 'answered'; readonly answer: Answer }
  | { readonly kind: 'not-sent' | 'unanswered'; readonly error: unknown };

/** The result of opening a stream, whose body is read as it arrives. */
export type StreamResult =
  | { readonly kind: 'opened'; readonly status: number; readonly body: Readable }
  | { readonly kind: 'unanswered'; readonly error: unknown };

/** A request in progress, which undici passes through to `markSentRequests`. */
interface PendingRequest {
  readonly signal: AbortSignal;
  /** Whether a part of it may have been sent. False while it waits for a connection or a TLS handshake. */
  isSent: boolean;
}

const CONNECT_TIMEOUT_MS = 1_000;
/** A node sends the headers of a stream at once, so this is long enough. Unit: milliseconds. */
const STREAM_HEADERS_TIMEOUT_MS = 2_000;
/** A stream without data and heartbeats for this long is dead. Unit: milliseconds. */
const STREAM_SILENCE_TIMEOUT_MS = 5_000;

/** Connections to nodes: a limited number of reusable ones for each node, and one for each stream. */
export class Connections {
  readonly #agent: Agent;
  readonly #requests: Dispatcher;
  readonly #streams: Agent;
  readonly #scheme: string;
  readonly #headers: Readonly<Record<string, string>>;
  readonly #closing = new AbortController();

  constructor(options: {
    readonly token: string | undefined;
    readonly ca: ClientOptions['ca'];
    readonly connections: number;
  }) {
    const { token, ca, connections } = options;
    this.#scheme = ca === undefined ? 'http' : 'https';
    this.#headers = token === undefined ? {} : { authorization: `Bearer ${token}` };
    const connect = createConnector(ca);
    this.#agent = new Agent({ connections, connect });
    this.#requests = this.#agent.compose(markSentRequests);
    this.#streams = new Agent({ connect });
    // Each stream has a listener.
    setMaxListeners(0, this.#closing.signal);
  }

  /** @throws TypeError if the body cannot be converted to JSON; nothing was sent then */
  async send({ method, address, path, headers, body, deadline }: Attempt): Promise<AttemptResult> {
    const json = body === undefined ? null : serializeBody(body);
    const signal = AbortSignal.timeout(Math.max(1, Math.ceil(deadline - performance.now())));
    const pending: PendingRequest = { signal, isSent: false };
    try {
      const responsePromise = this.#requests.request({
        origin: `${this.#scheme}://${address}`,
        path,
        method: method as Dispatcher.HttpMethod,
        signal,
        headers: { ...this.#headers, ...headers },
        body: json,
        opaque: pending,
      });
      // A request that waits for a connection notices the signal only when it gets one. It is not sent then.
      const response = await Promise.race([responsePromise, rejectOnAbort(signal)]);
      const text = await response.body.text();
      const isJson = String(response.headers['content-type']).includes('json');
      const { etag, 'record-version': version, 'record-expires': expires } = response.headers;
      const content = {
        body: isJson ? (JSON.parse(text) as unknown) : text,
        etag: typeof etag === 'string' ? etag : undefined,
        version: typeof version === 'string' ? version : undefined,
        expires: typeof expires === 'string' ? Number(expires) : undefined,
      };
      return { kind: 'answered', answer: { status: response.statusCode, ...content, address } };
    } catch (error) {
      return { kind: pending.isSent ? 'unanswered' : 'not-sent', error };
    }
  }

  async open(address: string, path: string): Promise<StreamResult> {
    try {
      const { statusCode: status, body } = await this.#streams.request({
        origin: `${this.#scheme}://${address}`,
        path,
        method: 'GET',
        headers: this.#headers,
        headersTimeout: STREAM_HEADERS_TIMEOUT_MS,
        bodyTimeout: STREAM_SILENCE_TIMEOUT_MS,
        signal: this.#closing.signal,
      });
      return { kind: 'opened', status, body };
    } catch (error) {
      // Opening a stream changes nothing, so it does not matter whether the node got the request.
      return { kind: 'unanswered', error };
    }
  }

  get isClosed(): boolean {
    return this.#closing.signal.aborted;
  }

  /** Completes pending requests, and ends all streams. */
  async close(): Promise<void> {
    this.#closing.abort();
    await Promise.all([this.#agent.close(), this.#streams.close()]);
  }
}

/** Opens connections that trust the current CA. A connector of undici keeps TLS sessions, so it serves until the CA changes. */
function createConnector(caOption: ClientOptions['ca']): buildConnector.connector {
  let current: { readonly ca: string | undefined; readonly connect: buildConnector.connector } | undefined;
  return (target, onConnected) => {
    const ca = typeof caOption === 'function' ? caOption() : caOption;
    if (current === undefined || current.ca !== ca)
      current = { ca, connect: buildConnector({ timeout: CONNECT_TIMEOUT_MS, ca }) };
    current.connect(target, onConnected);
  };
}

/** Marks each request when its data is passed to a connection. */
function markSentRequests(dispatch: Dispatcher.Dispatch): Dispatcher.Dispatch {
  return (options, handler) => {
    const { opaque } = options as { readonly opaque?: PendingRequest };
    const notifyHandler = handler.onRequestStart?.bind(handler);
    handler.onRequestStart = (...args) => {
      if (opaque !== undefined) opaque.isSent = !opaque.signal.aborted;
      notifyHandler?.(...args);
    };
    return dispatch(options, handler);
  };
}

/** Rejects when the signal is aborted. */
function rejectOnAbort(signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) => {
    signal.addEventListener('abort', () => reject(signal.reason), { once: true });
  });
}

/** @throws TypeError */
function serializeBody(body: unknown): string {
  const json = JSON.stringify(body);
  // JSON has no NaN and Infinity: they would silently become `null`.
  if (json.includes('null')) JSON.stringify(body, refuseNonFiniteNumber);
  return json;
}

function refuseNonFiniteNumber(_: string, value: unknown): unknown {
  if (typeof value !== 'number' || Number.isFinite(value)) return value;
  throw new TypeError(`JSON has no ${value}: write it as a text, '${value}', or as null`);
}
