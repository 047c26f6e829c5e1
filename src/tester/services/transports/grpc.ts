/** Calls of gRPC with one request and one response. Source: "gRPC over HTTP2". */

import type * as Http2 from 'node:http2';
import { unescape as unescapeQuery } from 'node:querystring';
import { unzipSync } from 'node:zlib';
import { must } from '../../../base/lib/assert.ts';
import { mapTexts } from '../../../base/lib/json.ts';
import { LIMITS } from '../../../base/lib/limits.ts';
import { getMessage } from '../../../systems/sandbox/error-context.ts';
import { GRPC_STATUSES, type GrpcApi, type GrpcRoute } from '../../plan/store-api.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { GrpcMethod } from '../node/codecs/protobuf.ts';
import { isTooLarge, TOO_LONG } from '../node/http/store-routes.ts';
import { NOT_FOUND, SERVER_ERROR, type StoreResponse, SUCCESS } from '../responses/response-kind.ts';
import type { ConnectionPool, Lease, Link } from './connection-pool.ts';
import type { Deliver } from './template-transport.ts';

/** A flag for compression, and the length. */
const PREFIX_BYTES = 5;
/** A timeout is a positive number of at most eight digits. */
const MAX_TIMEOUT_MS = 99_999_999;

/** A session carries one call at a time, so that a timeout can close it. */
export class SessionLink implements Link {
  readonly session: Http2.ClientHttp2Session;
  /** Its listeners change with each call. */
  onBreak: (error: string) => void = () => {};
  onBytes: (count: number) => void = () => {};

  constructor(session: Http2.ClientHttp2Session) {
    this.session = session;
    session.socket.on('data', ({ length }: Buffer) => this.onBytes(length));
    session.on('error', ({ code }: NodeJS.ErrnoException) =>
      this.onBreak(code === 'ERR_HTTP2_ERROR' ? 'bytes that are not HTTP/2 without TLS' : `${code}`),
    );
    session.on('close', () => this.onBreak('a closed connection'));
  }

  get isOpen(): boolean {
    return !this.session.closed && !this.session.destroyed;
  }

  close(): void {
    this.session.destroy();
  }

  watch(onGone: () => void): void {
    this.onBreak = onGone;
  }
}

export function deliverOverGrpc(
  kernel: Kernel,
  http2: typeof Http2,
  api: GrpcApi,
  methods: ReadonlyMap<string, GrpcMethod>,
  connections: ConnectionPool<SessionLink>,
): Deliver<GrpcRoute> {
  return ({ route, host, port, fill, operation, context, getRemainingMs }, onEnd) => {
    const method = must(methods.get(route.method), 'the method', route.method);
    const body = mapTexts(route.body, (text) => fill(text));
    const authority = `${kernel.names.getName(host)}:${port}`;
    const sent = `${route.method} ${JSON.stringify(body)} to ${authority}`;
    const send = (lease: Lease<SessionLink>): (() => void) => {
      const { session } = lease.link;
      let isOver = false;
      const fail = (error: string): void => {
        if (!isOver && !lease.retry()) onEnd({ sent, error, isUnsent: error === 'ECONNREFUSED' });
      };
      lease.link.onBreak = fail;
      // Frames other than data can be endless too.
      let byteCount = 0;
      lease.link.onBytes = (count) => {
        byteCount += count;
        if (isOver || byteCount <= LIMITS.response) return;
        isOver = true;
        lease.close();
        onEnd({ sent, ...TOO_LONG });
      };
      const stream = session.request({
        ':method': 'POST',
        ':path': method.path,
        ':authority': authority,
        'grpc-timeout': `${Math.max(1, Math.min(getRemainingMs(), MAX_TIMEOUT_MS))}m`,
        'content-type': 'application/grpc',
        te: 'trailers',
        ...mapTexts(api.headers ?? {}, (text) => fill(text)),
      });
      const headers: Http2.IncomingHttpHeaders = {};
      const chunks: Buffer[] = [];
      for (const event of ['response', 'trailers'])
        stream.on(event, (fields) => Object.assign(headers, fields));
      stream.on('data', (chunk: Buffer) => chunks.push(chunk));
      stream.on('end', () => {
        // A stream also ends when it is reset, or when its connection ends.
        if (isOver || stream.destroyed) return;
        const hasStatus = 'grpc-status' in headers;
        if (!hasStatus && lease.isReused) return fail('a closed connection');
        isOver = true;
        if (hasStatus) lease.keep();
        else lease.close();
        const response = toResponse(method, headers, Buffer.concat(chunks));
        onEnd(response ? { sent, response } : { sent, ...TOO_LONG });
      });
      stream.on('error', () => {});
      stream.on('close', () => session.destroyed || fail(`a reset with the code ${stream.rstCode}`));
      const message = Buffer.concat([Buffer.alloc(PREFIX_BYTES), method.encode(body)]);
      message.writeUInt32BE(message.length - PREFIX_BYTES, 1);
      stream.end(message);
      return () => {
        isOver = true;
      };
    };
    const open = (): SessionLink =>
      new SessionLink(http2.connect(`http://${kernel.names.getAddress(host)}:${port}`));
    return connections.send({ host, port, isRead: operation.kind === 'read', context, open, send });
  };
}

/** Returns undefined if the message is past the limit when it is decompressed. */
function toResponse(
  method: GrpcMethod,
  headers: Http2.IncomingHttpHeaders,
  bytes: Buffer,
): StoreResponse | undefined {
  const { 'grpc-status': number, 'grpc-message': text = '', 'grpc-encoding': coding } = headers;
  const code = GRPC_STATUSES[Number(number)] ?? 'UNKNOWN';
  const body =
    number === undefined ? `HTTP status ${headers[':status']}, and none of gRPC` : unescapeQuery(`${text}`);
  if (code !== 'OK') return { status: code === 'NOT_FOUND' ? NOT_FOUND : SERVER_ERROR, code, body };
  // A method with a stream of responses may send none.
  if (bytes.length === 0 && method.hasResponseStream) return { status: SUCCESS, code, body: '{}' };
  const end = PREFIX_BYTES + (bytes.length < PREFIX_BYTES ? 0 : bytes.readUInt32BE(1));
  // "Response cardinality violation" in gRPC's statuscodes.md. UNIMPLEMENTED might be stated as a refusal.
  if (end > bytes.length || (end < bytes.length && !method.hasResponseStream))
    return {
      status: SERVER_ERROR,
      code: 'INTERNAL',
      body: 'the status is OK, but the response is not exactly one message',
    };
  try {
    const message = bytes.subarray(PREFIX_BYTES, end);
    return {
      status: SUCCESS,
      code,
      body: method.decode(
        bytes[0] === 0 ? message : unzipSync(message, { maxOutputLength: LIMITS.response }),
      ),
    };
  } catch (error) {
    if (isTooLarge(error)) return undefined;
    const problem = `the response does not fit the proto file${coding ? `, or is coded as ${coding}` : ''}`;
    return { status: SERVER_ERROR, code: 'INTERNAL', body: `${problem}: ${getMessage(error)}` };
  }
}
