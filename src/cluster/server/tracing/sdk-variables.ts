/**
 * Reads the standard variables that configure the SDK, which `sdk-trace` leaves to its caller. An invalid value is
 * ignored. Source: OpenTelemetry, "Environment Variable Specification".
 */

import {
  AlwaysOffSampler,
  AlwaysOnSampler,
  type BatchSpanProcessorOptions,
  ParentBasedSampler,
  type Sampler,
  type SpanLimits,
  TraceIdRatioBasedSampler,
} from '@opentelemetry/sdk-trace';

const PARENT_BASED = 'parentbased_';

export function readSampler(): Sampler {
  const name = process.env['OTEL_TRACES_SAMPLER']?.trim() ?? '';
  const root = new Map<string, Sampler>([
    ['always_on', new AlwaysOnSampler()],
    ['always_off', new AlwaysOffSampler()],
    ['traceidratio', new TraceIdRatioBasedSampler(readNumber('TRACES_SAMPLER_ARG') ?? 1)],
  ]).get(name.replace(PARENT_BASED, ''));
  if (root !== undefined && !name.startsWith(PARENT_BASED)) return root;
  return new ParentBasedSampler({ root: root ?? new AlwaysOnSampler() });
}

/** Our spans have neither events nor links. */
export function readSpanLimits(): SpanLimits {
  const readLimit = (name: string): number | undefined => readNumber(`SPAN_${name}`) ?? readNumber(name);
  return {
    attributeCountLimit: readLimit('ATTRIBUTE_COUNT_LIMIT') ?? 128,
    attributeValueLengthLimit: readLimit('ATTRIBUTE_VALUE_LENGTH_LIMIT') ?? Number.POSITIVE_INFINITY,
  };
}

export function readBatchLimits(): Omit<BatchSpanProcessorOptions, 'exporter'> {
  return {
    maxQueueSize: readNumber('BSP_MAX_QUEUE_SIZE') ?? 2_048,
    maxExportBatchSize: readNumber('BSP_MAX_EXPORT_BATCH_SIZE') || 512,
    exportTimeoutMillis: readNumber('BSP_EXPORT_TIMEOUT') ?? 30_000,
  };
}

function readNumber(name: string): number | undefined {
  const text = process.env[`OTEL_${name}`]?.trim();
  return text && Number(text) >= 0 ? Number(text) : undefined;
}
