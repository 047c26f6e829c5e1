/** Records and formats the events of a run, whichever system its hosts run. */
import type { TraceEvent } from '../../sim/trace/event.ts';
import { NODE_WORDING } from '../../sim/trace/format/wording.ts';
import { formatEvent } from '../../sim/trace/format-event.ts';
import { formatEventLine } from '../../sim/trace/ndjson.ts';
import { Recorder, type RecorderOptions } from '../../sim/trace/recorder.ts';
import { STORE_TRACE_FORMAT } from '../../store/format/trace-format.ts';

/** Only the store has kinds of its own, so its format covers every run. `typeof` keeps them in this file's declarations. */
export const TRACE_FORMAT: typeof STORE_TRACE_FORMAT = STORE_TRACE_FORMAT;

export function createRecorder(options?: RecorderOptions): Recorder {
  return new Recorder(TRACE_FORMAT, options);
}

/** Formats an event for people, without its tick. */
export function describeEvent(event: TraceEvent, wording = NODE_WORDING): string {
  return formatEvent(event, TRACE_FORMAT, wording);
}

/** Formats an event as a line of `trace.ndjson`. */
export function formatTraceLine(event: TraceEvent): string {
  return formatEventLine(event, TRACE_FORMAT);
}
