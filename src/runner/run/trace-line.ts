import type { TraceEvent } from '../../sim/trace/event.ts';
import { formatEventLine } from '../../sim/trace/ndjson.ts';
import { TIMER_DECODERS } from '../../store/node/timer.ts';

/** Formats an event as a line of `trace.ndjson`. */
export function formatTraceLine(event: TraceEvent): string {
  return formatEventLine(event, TIMER_DECODERS);
}
