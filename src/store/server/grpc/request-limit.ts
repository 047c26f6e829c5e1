import type { ServerInterceptingCall, ServerInterceptor } from '@grpc/grpc-js';

/** The private fields of grpc-js's `BaseServerInterceptingCall` that limit a message. */
interface LimitedCall {
  /** Checked while a message is decompressed. */
  maxReceiveMessageSize: number;
  /** Checked against the length prefix, before anything is buffered. */
  readonly decoder: { maxReadMessageLength: number };
}

/**
 * Refuses requests above `maxBytes` with RESOURCE_EXHAUSTED, except those of the method at `peerPath`. grpc-js
 * has only one limit for a whole server, and a public hook would get the message after all of it was buffered.
 * So this must be the server's first interceptor, which gets the underlying call.
 */
export function limitClientRequests(maxBytes: number, peerPath: string): ServerInterceptor {
  return ({ path }, call) => {
    const limitedCall = call as ServerInterceptingCall & LimitedCall;
    if (path !== peerPath) {
      limitedCall.maxReceiveMessageSize = maxBytes;
      limitedCall.decoder.maxReadMessageLength = maxBytes;
    }
    return limitedCall;
  };
}
