import { setMaxListeners } from 'node:events';
import type { Readable } from 'node:stream';
import { Agent, buildConnector, type Dispatcher } from 'undici';
import type { Answer } from './answer.ts';
import { ClusterGuard } from './cluster-guard.ts';
import type { ClientOptions } from './options.ts';

/** One attempt at a request, addressed to one node. */
export interface Attempt {
  readonly method: string;
  /** host:port */
  readonly address: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  /** JSON. */
  readonly body: string | undefined;
  /** Gives it a connection at once, outside the limited pool. */
  readonly isUnpooled?: boolean | undefined;
  /** Ends the attempt before its deadline. */
  readonly abort?: AbortController;
  /** As a `performance.now()` time. */
  readonly deadline: number;
}

/** After `not-sent` the node definitely has not seen the request; after `unanswered` it may have. */
export type AttemptResult =
  | { readonly kind: 'answered'; readonly answer: Answer }
  | { readonly kind: 'not-sent' | 'unanswered'; readonly error: unknown };

/** The outcome of opening a streaming response. */
export type StreamResult =
  | { readonly kind: 'opened'; readonly status: number; readonly body: Readable }
  | { readonly kind: 'unanswered'; readonly error: unknown };

/** Per-request state, passed through undici's `opaque` option to `markSentRequests`. */
interface PendingRequest {
  readonly signal: AbortSignal;
  /** Whether any bytes may have been sent. False while waiting for a connection or a TLS handshake. */
  isSent: boolean;
}

const CONNECT_TIMEOUT_MS = 1_000;
/** Nodes send a stream's headers immediately, so a short timeout is enough. */
const STREAM_HEADERS_TIMEOUT_MS = 2_000;
/** A stream with no data or heartbeat for this long is considered dead. */
const STREAM_SILENCE_TIMEOUT_MS = 5_000;

/**
 * The HTTP transport of a `Client`: a keep-alive pool per node for requests, plus one connection per watch
 * stream. It tracks whether a failed request may have reached the node, which decides whether a retry is
 * safe.
 */
export class Connections {
  readonly guard: ClusterGuard | undefined;
  readonly #requestAgent: Agent;
  readonly #requestDispatcher: Dispatcher;
  readonly #streamAgent: Agent;
  readonly #unpooledDispatcher: Dispatcher;
  readonly #scheme: string;
  readonly #headers: Readonly<Record<string, string>>;
  readonly #abortOnClose = new AbortController();
  #hasResponse = false;
  /** Undefined once it has been called. */
  #onWarning: ClientOptions['onWarning'];
  /** When each node has last served a request, as a `performance.now()` time. */
  readonly lastServedAt = new Map<string, number>();

  constructor(options: {
    /** If given, `guard` checks which cluster each connection leads to. */
    readonly nodes?: readonly string[];
    readonly token: string | undefined;
    readonly ca: ClientOptions['ca'];
    readonly connections: number;
    readonly onWarning?: ClientOptions['onWarning'];
  }) {
    const { nodes, token, ca, connections } = options;
    this.#onWarning = options.onWarning ?? ((warning) => process.emitWarning(warning, 'OrreryWarning'));
    this.#scheme = ca === undefined ? 'http' : 'https';
    this.#headers = token === undefined ? {} : { authorization: `Bearer ${token}` };
    this.guard = nodes && new ClusterGuard(this.#scheme, nodes, createConnector(ca));
    const connect = this.guard?.connect ?? createConnector(ca);
    this.#requestAgent = new Agent({ connections, connect });
    this.#requestDispatcher = this.#requestAgent.compose(markSentRequests);
    this.#streamAgent = new Agent({ connect });
    this.#unpooledDispatcher = this.#streamAgent.compose(markSentRequests);
    // Every open stream listens to this signal, so lift the listener limit.
    setMaxListeners(0, this.#abortOnClose.signal);
  }

  /** Sends one request. Network errors are returned. */
  async send(attempt: Attempt): Promise<AttemptResult> {
    const { method, address, path, headers, body, deadline, abort = new AbortController() } = attempt;
    const { signal } = abort;
    const timeOut = () => abort.abort(new DOMException('no response in time', 'TimeoutError'));
    const timer = setTimeout(timeOut, Math.max(1, Math.ceil(deadline - performance.now()))).unref();
    const dispatcher = attempt.isUnpooled === true ? this.#unpooledDispatcher : this.#requestDispatcher;
    const pending: PendingRequest = { signal, isSent: false };
    try {
      const responsePromise = dispatcher.request({
        origin: `${this.#scheme}://${address}`,
        path,
        method: method as Dispatcher.HttpMethod,
        signal,
        headers: { ...this.#headers, ...headers },
        body: body ?? null,
        opaque: pending,
      });
      // undici ignores the signal while a request waits for a connection, so race against it. An aborted
      // request is not sent later.
      const response = await Promise.race([responsePromise, rejectOnAbort(signal)]);
      this.#hasResponse = true;
      if (response.statusCode < 500) this.lastServedAt.set(address, performance.now());
      this.#passOnWarning(response.headers['orrery-warning']);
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
    } finally {
      clearTimeout(timer);
    }
  }

  #passOnWarning(warning: unknown): void {
    const onWarning = this.#onWarning;
    if (typeof warning !== 'string' || onWarning === undefined) return;
    this.#onWarning = undefined;
    // An error of the callback must not pass for one of the request.
    queueMicrotask(() => onWarning(warning));
  }

  /** Opens a streaming GET request, which stays open until either side closes it, or `ended` is aborted. */
  async open(address: string, path: string, ended?: AbortSignal): Promise<StreamResult> {
    // Not `AbortSignal.any`, which leaves an entry in the client's signal for each watch.
    const stream = new AbortController();
    const abort = (): void => stream.abort();
    const causes = [this.#abortOnClose.signal, ended];
    const release = (): void => {
      for (const cause of causes) cause?.removeEventListener('abort', abort);
    };
    for (const cause of causes) cause?.addEventListener('abort', abort);
    try {
      const response = this.#streamAgent.request({
        origin: `${this.#scheme}://${address}`,
        path,
        method: 'GET',
        headers: this.#headers,
        headersTimeout: STREAM_HEADERS_TIMEOUT_MS,
        bodyTimeout: STREAM_SILENCE_TIMEOUT_MS,
        signal: stream.signal,
      });
      const { statusCode: status, body } = await Promise.race([response, rejectOnAbort(stream.signal)]);
      body.once('close', release);
      this.#hasResponse = true;
      return { kind: 'opened', status, body };
    } catch (error) {
      release();
      // A GET has no side effects, so there is no need to know whether it was sent.
      return { kind: 'unanswered', error };
    }
  }

  /** Whether the nodes may require TLS although this client uses none: no node has ever responded to it. */
  get mayNeedTls(): boolean {
    return this.#scheme === 'http' && !this.#hasResponse;
  }

  get isClosed(): boolean {
    return this.#abortOnClose.signal.aborted;
  }

  /** Aborts all streams, and waits for requests in flight to finish. */
  async close(): Promise<void> {
    this.#abortOnClose.abort();
    await Promise.all([this.#requestAgent.close(), this.#streamAgent.close()]);
  }
}

/**
 * Creates a connector that trusts the current CA. It caches TLS sessions, so it is kept until that changes.
 */
function createConnector(caOption: ClientOptions['ca']): buildConnector.connector {
  let cached: { readonly ca: string | undefined; readonly connect: buildConnector.connector } | undefined;
  return (target, onConnected) => {
    const ca = typeof caOption === 'function' ? caOption() : caOption;
    if (cached === undefined || cached.ca !== ca)
      cached = { ca, connect: buildConnector({ timeout: CONNECT_TIMEOUT_MS, ca, allowH2: false }) };
    cached.connect(target, onConnected);
  };
}

/** An undici interceptor that sets `PendingRequest.isSent` just before a request is written to a socket. */
function markSentRequests(dispatch: Dispatcher.Dispatch): Dispatcher.Dispatch {
  return (options, handler) => {
    const { opaque } = options as { readonly opaque?: PendingRequest };
    const originalOnStart = handler.onRequestStart?.bind(handler);
    handler.onRequestStart = (...args) => {
      // A request that was aborted while it waited for a connection gets here too, but is not written.
      if (opaque !== undefined) opaque.isSent = !opaque.signal.aborted;
      originalOnStart?.(...args);
    };
    return dispatch(options, handler);
  };
}

/** Returns a promise that rejects when `signal` is aborted. */
function rejectOnAbort(signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) => {
    signal.addEventListener('abort', () => reject(signal.reason), { once: true });
  });
}
