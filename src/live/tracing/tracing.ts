import type { NodeId, RequestId } from '../../core/ids.ts';
import type { Message } from '../../core/message.ts';

/** Sent to a replica ahead of a request's messages, to tell it which trace they belong to. */
export interface TraceMark {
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
  /**
   * Starts a span and runs `callback` in it, including any async work. Returns a function that ends the span.
   */
  readonly serve: (span: ServerSpan, callback: () => void) => (result: SpanResult) => void;
  /** Binds `callback` to the current span, so that it can be called later from another context. */
  readonly bind: <Result>(callback: () => Result) => () => Result;
  /** Called before a message is sent. Returns the marks to send ahead of it. */
  readonly onSend: (to: NodeId, message: Message) => readonly TraceMark[];
  /** Called when a mark arrives from a peer. */
  readonly onMark: (from: NodeId, mark: TraceMark) => void;
  /** Called when a message arrives from a peer. */
  readonly onReceive: (from: NodeId, message: Message) => void;
  /** Flushes the remaining spans. */
  readonly close: () => Promise<void>;
}

/** Links a peer message to the coordinator's request that it belongs to. */
export interface RequestReference {
  readonly kind: string;
  readonly request: RequestId;
  /** Whether the message is a replica's reply to the coordinator, such as `stored`. */
  readonly isReply: boolean;
}

/** Returns the requests that a message refers to. A bundle of messages can refer to several. */
export function listRequestReferences(message: Message): readonly RequestReference[] {
  if (message.kind === 'bundle') return message.messages.flatMap(listRequestReferences);
  if (!('request' in message) || message.request === undefined || message.request === null) return [];
  const { kind, request } = message;
  // Reply kinds are past participles (`stored` answers `store`). Only `unheard` does not end in "ed".
  return [{ kind, request, isReply: kind.endsWith('ed') || kind === 'unheard' }];
}
