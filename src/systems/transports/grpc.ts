/** Calls of gRPC with one request and one response. Source: "gRPC over HTTP2". */

import type * as Http2 from 'node:http2';
import { unescape as unescapeQuery } from 'node:querystring';
import { unzipSync } from 'node:zlib';
import { must } from '../../base/lib/assert.ts';
import { mapTexts } from '../../base/lib/json.ts';
import type { StoreResponse } from '../../sim/clients/responses/response-kind.ts';
import { NOT_FOUND, SERVER_ERROR, SUCCESS } from '../../sim/clients/responses/response-kind.ts';
import type { Kernel } from '../../sim/kernel/kernel.ts';
import type { GrpcApi, GrpcRoute } from '../../sim/scenario/store-api.ts';
import { GRPC_STATUSES } from '../../sim/scenario/store-api.ts';
import type { GrpcMethod } from '../node/codecs/protobuf.ts';
import { getMessage } from '../sandbox/error-context.ts';
import type { ConnectionPool, Lease, Link } from './connection-pool.ts';
import type { Deliver } from './template-transport.ts';

/** A flag for compression, and the length. */
const PREFIX_BYTES = 5;

/** A session carries one call at a time, so that a timeout can close it. */
export class SessionLink implements Link {
  readonly session: Http2.ClientHttp2Session;
  /** Its listener changes with each call. */
  onBreak: (error: string) => void = () => {};

  constructor(session: Http2.ClientHttp2Session) {
    this.session = session;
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
  return ({ route, host, port, fill, operation, context }, onEnd) => {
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
      const stream = session.request({
        ':method': 'POST',
        ':path': method.path,
        ':authority': authority,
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
        if (isOver) return;
        // A stream also ends when its connection does.
        const hasStatus = 'grpc-status' in headers;
        if (!hasStatus && lease.isReused) return fail('a closed connection');
        isOver = true;
        if (hasStatus) lease.keep();
        else lease.close();
        onEnd({ sent, response: toResponse(method, headers, Buffer.concat(chunks)) });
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

function toResponse(method: GrpcMethod, headers: Http2.IncomingHttpHeaders, bytes: Buffer): StoreResponse {
  const { 'grpc-status': number, 'grpc-message': text = '', 'grpc-encoding': coding } = headers;
  const code = GRPC_STATUSES[Number(number)] ?? 'UNKNOWN';
  const body =
    number === undefined ? `HTTP status ${headers[':status']}, and none of gRPC` : unescapeQuery(`${text}`);
  if (code !== 'OK') return { status: code === 'NOT_FOUND' ? NOT_FOUND : SERVER_ERROR, code, body };
  // A method with a stream of responses may send none.
  if (bytes.length === 0) return { status: SUCCESS, code, body: '{}' };
  try {
    const message = bytes.subarray(PREFIX_BYTES, PREFIX_BYTES + bytes.readUInt32BE(1));
    return { status: SUCCESS, code, body: method.decode(bytes[0] === 0 ? message : unzipSync(message)) };
  } catch (error) {
    const problem = `the response does not fit the proto file${coding ? `, or is coded as ${coding}` : ''}`;
    return { status: SERVER_ERROR, code: 'INTERNAL', body: `${problem}: ${getMessage(error)}` };
  }
}
