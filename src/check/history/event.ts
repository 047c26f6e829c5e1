import type { Json } from '../../base/lib/json.ts';
import type { Verb } from './verb.ts';

/** `invoke` starts an operation. It ends with `ok`, `fail` (had no effect) or `info` (outcome unknown). */
export type EventType = 'invoke' | 'ok' | 'fail' | 'info';

/** Identifies a client. A process has at most one operation in flight, and stops after an `info`. */
export type ProcessName = number | string;

/** The process of events that name none. */
export const UNNAMED_PROCESS = '?';

/** One line of a Jepsen-style history. Checkers go by the order of the lines, not by their timestamps. */
export interface HistoryEvent {
  readonly type: EventType;
  readonly process: ProcessName;
  readonly operation: Verb;
  /** Omitted if the history covers a single register. */
  readonly key?: string;
  /**
   * For `invoke`: the value to write, or `[from, to]` for `cas`. For `ok`: the result of a `read` or `get`. A
   * `get` of a missing key has no value, which is different from `null`. Ignored otherwise.
   */
  readonly value?: Json;
  /** Informational timestamp, in any unit. */
  readonly time?: number;
  /** Informational: the write was acknowledged without a guarantee, and is therefore recorded as `info`. */
  readonly sloppy?: true;
}

/** Serializes an event as one line of JSON, without a newline. */
export function formatHistoryEvent(event: HistoryEvent): string {
  let line = `{"type":"${event.type}","process":${JSON.stringify(event.process)},"operation":"${event.operation}"`;
  if (event.key !== undefined) line += `,"key":${JSON.stringify(event.key)}`;
  if (event.value !== undefined) line += `,"value":${JSON.stringify(event.value)}`;
  if (event.time !== undefined) line += `,"time":${event.time}`;
  if (event.sloppy !== undefined) line += `,"sloppy":true`;
  return `${line}}`;
}
