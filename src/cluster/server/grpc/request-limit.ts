import type { ServerDuplexStream, ServerInterceptingCall, ServerInterceptor } from '@grpc/grpc-js';

/** grpc-js's `BaseServerInterceptingCall`, with its private fields that limit a message. */
interface LimitedCall extends ServerInterceptingCall {
  /** Checked while a message is decompressed. */
  maxReceiveMessageSize: number;
  /** Checked against the length prefix, before anything is buffered. */
  readonly decoder: { maxReadMessageLength: number };
}

/**
 * Refuses requests above `maxBytes` with RESOURCE_EXHAUSTED. grpc-js has only one limit for a whole server, and a
 * public hook would get the message after all of it was buffered. So this must be the server's first interceptor,
 * which gets the underlying call.
 */
export function limitRequests(maxBytes: number): ServerInterceptor {
  return (_, call) => setRequestLimit(call, maxBytes);
}

export function setRequestLimit(
  underlyingCall: Parameters<ServerInterceptor>[1],
  maxBytes: number,
): ServerInterceptingCall {
  const limitedCall = underlyingCall as LimitedCall;
  limitedCall.maxReceiveMessageSize = maxBytes;
  limitedCall.decoder.maxReadMessageLength = maxBytes;
  return limitedCall;
}

/** Returns the call behind a handler's stream, which is a private field. No interceptor may have wrapped it. */
export function getUnderlyingCall<Request, Response>(
  stream: ServerDuplexStream<Request, Response>,
): ServerInterceptingCall {
  return Reflect.get(stream, 'call');
}
