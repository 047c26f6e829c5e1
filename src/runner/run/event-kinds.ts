import type { TraceEvent } from '../../sim/trace/event.ts';
import { RARE_EVENTS } from '../../sim/trace/rare-event.ts';
import { MESSAGES } from '../../store/format/message.ts';
import { NOTES } from '../../store/format/note.ts';

/** The high-volume kinds, emitted for every packet, timer and disk write. The rest are in `RARE_EVENTS`. */
export const FREQUENT_EVENTS = [
  'sent',
  'dropped',
  'received',
  'elapsed',
  'appended',
] as const satisfies TraceEvent['kind'][];

/**
 * Every kind of event, note and message. `replay --kind` accepts these names, and `EventLog` stores a kind as
 * its index in this list.
 */
export const EVENT_KINDS: readonly string[] = [
  ...FREQUENT_EVENTS,
  'noted',
  ...Object.keys({ ...RARE_EVENTS, ...NOTES, ...MESSAGES }),
  // A bundle of store messages, and a custom protocol message.
  'bundle',
  'guest',
];
