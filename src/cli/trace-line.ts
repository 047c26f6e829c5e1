import { TIMER_DECODERS } from '../core/timer.ts';
import type { TraceEvent } from '../sim/trace/event.ts';
import { formatEventLine } from '../sim/trace/ndjson.ts';

/** Formats an event as a line of `trace.ndjson`. */
export function formatTraceLine(event: TraceEvent): string {
  return formatEventLine(event, TIMER_DECODERS);
}
