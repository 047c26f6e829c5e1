/**
 * node:http2 keeps the open streams of a session in a `Map`, which holds on to its deleted entries as `ChurnMap`
 * describes. Each finished call, with 4 kB of objects, would therefore be copied into the old generation.
 */
import type { Http2Session, Http2Stream } from 'node:http2';
import { isMap } from 'node:util/types';
import type { ServerInterceptingCall, ServerInterceptor } from '@grpc/grpc-js';

/** Few enough that a busy session gets a new map between two collections of the young generation. */
const CALLS_PER_MAP = 128;

/** The private state of a session, `kState` in Node's lib/internal/http2/core.js. */
interface SessionState {
  streams?: unknown;
}

export function findSessionState(session: Http2Session): SessionState | undefined {
  const symbol = Object.getOwnPropertySymbols(session).find(({ description }) => description === 'state');
  return symbol && Reflect.get(session, symbol);
}

/** Replaces that map with a copy now and then. It needs the underlying call, so no interceptor before it may wrap that. */
export const renewStreamMap: ServerInterceptor = (_, call) => {
  const underlyingCall = call as ServerInterceptingCall & { readonly stream: Http2Stream };
  const { id = 0, session } = underlyingCall.stream;
  // A client numbers its streams 1, 3, 5, and so on (RFC 9113, §5.1.1).
  const state = session && id % (2 * CALLS_PER_MAP) === 1 ? findSessionState(session) : undefined;
  // The limit keeps the cost of a call constant beside thousands of watches.
  if (state !== undefined && isMap(state.streams) && state.streams.size <= CALLS_PER_MAP)
    state.streams = new Map(state.streams);
  return underlyingCall;
};
