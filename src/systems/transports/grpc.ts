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
import type { Deliver, Delivery } from './template-transport.ts';

/** A flag for compression, and the length. */
const PREFIX_BYTES = 5;

/** Each call has a connection of its own, so that none waits for one that a fault has broken. */
export function deliverOverGrpc(
  kernel: Kernel,
  http2: typeof Http2,
  api: GrpcApi,
  methods: ReadonlyMap<string, GrpcMethod>,
): Deliver<GrpcRoute> {
  return ({ route, host, port, fill }, onEnd) => {
    const method = must(methods.get(route.method), 'the method', route.method);
    const body = mapTexts(route.body, (text) => fill(text));
    const authority = `${kernel.names.getName(host)}:${port}`;
    const sent = `${route.method} ${JSON.stringify(body)} to ${authority}`;
    const session = http2.connect(`http://${kernel.names.getAddress(host)}:${port}`);
    let isOver = false;
    const close = (delivery?: Delivery): void => {
      if (isOver) return;
      isOver = true;
      session.destroy();
      if (delivery !== undefined) onEnd(delivery);
    };
    session.on('error', ({ code }: NodeJS.ErrnoException) => {
      const error = code === 'ERR_HTTP2_ERROR' ? 'bytes that are not HTTP/2 without TLS' : `${code}`;
      close({ sent, error, isUnsent: code === 'ECONNREFUSED' });
    });
    session.on('close', () => close({ sent, error: 'a closed connection' }));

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
    stream.on('end', () => close({ sent, response: toResponse(method, headers, Buffer.concat(chunks)) }));
    stream.on('error', () => {});
    stream.on(
      'close',
      () => session.destroyed || close({ sent, error: `a reset with the code ${stream.rstCode}` }),
    );
    const message = Buffer.concat([Buffer.alloc(PREFIX_BYTES), method.encode(body)]);
    message.writeUInt32BE(message.length - PREFIX_BYTES, 1);
    stream.end(message);
    return () => close();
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
