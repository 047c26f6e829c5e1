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
/** Version, trace, span and flags, as in `00-<32 digits>-<16 digits>-01` (W3C Trace Context, §3.2). */
const TRACEPARENT = /^00-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})$/;
/** Maximum number of requests whose messages can still be assigned to a trace. */
const MAX_REQUESTS = 10_000;

/** Exports traces to a collector, as OTLP over HTTP. @param endpoint for example `http://127.0.0.1:4318` */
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
  /** Spans of requests that this node coordinates. */
  const coordinatorSpans = new RecentMap<number, Span>(MAX_REQUESTS);
  /** Traces of requests that other nodes coordinate, by node and request. */
  const marks = new RecentMap<string, string>(MAX_REQUESTS);
  const replicaSpans = new RecentMap<string, Span>(MAX_REQUESTS);

  const serve = ({ name, traceparent, attributes }: ServerSpan, act: () => void) => {
    const span = tracer.startSpan(name, { kind: SpanKind.SERVER, attributes }, parseParent(traceparent));
    currentSpan.run(span, act);
    return ({ attributes: resultAttributes, isError }: SpanResult): void => {
      span.setAttributes(resultAttributes);
      if (isError) span.setStatus({ code: SpanStatusCode.ERROR });
      span.end();
    };
  };

  const sending = (to: NodeId, message: Message): readonly TraceMark[] =>
    listRequestReferences(message).flatMap(({ request, isReply }) => {
      if (isReply) {
        const name = `${to}/${request}`;
        replicaSpans.get(name)?.end();
        replicaSpans.delete(name);
        return [];
      }
      const span = currentSpan.getStore() ?? coordinatorSpans.get(request);
      if (span === undefined) return [];
      coordinatorSpans.set(request, span);
      return [{ request, traceparent: formatTraceparent(span) }];
    });

  const received = (from: NodeId, message: Message): void => {
    for (const { kind, request, isReply } of listRequestReferences(message)) {
      const name = `${from}/${request}`;
      const traceparent = marks.get(name);
      if (isReply || traceparent === undefined) continue;
      marks.delete(name);
      const attributes = { 'orrery.coordinator': from };
      replicaSpans.get(name)?.end();
      replicaSpans.set(name, tracer.startSpan(kind, { attributes }, parseParent(traceparent)));
    }
  };

  return {
    serve,
    sending,
    received,
    bind: (act) => AsyncResource.bind(act),
    marked: (from, { request, traceparent }) => marks.set(`${from}/${request}`, traceparent),
    close: () => provider.shutdown().catch(() => {}),
  };
}

/** Source: OpenTelemetry Protocol Exporter, "Endpoint URLs for OTLP/HTTP". */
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

/** A map with a limit of entries. Beyond it, the entry that was set first is dropped. */
class RecentMap<Name, Value> {
  readonly #max: number;
  readonly #entries = new Map<Name, Value>();

  constructor(max: number) {
    this.#max = max;
  }

  get(name: Name): Value | undefined {
    return this.#entries.get(name);
  }

  set(name: Name, value: Value): void {
    this.#entries.delete(name);
    this.#entries.set(name, value);
    if (this.#entries.size <= this.#max) return;
    for (const oldest of this.#entries.keys()) {
      this.#entries.delete(oldest);
      return;
    }
  }

  delete(name: Name): void {
    this.#entries.delete(name);
  }
}
