import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks';
import type { Context, Span } from '@opentelemetry/api';
import { ROOT_CONTEXT, SpanKind, SpanStatusCode, TraceFlags, trace } from '@opentelemetry/api';
import { OTLPTraceExporter } from '@opentelemetry/exporter-trace-otlp-http';
import { detectResources, envDetector, resourceFromAttributes } from '@opentelemetry/resources';
import { BasicTracerProvider, BatchSpanProcessor } from '@opentelemetry/sdk-trace-base';
import type { NodeId } from '../../core/ids.ts';
import type { Message } from '../../core/message.ts';
import type { ServerSpan, SpanResult, TraceMark, Tracing } from './tracing.ts';
import { listRequestReferences } from './tracing.ts';

const EXPORT_INTERVAL_MS = 1_000;
const TRACES_PATH = '/v1/traces';
/** Matches a `traceparent` header: version, trace ID, span ID and flags (W3C Trace Context, §3.2). */
const TRACEPARENT = /^00-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})$/;
/** How many recent requests are remembered for matching messages to traces. */
const MAX_REQUESTS = 10_000;

/**
 * Implements `Tracing` with the OpenTelemetry SDK, exporting spans over OTLP/HTTP.
 * @param endpoint the collector's URL, such as `http://127.0.0.1:4318`
 */
export function openTelemetry(endpoint: string, node: NodeId): Tracing {
  const exporter = new OTLPTraceExporter({ url: tracesUrl(endpoint) });
  const defaultAttributes = { 'service.name': 'orrery', 'service.instance.id': String(node) };
  const provider = new BasicTracerProvider({
    // OTEL_SERVICE_NAME and OTEL_RESOURCE_ATTRIBUTES override the defaults.
    resource: resourceFromAttributes(defaultAttributes).merge(detectResources({ detectors: [envDetector] })),
    spanProcessors: [new BatchSpanProcessor(exporter, { scheduledDelayMillis: EXPORT_INTERVAL_MS })],
  });
  const tracer = provider.getTracer('orrery');
  const currentSpan = new AsyncLocalStorage<Span>();
  /** The spans of the requests that this node coordinates, by request ID. */
  const coordinatorSpans = new RecentMap<number, Span>(MAX_REQUESTS);
  /** The `traceparent` of requests that other nodes coordinate, keyed by `node/request`. */
  const remoteParents = new RecentMap<string, string>(MAX_REQUESTS);
  /** The open spans of this node's work as a replica, with the same keys. */
  const replicaSpans = new RecentMap<string, Span>(MAX_REQUESTS);

  const serve = ({ name, traceparent, attributes }: ServerSpan, callback: () => void) => {
    const span = tracer.startSpan(name, { kind: SpanKind.SERVER, attributes }, parseParent(traceparent));
    currentSpan.run(span, callback);
    return ({ attributes: resultAttributes, isError }: SpanResult): void => {
      span.setAttributes(resultAttributes);
      if (isError) span.setStatus({ code: SpanStatusCode.ERROR });
      span.end();
    };
  };

  // A replica's reply ends its span. A coordinator's request yields a mark, which carries the trace to the
  // replica.
  const onSend = (to: NodeId, message: Message): readonly TraceMark[] =>
    listRequestReferences(message).flatMap(({ request, isReply }) => {
      if (isReply) {
        const key = `${to}/${request}`;
        replicaSpans.get(key)?.end();
        replicaSpans.delete(key);
        return [];
      }
      // Later phases of a request are triggered by peer messages, outside of the client's async context.
      const span = currentSpan.getStore() ?? coordinatorSpans.get(request);
      if (span === undefined) return [];
      coordinatorSpans.set(request, span);
      return [{ request, traceparent: formatTraceparent(span) }];
    });

  // A marked request from a coordinator starts a replica span.
  const onReceive = (from: NodeId, message: Message): void => {
    for (const { kind, request, isReply } of listRequestReferences(message)) {
      const key = `${from}/${request}`;
      const traceparent = remoteParents.get(key);
      if (isReply || traceparent === undefined) continue;
      remoteParents.delete(key);
      const attributes = { 'orrery.coordinator': from };
      replicaSpans.get(key)?.end();
      replicaSpans.set(key, tracer.startSpan(kind, { attributes }, parseParent(traceparent)));
    }
  };

  return {
    serve,
    onSend,
    onReceive,
    bind: (callback) => AsyncResource.bind(callback),
    onMark: (from, { request, traceparent }) => remoteParents.set(`${from}/${request}`, traceparent),
    // An unreachable collector must not make the shutdown of the node fail.
    close: () => provider.shutdown().catch(() => {}),
  };
}

/**
 * Appends `/v1/traces` to the endpoint unless it is already there (OTLP Exporter spec, "Endpoint URLs for
 * OTLP/HTTP").
 */
export function tracesUrl(endpoint: string): string {
  const url = new URL(endpoint);
  const path = url.pathname.replace(/\/$/, '');
  url.pathname = path.endsWith(TRACES_PATH) ? path : `${path}${TRACES_PATH}`;
  return url.href;
}

function parseParent(traceparent: string | undefined): Context {
  const [, traceId, spanId, flags = '00'] = TRACEPARENT.exec(traceparent ?? '') ?? [];
  if (traceId === undefined || spanId === undefined) return ROOT_CONTEXT;
  const traceFlags = Number.parseInt(flags, 16) & TraceFlags.SAMPLED;
  return trace.setSpanContext(ROOT_CONTEXT, { traceId, spanId, traceFlags, isRemote: true });
}

function formatTraceparent(span: Span): string {
  const { traceId, spanId, traceFlags } = span.spanContext();
  return `00-${traceId}-${spanId}-${traceFlags.toString(16).padStart(2, '0')}`;
}

/** A map of bounded size that evicts the least recently set entry. */
class RecentMap<Key, Value> {
  readonly #maxSize: number;
  readonly #entries = new Map<Key, Value>();

  constructor(maxSize: number) {
    this.#maxSize = maxSize;
  }

  get(key: Key): Value | undefined {
    return this.#entries.get(key);
  }

  set(key: Key, value: Value): void {
    // A `Map` iterates in insertion order, so deleting first moves the key to the end.
    this.#entries.delete(key);
    this.#entries.set(key, value);
    if (this.#entries.size <= this.#maxSize) return;
    const [oldestKey] = this.#entries.keys();
    if (oldestKey !== undefined) this.#entries.delete(oldestKey);
  }

  delete(key: Key): void {
    this.#entries.delete(key);
  }
}
