/** Sends the operations of a workload by their HTTP routes, and follows redirects. */

import { isIP } from 'node:net';
import { mapTexts } from '../../../base/lib/json.ts';
import { removeTerminalCodes } from '../../../base/lib/terminal-codes.ts';
import type { ClientRequest } from '../../../scenario/protocol.ts';
import { shorten } from '../../../sim/trace/format/name.ts';
import { LOOPBACK_ADDRESS } from '../../plan/addresses.ts';
import { findRoute, type HttpRoute } from '../../plan/http-api.ts';
import { nameRoute } from '../../plan/store-api.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { KernelProcess } from '../kernel/process.ts';
import type { RequestContext, Transport } from '../kernel/program.ts';
import type { AddressedRequest } from '../node/http/store-routes.ts';
import { addressRequest, DEFAULT_PORT, decodeBody, toStoreRequest } from '../node/http/store-routes.ts';
import type { StoreResponse } from '../responses/response-kind.ts';
import { findHeader } from '../traffic/http.ts';
import { ConnectionPool, SocketLink } from './connection-pool.ts';
import { type HttpOutcome, sendHttpRequest } from './http-client.ts';
import { createTemplateTransport, type Deliver } from './template-transport.ts';

/** Longer paths and bodies are cut in the trace. */
const MAX_PATH_LENGTH = 80;
const MAX_BODY_LENGTH = 160;
/** During an election, two nodes may each take the other for the leader. */
const MAX_REDIRECTS = 5;
const REDIRECTS = [301, 302, 307, 308];
/** The server may have carried out the request, so a write must not be sent again (RFC 9110, section 15.4.4). */
const SEE_OTHER = 303;

export function createHttpTransport(kernel: Kernel, process: KernelProcess): Transport {
  const api = kernel.plan.use === 'workload' ? kernel.plan.http : undefined;
  const connections = new ConnectionPool<SocketLink>(kernel, process);
  /** With the placeholders of a host filled in. */
  const routes = new Map<string, HttpRoute>();
  const deliver: Deliver<HttpRoute> = ({ route, operation, host, context, fillTarget, interpret }, onEnd) => {
    const isRead = operation.kind === 'read';
    const id = `${nameRoute(operation)} ${host}`;
    const filled = routes.getOrInsertComputed(id, () => mapTexts(route, fillTarget));
    let redirectCount = 0;
    let abort: (() => void) | undefined;
    const start = (request: AddressedRequest): void => {
      const { port } = request;
      const address = lookUp(kernel, request.hostname);
      if (address === undefined) return finish(request, { error: 'ENOTFOUND' });
      const to = kernel.findTcpRoute(address, port);
      // If no host has this address, the request times out.
      if (to === undefined) return;
      const open = (): SocketLink => new SocketLink(kernel.tcp.connect(process, to, port));
      abort = connections.send({
        host: to.host,
        port,
        isRead,
        context,
        open,
        send: (lease) => {
          sendHttpRequest(request, lease, (outcome) => finish(request, outcome));
          return () => {};
        },
      });
    };
    const finish = (request: AddressedRequest, outcome: HttpOutcome): void => {
      const decoded = decodeResponse(outcome);
      const isUnknown = (): boolean => 'error' in decoded || interpret(decoded.response).answer === undefined;
      const next = followRedirect(request, outcome, operation);
      if (next !== undefined && isUnknown() && redirectCount++ < MAX_REDIRECTS) return start(next);
      const [sent, received] = [
        formatRequest(kernel, request),
        'error' in decoded ? decoded.error : decoded.received,
      ];
      const looksSuccessful = 'response' in decoded && decoded.response.status < 300;
      const hint =
        looksSuccessful && !context.learned && isUnknown()
          ? ' (workload.http does not describe this response)'
          : '';
      const body =
        request.body.length === 0 ? '' : ` with ${shorten(request.body.toString(), MAX_BODY_LENGTH)}`;
      const wording = {
        text: `${sent}${body} gets ${received}`,
        received,
        remark: `${sent} gets ${received}${hint}`,
      };
      // A leader that steps down may redirect a write that it has already passed on to others.
      onEnd({ sent, wording, wasRedirected: redirectCount > 0 && !isRead, ...decoded });
    };
    start(addressRequest(kernel, toStoreRequest(filled, operation), host));
    return () => abort?.();
  };
  const selected = new Map<string, HttpRoute | string>();
  const select = (operation: ClientRequest, { learned }: RequestContext): HttpRoute | string => {
    const id = `${operation.kind} ${nameRoute(operation)} ${!learned}`;
    const route =
      selected.get(id) ??
      findRoute(operation, api, learned) ??
      `no HTTP route describes ${api?.cas ? nameRoute(operation) : operation.kind}; state it in workload.http, or choose another workload.kind`;
    selected.set(id, route);
    return route;
  };
  return { ...createTemplateTransport(kernel, select, deliver), connections };
}

function lookUp(kernel: Kernel, hostname: string): string | undefined {
  if (isIP(hostname) !== 0) return hostname;
  return hostname === 'localhost' ? LOOPBACK_ADDRESS : kernel.lookUp(hostname)[0];
}

function formatRequest({ names }: Kernel, { method, path, hostname, port }: AddressedRequest): string {
  const [host] = names.findHosts(hostname);
  return `${method} ${shorten(path, MAX_PATH_LENGTH)} to ${host === undefined ? hostname : names.getName(host)}:${port}`;
}

function decodeResponse(
  outcome: HttpOutcome,
):
  | { readonly response: StoreResponse; readonly received: string }
  | { readonly error: string; readonly isUnsent?: boolean } {
  if ('error' in outcome) return { ...outcome, isUnsent: outcome.error === 'ECONNREFUSED' };
  const { status, headers, mayBeCut } = outcome;
  const [coding, location] = [findHeader(headers, 'content-encoding'), findHeader(headers, 'location')];
  const body = decodeBody(Buffer.from(outcome.body, 'latin1'), coding);
  if (typeof body !== 'string')
    return body ?? { error: `${status} with a body that cannot be decoded as ${coding}` };
  const quote = shorten(removeTerminalCodes(body).replace(/\s+/g, ' ').trim(), MAX_BODY_LENGTH);
  const received = `${status}${location === undefined ? '' : ` to ${shorten(location, MAX_PATH_LENGTH)}`}${quote && `: ${quote}`}`;
  return { response: { status, body, mayBeCut }, received };
}

/** Returns the request for the place to which a response redirects it, with the same method and body. */
function followRedirect(
  request: AddressedRequest,
  outcome: HttpOutcome,
  { kind }: ClientRequest,
): AddressedRequest | undefined {
  if ('error' in outcome || outcome.status < 300) return undefined;
  const location = findHeader(outcome.headers, 'location');
  const isRedirect = REDIRECTS.includes(outcome.status) || (outcome.status === SEE_OTHER && kind === 'read');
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
