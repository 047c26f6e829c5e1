import type { NodeId, RequestId } from '../../../base/model/ids.ts';
import type { Message } from '../../../store/node/message.ts';

/** The trace context of a request, which its coordinator sends to a replica ahead of its messages. */
export interface TraceContext {
  /** The request's ID at the coordinator. The name is that of `peers.proto`. */
  readonly request: number;
  /** The trace context, in W3C `traceparent` format. */
  readonly traceparent: string;
}

/** Describes the span of a client request. */
export interface ServerSpan {
  readonly name: string;
  /** The client's `traceparent` header. If it is missing or invalid, a new trace starts. */
  readonly traceparent: string | undefined;
  readonly attributes: Readonly<Record<string, string | number>>;
}

/** The outcome of a client request, recorded when its span ends. */
export interface SpanResult {
  readonly attributes: Readonly<Record<string, string | number>>;
  readonly isError: boolean;
}

/**
 * Distributed tracing hooks. Each request gets one span at its coordinator (the node that the client called)
 * and a child span at each replica. `open-telemetry.ts` has the implementation, which is only loaded if
 * tracing is on.
 */
export interface Tracing {
  /** Starts a span and runs `callback` in it, with any async work. Returns a function that ends it. */
  readonly runInServerSpan: (span: ServerSpan, callback: () => void) => (result: SpanResult) => void;
  /** Binds `callback` to the current span, so that it can be called later from another context. */
  readonly bind: <Args extends unknown[], Result>(
    callback: (...args: Args) => Result,
  ) => (...args: Args) => Result;
  /** Assigns the messages with this request ID to the current span, if there is one. */
  readonly onRequest: (request: RequestId) => void;
  /** Called before a message is sent. Returns the trace contexts to send ahead of it. */
  readonly onSend: (to: NodeId, message: Message) => readonly TraceContext[];
  /** Called when a trace context arrives from a peer. */
  readonly onTraceContext: (from: NodeId, context: TraceContext) => void;
  /** Called when a message arrives from a peer. */
  readonly onReceive: (from: NodeId, message: Message) => void;
  /** Flushes the remaining spans, but waits only briefly for the collector. */
  readonly close: () => Promise<void>;
}

/** Links a peer message to the coordinator's request that it belongs to. */
export interface RequestReference {
  readonly kind: string;
  readonly request: RequestId;
  /** Whether the message is a replica's reply to the coordinator, such as `stored`. */
  readonly isReply: boolean;
}

const REPLY_KINDS: ReadonlySet<Message['kind']> = new Set([
  'replicated',
  'unheard', // The replica asks for the write again, addressed to its current incarnation.
  'fetched',
  'oversized',
  'stored',
  'promised',
  'accepted',
  'hinted', // A stand-in for a replica has stored the write.
  'scanned',
  'scanned-sparse',
]);

/** Lists the client requests that a message or bundle belongs to, so that it can join their spans. */
export function listRequestReferences(message: Message): readonly RequestReference[] {
  if (message.kind === 'bundle') return message.messages.flatMap(listRequestReferences);
  if (message.kind === 'limited') return listRequestReferences(message.read);
  if (!('request' in message) || message.request === undefined || message.request === null) return [];
  const { kind, request } = message;
  return [{ kind, request, isReply: REPLY_KINDS.has(kind) }];
}
