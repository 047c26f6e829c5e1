/** Turns a key-value operation into an HTTP request by its route, and decodes the body of the response. */

import { brotliDecompressSync, gunzipSync, inflateRawSync, inflateSync } from 'node:zlib';
import { LIMITS } from '../../../../base/lib/limits.ts';
import type { Answer } from '../../../../scenario/protocol.ts';
import type { HttpRoute } from '../../../plan/http-api.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { type Encode, escapeJson, fillTemplate, type SentOperation } from '../../responses/templates.ts';

export interface HttpRequest {
  readonly method: string;
  readonly path: string;
  /** The names are in lower case. `host` may name a port other than the service's default. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer;
}

/** A request, and where it goes. */
export interface AddressedRequest extends HttpRequest {
  /** An address, or a name to look up. */
  readonly hostname: string;
  readonly port: number;
}

/** The port of a service that does not configure one. */
export const DEFAULT_PORT = 80;
/** The request may or may not have taken effect. */
export const UNKNOWN: Answer = { kind: 'unknown', reason: 'timeout' };
export const NO_EFFECT: Answer = { kind: 'failed', reason: 'unavailable' };

/** The outcome of a request whose response is past the limit. */
export const TOO_LONG = {
  error: `a response of more than ${LIMITS.response >> 20} MiB`,
  isTooLong: true,
} as const;

/** A refused connection means that the request had no effect. After other errors, that is unknown. */
export function toErrorAnswer(code: string | undefined): Answer {
  return code === 'ECONNREFUSED' ? NO_EFFECT : UNKNOWN;
}

export function addressRequest(kernel: Kernel, request: HttpRequest, host: number): AddressedRequest {
  const { service, port: servicePort = DEFAULT_PORT } = kernel.names.plans[host - 1]?.process ?? kernel.plan;
  // Node's client would not add a length to the body of a DELETE.
  const lengthHeader = request.body.length > 0 && { 'content-length': `${request.body.length}` };
  const headers = { host: `${service}:${servicePort}`, ...lengthHeader, ...request.headers };
  const port = Number(
    ('host' in request.headers && URL.parse(`http://${headers.host}`)?.port) || servicePort,
  );
  return {
    hostname: kernel.names.getAddress(host),
    port,
    method: request.method,
    path: request.path,
    body: request.body,
    headers,
  };
}

/** YAML needs quotes around these placeholders, but JSON gets a number. */
const NUMERIC_FIELD = /(?<!\\)"(\{(?:client|sequence)\})"(?!:)/g;

export function toStoreRequest(route: HttpRoute, operation: SentOperation): HttpRequest {
  const { method, path, body = '' } = route;
  const headers: Record<string, string> = {};
  if (body !== '') headers['content-type'] = typeof body === 'string' ? 'text/plain' : 'application/json';
  for (const [name, text] of Object.entries(route.headers ?? {}))
    headers[name.toLowerCase()] = fillTemplate(text, operation);
  const text =
    typeof body === 'string'
      ? fillTemplate(body, operation, chooseEncoding(headers['content-type'] ?? ''))
      : fillTemplate(JSON.stringify(body).replace(NUMERIC_FIELD, '$1'), operation, escapeJson);
  return {
    method,
    path: fillTemplate(path, operation, encodeURIComponent),
    headers,
    body: Buffer.from(text),
  };
}

function chooseEncoding(contentType: string): Encode {
  if (/[/+]json\b/i.test(contentType)) return escapeJson;
  return /x-www-form-urlencoded/i.test(contentType) ? encodeURIComponent : String;
}

/** Whether zlib has stopped at its `maxOutputLength`. */
export function isTooLarge(error: unknown): boolean {
  return (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE';
}

/** Undoes the codings of `Content-Encoding`, last to first. Returns undefined if one is unknown, or the data corrupted. */
export function decodeBody(body: Buffer, codings = ''): string | typeof TOO_LONG | undefined {
  const options = { maxOutputLength: LIMITS.response };
  let bytes = body;
  try {
    for (const coding of (body.length > 0 &&
      codings
        .toLowerCase()
        .match(/[^\s,]+/g)
        ?.reverse()) ||
      []) {
      if (coding === 'br') bytes = brotliDecompressSync(bytes, options);
      else if (coding === 'gzip' || coding === 'x-gzip') bytes = gunzipSync(bytes, options);
      // Some servers leave out the header of zlib, whose first four bits are 8 (RFC 9110, section 8.4.1.2).
      else if (coding === 'deflate')
        bytes = ((bytes.readUInt8() & 15) === 8 ? inflateSync : inflateRawSync)(bytes, options);
      else if (coding !== 'identity') return undefined;
    }
    return bytes.toString();
  } catch (error) {
    return isTooLarge(error) ? TOO_LONG : undefined;
  }
}
