import { AsyncLocalStorage } from 'node:async_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Context, Span } from '@opentelemetry/api';
import { ROOT_CONTEXT, SpanKind, SpanStatusCode, TraceFlags, trace } from '@opentelemetry/api';
import { OTLPTraceExporter } from '@opentelemetry/exporter-trace-otlp-http';
import { detectResources, envDetector, resourceFromAttributes } from '@opentelemetry/resources';
import { BatchSpanProcessor, type SpanExporter, TracerProvider } from '@opentelemetry/sdk-trace';
import { Lru } from '../../../base/lib/lru.ts';
import type { NodeId } from '../../../base/model/ids.ts';
import type { Message } from '../../../store/node/message.ts';
import { getErrorCode } from '../error-details.ts';
import type { Log } from '../log.ts';
import { readBatchLimits, readSampler, readSpanLimits } from './sdk-variables.ts';
import type { ServerSpan, SpanResult, TraceContext, Tracing } from './tracing.ts';
import { listRequestReferences } from './tracing.ts';

const EXPORT_INTERVAL_MS = 1_000;
/** The exporter retries for ten seconds, which is longer than a node may take to stop. */
const FLUSH_TIMEOUT_MS = 2_000;
const TRACES_PATH = '/v1/traces';
/** Matches a `traceparent` header: version, trace ID, span ID and flags (W3C Trace Context, §3.2). */
const TRACEPARENT = /^00-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})$/;
/** Only this many recent requests are remembered for matching messages to traces. Their sizes do not count. */
const LIMITS = { entries: 10_000, bytes: Number.POSITIVE_INFINITY };

/** Implements `Tracing` with OpenTelemetry. `endpoint` is the URL of an OTLP/HTTP collector. */
export function openTelemetry(endpoint: string, node: NodeId, log: Log): Tracing {
  const exporter = withFailureLog(new OTLPTraceExporter({ url: tracesUrl(endpoint) }), log);
  const defaultAttributes = { 'service.name': 'orrery', 'service.instance.id': String(node) };
  const provider = new TracerProvider({
    // OTEL_SERVICE_NAME and OTEL_RESOURCE_ATTRIBUTES override the defaults.
    resource: resourceFromAttributes(defaultAttributes).merge(detectResources({ detectors: [envDetector] })),
    sampler: readSampler(),
    spanLimits: readSpanLimits(),
    spanProcessors: [
      new BatchSpanProcessor({ exporter, ...readBatchLimits(), scheduledDelayMillis: EXPORT_INTERVAL_MS }),
    ],
  });
  const tracer = provider.getTracer('orrery');
  const currentSpan = new AsyncLocalStorage<Span | undefined>();
  /** The spans of the requests that this node coordinates, by request ID. */
  const coordinatorSpans = new Lru<number, Span>(LIMITS);
  /** The `traceparent` of requests that other nodes coordinate, keyed by `node/request`. */
  const remoteParents = new Lru<string, string>(LIMITS);
  /** The open spans of this node's work as a replica, with the same keys. */
  const replicaSpans = new Lru<string, Span>(LIMITS);

  const runInServerSpan = ({ name, traceparent, attributes }: ServerSpan, callback: () => void) => {
    const span = tracer.startSpan(name, { kind: SpanKind.SERVER, attributes }, parseParent(traceparent));
    currentSpan.run(span, callback);
    return ({ attributes: resultAttributes, isError }: SpanResult): void => {
      span.setAttributes(resultAttributes);
      if (isError) span.setStatus({ code: SpanStatusCode.ERROR });
      span.end();
    };
  };

  // A replica's reply ends its span. A coordinator's request takes its trace context to the replica.
  const onSend = (to: NodeId, message: Message): readonly TraceContext[] =>
    listRequestReferences(message).flatMap(({ request, isReply }) => {
      if (isReply) {
        const key = `${to}/${request}`;
        replicaSpans.peek(key)?.end();
        replicaSpans.delete(key);
        return [];
      }
      // The async context says nothing here: timers and disk writes are shared by many requests.
      const span = coordinatorSpans.peek(request);
      return span === undefined ? [] : [{ request, traceparent: formatTraceparent(span) }];
    });

  // A request whose trace context has arrived starts a replica span.
  const onReceive = (from: NodeId, message: Message): void => {
    for (const { kind, request, isReply } of listRequestReferences(message)) {
      const key = `${from}/${request}`;
      const traceparent = remoteParents.peek(key);
      if (isReply || traceparent === undefined) continue;
      remoteParents.delete(key);
      const attributes = { 'orrery.coordinator': from };
      replicaSpans.peek(key)?.end();
      replicaSpans.put(key, tracer.startSpan(kind, { attributes }, parseParent(traceparent)), 0);
    }
  };

  return {
    runInServerSpan,
    onSend,
    onReceive,
    bind: (callback) => {
      const span = currentSpan.getStore();
      return (...args) => currentSpan.run(span, callback, ...args);
    },
    onRequest: (request) => {
      const span = currentSpan.getStore();
      if (span !== undefined) coordinatorSpans.put(request, span, 0);
    },
    onTraceContext: (from, { request, traceparent }) =>
      remoteParents.put(`${from}/${request}`, traceparent, 0),
    // An unreachable collector must not make the shutdown of the node fail.
    close: () =>
      Promise.race([provider.shutdown().catch(() => {}), sleep(FLUSH_TIMEOUT_MS, undefined, { ref: false })]),
  };
}

/** Logs the first of a series of failed exports. The SDK itself reports none. */
function withFailureLog(exporter: SpanExporter, log: Log): SpanExporter {
  let isFailing = false;
  return {
    export: (spans, onResult) =>
      exporter.export(spans, (result) => {
        const { error } = result;
        if (error !== undefined && !isFailing)
          log.warn(
            { why: error.message || getErrorCode(error) },
            'cannot export traces: check --otlp-endpoint',
          );
        isFailing = error !== undefined;
        onResult(result);
      }),
    shutdown: () => exporter.shutdown(),
  };
}

/** Appends `/v1/traces` unless it is already there (OTLP Exporter spec, "Endpoint URLs for OTLP/HTTP"). */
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
