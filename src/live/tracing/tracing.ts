import type { NodeId, RequestId } from '../../core/ids.ts';
import type { Message } from '../../core/message.ts';

/** Assigns the messages of a coordinator's request to a trace. */
export interface TraceMark {
  readonly request: number;
  /** W3C Trace Context, §3.2. */
  readonly traceparent: string;
}

/** The span of a client's request. */
export interface ServerSpan {
  readonly name: string;
  /** Trace context of the client. If it is missing or invalid, a new trace begins. */
  readonly traceparent: string | undefined;
  readonly attributes: Readonly<Record<string, string | number>>;
}

/** The result of a client's request, for its span. */
export interface SpanResult {
  readonly attributes: Readonly<Record<string, string | number>>;
  readonly isError: boolean;
}

/**
 * Traces requests through the cluster: one span at the coordinator, and a child span at each replica. If
 * tracing is off, this object does not exist.
 */
export interface Tracing {
  /**
   * Runs `act` within a span, including everything that it starts.
   * @returns a function that ends the span
   */
  readonly serve: (served: ServerSpan, act: () => void) => (result: SpanResult) => void;
  /** Makes later calls of `act` belong to the current span. */
  readonly bind: <Result>(act: () => Result) => () => Result;
  /** Called before a message is sent. @returns marks that the receiver needs before it */
  readonly sending: (to: NodeId, message: Message) => readonly TraceMark[];
  readonly marked: (from: NodeId, mark: TraceMark) => void;
  readonly received: (from: NodeId, message: Message) => void;
  /** Exports the remaining spans. */
  readonly close: () => Promise<void>;
}

/** The request of a coordinator to which a message belongs. */
export interface RequestReference {
  readonly kind: string;
  readonly request: RequestId;
  /** Whether the message is a replica's reply to the coordinator, such as `stored`. */
  readonly isReply: boolean;
}

export function listRequestReferences(message: Message): readonly RequestReference[] {
  if (message.kind === 'bundle') return message.messages.flatMap(listRequestReferences);
  if (!('request' in message) || message.request === undefined || message.request === null) return [];
  const { kind, request } = message;
  // All replies but `unheard` are named as `stored` is, the reply to `store`.
  return [{ kind, request, isReply: kind.endsWith('ed') || kind === 'unheard' }];
}
