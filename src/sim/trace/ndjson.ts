import { messageToJson } from '../../store/format/message.ts';
import type { TimerDecoders } from '../../store/node/timer.ts';
import type { TraceEvent } from './event.ts';
import { rareEventToJson } from './rare-event.ts';

export type { TimerDecoders };

/**
 * Serializes an event as one line of `trace.ndjson`, without the newline. Keys have a fixed order: `kind`,
 * `tick`, `node`, then the event's own.
 * @param timers decodes the store's numeric timer IDs into a purpose and an instance
 */
export function formatEventLine(event: TraceEvent, timers: TimerDecoders): string {
  return JSON.stringify(eventToJson(event, timers));
}

function eventToJson(event: TraceEvent, timers: TimerDecoders): object {
  const { kind, tick } = event;
  switch (event.kind) {
    case 'sent':
      return { kind, tick, node: event.node, to: event.to, message: messageToJson(event.message) };
    case 'dropped': {
      const { node, to, reason, message } = event;
      // Version 0.1.0 wrote `deaf` for this reason, and users' scripts may depend on it.
      const reasonName = reason === 'receiver-down' ? 'deaf' : reason;
      return { kind, tick, node, to, reason: reasonName, message: messageToJson(message) };
    }
    case 'received':
      return { kind, tick, node: event.node, from: event.from, message: messageToJson(event.message) };
    case 'elapsed': {
      const { node, timer, name } = event;
      if (name !== undefined) return { kind, tick, node, timer: name };
      return { kind, tick, node, timer: timers.getPurpose(timer), instance: timers.getInstance(timer) };
    }
    case 'appended':
      return { kind, tick, node: event.node, index: event.index };
    default:
      return rareEventToJson(event);
  }
}
