/**
 * The `fetch` that a test function uses to call simulated services. Each request is recorded as an operation
 * of the scenario, so the run can be reproduced without the test.
 */

import type { HostConnector } from '../../api/test-parts.ts';
import type { Operation } from '../../base/model/operation.ts';
import { nameServiceHosts } from '../../scenario/processes.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { type ExternalResponse, encodeHttpRequest } from '../services/node/http/external-request.ts';
import { DECOMPRESSORS } from '../services/node/http/fetch.ts';
import { DEFAULT_PORT } from '../services/node/http/store-routes.ts';

/** A request with its body in memory, so that it can be resent after a redirect. */
interface BufferedRequest {
  readonly url: URL;
  readonly method: string;
  readonly headers: Headers;
  readonly body: Buffer;
}

// From the Fetch standard: "null body status", "redirect status" and "HTTP-redirect fetch".
const BODILESS_STATUS_CODES = [101, 204, 205, 304];
const REDIRECT_STATUS_CODES = [301, 302, 303, 307, 308];
const MAX_REDIRECTS = 20;

/**
 * Creates a `fetch` that follows redirects. A URL's hostname is either a host (`shop2`) or a service
 * (`shop`), whose running hosts are used round-robin.
 */
export function createSimulatedFetch(scenario: Scenario, connector: HostConnector): typeof fetch {
  const sendOnce = createSender(scenario, connector);
  return async (input, init) => {
    const original = new Request(input, init);
    const { method, headers, signal, redirect } = original;
    const body = Buffer.from(await original.arrayBuffer());
    let request: BufferedRequest = { url: new URL(original.url), method, headers, body };
    for (let redirectCount = 0; redirectCount <= MAX_REDIRECTS; redirectCount += 1) {
      signal.throwIfAborted();
      const response = await unlessAborted(sendOnce(request), signal);
      const location = REDIRECT_STATUS_CODES.includes(response.status)
        ? response.headers.get('location')
        : null;
      if (location === null || redirect === 'manual')
        // The constructor of `Response` cannot set these two properties.
        return Object.defineProperties(response, {
          url: { value: request.url.href },
          redirected: { value: redirectCount > 0 },
        });
      if (redirect === 'error') throw createFetchError('unexpected redirect');
      request = createRedirectedRequest(request, response.status, location);
    }
    throw createFetchError('redirect count exceeded');
  };
}

/** Returns a function that sends one request, without following redirects. */
function createSender(
  { hosts }: Scenario,
  connector: HostConnector,
): (request: BufferedRequest) => Promise<Response> {
  const hostNames = nameServiceHosts(hosts);
  /** Round-robin counter for each name in a URL. */
  const requestCounts = new Map<string, number>();

  /** Returns the next host for a service or host name, and whether there is another to fall back on. */
  function chooseHost(name: string, refusingHosts: readonly number[]) {
    const matching = hosts.filter(
      ({ process }, index) => process?.service === name || hostNames[index] === name,
    );
    const usable = matching.filter(
      ({ number }) => !connector.isDown(number) && !refusingHosts.includes(number),
    );
    // If no host is usable, send the request anyway, so that it fails as a refused connection.
    const candidates = usable.length > 0 ? usable : matching;
    const requestCount = requestCounts.get(name) ?? 0;
    requestCounts.set(name, requestCount + 1);
    const host = candidates[requestCount % candidates.length];
    if (host !== undefined) return { host, hasFallback: usable.length > 1 };
    throw new TypeError(`there is no service or host ${name}; allowed: ${hostNames.join(', ')}`);
  }

  return async function sendWithFailover(request, refusingHosts: readonly number[] = []): Promise<Response> {
    const { host, hasFallback } = chooseHost(request.url.hostname, refusingHosts);
    const port = Number(request.url.port || getServicePort(host));
    const operation = toOperation(request, { isOtherPort: port !== getServicePort(host) });
    const result = await connector.sendOperation(operation, host.number);
    if (result.kind === 'ok') return toResponse(JSON.parse(result.value ?? '') as ExternalResponse);
    const name = hostNames[host.number - 1];
    // A refused request had no effect, so it is safe to retry on another host.
    if (result.kind === 'failed' && hasFallback)
      return sendWithFailover(request, [...refusingHosts, host.number]);
    if (result.kind === 'failed')
      throw createFetchError(`nothing listens at port ${port} of ${name}`, 'ECONNREFUSED');
    if (connector.isDown(host.number)) throw createFetchError(`${name} is down`, 'ECONNRESET');
    throw createFetchError(
      `${name} has closed the connection, or sent no whole response in time`,
      'ECONNRESET',
    );
  };
}

function getServicePort({ process }: Scenario['hosts'][number]): number {
  return process?.port ?? DEFAULT_PORT;
}

/** An operation has no field for a port, so one other than the service's own travels in the `host` header. */
function toOperation(
  { url, method, headers, body }: BufferedRequest,
  { isOtherPort }: { readonly isOtherPort: boolean },
): Operation {
  const allHeaders = { ...Object.fromEntries(headers), ...(isOtherPort ? { host: url.host } : {}) };
  const path = `${url.pathname}${url.search}`;
  return encodeHttpRequest({ method, path, headers: allHeaders, body }) as Operation;
}

function toResponse({ status, headers: rawHeaders, body }: ExternalResponse): Response {
  const headers = new Headers();
  // `rawHeaders` alternates names and values.
  for (let index = 0; index < rawHeaders.length; index += 2)
    headers.append(rawHeaders[index] ?? '', rawHeaders[index + 1] ?? '');
  // The body is a string with one character per byte.
  const bytes = Buffer.from(body, 'latin1');
  const decompress = bytes.length === 0 ? undefined : DECOMPRESSORS[headers.get('content-encoding') ?? ''];
  return new Response(BODILESS_STATUS_CODES.includes(status) ? null : (decompress?.(bytes) ?? bytes), {
    status,
    headers,
  });
}

/** Builds the follow-up request for a redirect, per "HTTP-redirect fetch" in the Fetch standard. */
function createRedirectedRequest(
  request: BufferedRequest,
  status: number,
  location: string,
): BufferedRequest {
  const url = new URL(location, request.url);
  const headers = new Headers(request.headers);
  if (url.origin !== request.url.origin) for (const name of ['authorization', 'cookie']) headers.delete(name);
  // 303 changes every method but HEAD to GET, 301 and 302 change only POST, and 307 and 308 change none.
  const becomesGet = status === 303 ? request.method !== 'HEAD' : status < 303 && request.method === 'POST';
  if (!becomesGet) return { ...request, url, headers };
  for (const name of request.headers.keys()) if (name.startsWith('content-')) headers.delete(name);
  return { url, headers, method: 'GET', body: Buffer.alloc(0) };
}

/** Rejects when `signal` aborts. The request itself is not canceled, so the service does not notice. */
function unlessAborted(response: Promise<Response>, signal: AbortSignal): Promise<Response> {
  return new Promise((resolve, reject) => {
    signal.addEventListener('abort', () => reject(signal.reason));
    response.then(resolve, reject);
  });
}

function createFetchError(reason: string, code?: string): TypeError {
  return new TypeError('fetch failed', { cause: Object.assign(new Error(reason), { code }) });
}
