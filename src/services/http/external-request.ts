/** Requests of clients outside of the hosts, such as a test or a workload. In a scenario they are operations on keys. */
import { isUtf8 } from 'node:buffer';
import type { IncomingMessage, request as requestOverHttp } from 'node:http';
import type { Answer, ClientRequest } from '../../scenario/protocol.ts';
import type { ServiceProcess } from '../process/service-process.ts';
import type { TcpStack } from '../tcp/tcp-stack.ts';
import { BOUNDARY } from './fetch.ts';
import type { ExternalResponse } from './http-operation.ts';
import { formatRequestLine, HTTP_KEY } from './http-operation.ts';

/** The port of a service whose plan names none. */
export const DEFAULT_PORT = 80;
/** How long a request waits for a process that has never listened at its port, as a load balancer would. */
const START_TIMEOUT_MS = 10_000;

/** Marks a value that holds bytes as base64. The service does not see this header. */
const ENCODING_HEADER = 'orrery-body-encoding';
const TIMEOUT = { kind: 'unknown', reason: 'timeout' } as const;
const UNAVAILABLE = { kind: 'failed', reason: 'unavailable' } as const;

interface HttpRequest {
  readonly method: string;
  readonly path: string;
  /** `host` may name another port than that of the service. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer;
}

/** Converts a request to a `put`, whose key has the method, the path and the headers, and whose value is the body. */
export function encodeHttpRequest({ method, path, headers, body }: HttpRequest): ClientRequest {
  const [boundary] = headers['content-type']?.match(BOUNDARY) ?? [];
  // Forms get the same separator in each run.
  const fixBoundary = (text: string): string =>
    boundary === undefined ? text : text.replaceAll(boundary, boundary.replace(/\d/g, '0'));
  const bytes = Buffer.from(fixBoundary(body.toString('latin1')), 'latin1');
  const encoding = isUtf8(bytes) ? 'utf8' : 'base64';
  const allHeaders = encoding === 'utf8' ? headers : { ...headers, [ENCODING_HEADER]: encoding };
  const lines = Object.entries(allHeaders).map(([name, value]) => `\n${name}: ${fixBoundary(value)}`);
  return {
    kind: 'put',
    key: `${method.toUpperCase()} ${path}${lines.join('')}`,
    value: bytes.toString(encoding),
  };
}

/**
 * Sends a request to a service. It starts on the host of the service itself, so that none of its packets is lost.
 * @param reply only its first call counts
 */
export function sendExternalRequest(
  {
    process,
    stack,
    request,
  }: { readonly process: ServiceProcess; readonly stack: TcpStack; readonly request: typeof requestOverHttp },
  operation: ClientRequest,
  reply: (answer: Answer) => void,
): void {
  const httpRequest = toHttpRequest(operation);
  if (httpRequest === undefined || process.hasExited) return reply(UNAVAILABLE);
  const { method, path, body } = httpRequest;
  const { service, port: servicePort = DEFAULT_PORT } = process.plan;
  // Node's client would send the body of a DELETE without its length.
  const length = body.length === 0 ? {} : { 'content-length': body.length };
  const headers = { host: `${service}:${servicePort}`, ...length, ...httpRequest.headers };
  const port = Number(URL.parse(`http://${headers.host}`)?.port || servicePort);
  const onExit = (): void => reply(TIMEOUT);
  const finish = (answer: Answer): void => {
    process.exitListeners.delete(onExit);
    reply(answer);
  };
  const send = (): void => {
    const line = formatRequestLine(method, path);
    const options = { port, method, path, headers, agent: false, isTraced: false };
    process.note(`gets ${line}`);
    const clientRequest = request(options, (response) => {
      process.note(`replies to ${line} → ${response.statusCode}`);
      response.on('error', () => finish(TIMEOUT));
      readBody(response, (text) => finish(toAnswer(operation, response, text)));
    });
    // If the service does not listen, the request has had no effect.
    clientRequest.on('error', ({ code }: NodeJS.ErrnoException) => {
      process.note(`replies to ${line} → ${code}`);
      finish(code === 'ECONNREFUSED' ? UNAVAILABLE : TIMEOUT);
    });
    clientRequest.end(body);
  };
  process.exitListeners.add(onExit);
  // The clients of a workload have timeouts of their own, and repeat what was refused.
  if (HTTP_KEY.test(operation.key)) stack.waitForServer(port, START_TIMEOUT_MS, send);
  else send();
}

/**
 * Converts an operation on a key to an HTTP request: `read k0` to GET /k0, and a write to PUT /k0. Undefined
 * for compare-and-set, which HTTP does not have.
 */
function toHttpRequest(operation: ClientRequest): HttpRequest | undefined {
  const { kind, key } = operation;
  const text = 'value' in operation ? (operation.value ?? '') : '';
  const [, method, path = '', lines = ''] = HTTP_KEY.exec(key) ?? [];
  if (method !== undefined) {
    const pairs = lines.split('\n').flatMap((line) => {
      const [, name = '', value = ''] = /^([^:]+): ?(.*)$/.exec(line) ?? [];
      return name === '' ? [] : [[name.toLowerCase(), value] as const];
    });
    const { [ENCODING_HEADER]: encoding, ...headers } = Object.fromEntries(pairs);
    const type = text === '' ? {} : { 'content-type': 'application/json' };
    const body = Buffer.from(text, encoding === 'base64' ? encoding : 'utf8');
    return { method, path, headers: { ...type, ...headers }, body };
  }
  const common = { path: `/${encodeURIComponent(key)}`, headers: {}, body: Buffer.from(text) };
  if (kind === 'read') return { ...common, method: 'GET' };
  if (kind === 'delete') return { ...common, method: 'DELETE' };
  return kind === 'cas' ? undefined : { ...common, method: 'PUT', headers: { 'content-type': 'text/plain' } };
}

function readBody(response: IncomingMessage, callback: (text: string) => void): void {
  const chunks: Buffer[] = [];
  response.on('data', (chunk: Buffer) => chunks.push(chunk));
  response.on('end', () => callback(Buffer.concat(chunks).toString('latin1')));
}

function toAnswer(
  operation: ClientRequest,
  { statusCode = 0, rawHeaders }: IncomingMessage,
  text: string,
): Answer {
  if (HTTP_KEY.test(operation.key)) {
    const response: ExternalResponse = { status: statusCode, headers: rawHeaders, body: text };
    return { kind: 'ok', value: JSON.stringify(response) };
  }
  if (statusCode === 404) return { kind: 'failed', reason: 'not-found' };
  if (statusCode >= 500) return TIMEOUT;
  if (statusCode >= 400) return UNAVAILABLE;
  if (operation.kind === 'read') return { kind: 'ok', value: Buffer.from(text, 'latin1').toString() };
  return { kind: 'ok', value: 'value' in operation ? operation.value : null };
}
