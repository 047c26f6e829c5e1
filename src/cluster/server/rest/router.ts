import type { RequestListener, ServerResponse } from 'node:http';
import { performance } from 'node:perf_hooks';
import { getEffectiveMethod } from '../compat/legacy-request.ts';
import { CLIENT_CLOSED_REQUEST } from '../request-counts.ts';
import type { SpanResult, Tracing } from '../tracing/tracing.ts';
import type { AccessControl } from './access-control.ts';
import { hasBody, refuseBodyOfDelete, skipBody } from './body.ts';
import { waitForTurn } from './http-server.ts';
import type { PeerRequests } from './peer-requests.ts';
import { type HttpReply, sendPieces, sendReply } from './reply.ts';
import { checkHeaders, getHeaderRules } from './request-headers.ts';
import { createExchange, type Exchange, type RouteTable } from './route-table.ts';

/** A whole response, the pieces of a large one, or undefined if the path is not that of a legacy route. */
export type LegacyReply = HttpReply | { readonly pieces: Iterable<string> } | undefined;

/** What a node or the cluster controller needs to route a request. */
export interface Routing<Context> {
  readonly routes: RouteTable<Context>;
  readonly context: Context;
  readonly accessControl: AccessControl;
  /** Undefined at the controller, to which no node sends requests. */
  readonly peerRequests?: PeerRequests;
  /** Serves files that need no token. Resolves with whether it has handled the request. */
  readonly serveFiles?: (exchange: Exchange) => Promise<boolean>;
  /** Handles the legacy GET routes. Only set with `--compat`. */
  readonly handleLegacy: ((path: string, query: string) => LegacyReply | Promise<LegacyReply>) | undefined;
}

export interface RouterOptions<Context> extends Routing<Context> {
  /** Undefined if tracing is off. */
  readonly tracing: Tracing | undefined;
  /** Records metrics for a key request that has ended. */
  readonly recordRequest: (method: string, status: number, seconds: number) => void;
  readonly reportError: (error: unknown) => void;
}

/** Marks requests from monitoring tools, such as the dashboard. They are left out of request metrics and traces. */
export const OBSERVER_HEADER = 'orrery-observer';

/** Supervisors and Prometheus poll these, which would crowd out the traces of clients. */
const PROBE_PATHS: ReadonlySet<string> = new Set(['/health', '/ready', '/metrics', '/status']);

const isKeyPath = (path: string): boolean =>
  path === '/kv' || path.startsWith('/kv/') || path === '/txn' || path.startsWith('/txn/kv');

/** Checks the request's site and token, and runs its route. Rejects with `Problem` if the request fails. */
export async function routeRequest<Context>(routing: Routing<Context>, exchange: Exchange): Promise<void> {
  const { routes, context, accessControl, serveFiles, handleLegacy } = routing;
  const { request, response, method, path, query } = exchange;
  if (response.socket === null) await waitForTurn(response);
  const checkedMethod = handleLegacy === undefined ? method : getEffectiveMethod(method, path);
  if (!routes.isPublic(method, path)) {
    const problem = accessControl.findSiteProblem(checkedMethod, request);
    if (problem !== undefined) throw problem;
    if (serveFiles !== undefined && (await serveFiles(exchange))) return;
    const authorization =
      routing.peerRequests?.resolveAuthorization(request, checkedMethod) ?? request.headers.authorization;
    accessControl.check(checkedMethod, authorization);
    accessControl.watchToken(checkedMethod, authorization, response, () => response.destroy());
  }
  // Until its last byte a request can still get 400 or 408, and must have no effect.
  if (hasBody(request) && routes.find(method, path)?.route.requestBody === undefined)
    await (method === 'DELETE' && isKeyPath(path) ? refuseBodyOfDelete(request) : skipBody(request));
  if (handleLegacy !== undefined && method === 'GET' && routes.find(method, path) === undefined) {
    checkHeaders(request.headers, getHeaderRules(checkedMethod, {}), `GET ${path}`);
    const reply = await handleLegacy(path, query);
    if (reply !== undefined)
      return 'pieces' in reply ? sendPieces(response, reply.pieces) : sendReply(response, reply);
  }
  await routes.serve(context, exchange);
}

/** Creates a node's request listener, which adds metrics, tracing and error responses to `routeRequest`. */
export function createRouter<Context>(options: RouterOptions<Context>): RequestListener {
  const { routes, recordRequest, reportError, tracing } = options;
  return (request, response) => {
    const startedAt = performance.now();
    const exchange = createExchange(request, response, reportError);
    const { method, path } = exchange;
    // Only key requests count as load. Watches are left out because they can last for hours.
    if (isKeyPath(path) && request.headers[OBSERVER_HEADER] === undefined)
      response.once('close', () => {
        const status = response.writableFinished ? response.statusCode : CLIENT_CLOSED_REQUEST;
        recordRequest(method, status, (performance.now() - startedAt) / 1_000);
      });
    const handleRequest = (): void => void routeRequest(options, exchange).catch(exchange.fail);
    if (tracing === undefined || PROBE_PATHS.has(path) || request.headers[OBSERVER_HEADER] !== undefined)
      return handleRequest();
    const { traceparent } = request.headers;
    const template = routes.find(method, path)?.template;
    // Source: OpenTelemetry semantic conventions for HTTP spans.
    const span = {
      name: template === undefined ? method : `${method} ${template}`,
      traceparent: typeof traceparent === 'string' ? traceparent : undefined,
      attributes: {
        'http.request.method': method,
        'url.path': path,
        ...(template === undefined ? {} : { 'http.route': template }),
      },
    };
    const endSpan = tracing.runInServerSpan(span, handleRequest);
    response.once('close', () => endSpan(createSpanResult(response, path)));
  };
}

/** A client disconnect counts as an error, except for a watch, where it is the normal way to end. */
function createSpanResult({ statusCode, writableFinished }: ServerResponse, path: string): SpanResult {
  return writableFinished || path.endsWith('/watch')
    ? { attributes: { 'http.response.status_code': statusCode }, isError: statusCode >= 500 }
    : { attributes: { 'error.type': 'client_disconnected' }, isError: true };
}
