import type { TraceEvent } from '../trace/event.ts';
import { MESSAGES } from '../trace/message.ts';
import { NOTES } from '../trace/note.ts';
import { RARE_EVENTS } from '../trace/rare-event.ts';

/** Kinds of events that every packet, timer and disk write causes. All others are in `RARE_EVENTS`. */
const FREQUENT_EVENTS = [
  'sent',
  'dropped',
  'received',
  'elapsed',
  'appended',
] as const satisfies TraceEvent['kind'][];

/** The names by which events can be selected: their own kind, or that of the note or message in them. */
export const EVENT_KINDS: readonly string[] = [
  ...FREQUENT_EVENTS,
  ...Object.keys({ ...RARE_EVENTS, ...NOTES, ...MESSAGES }),
  // A bundle of messages, and a message of a custom protocol.
  'bundle',
  'guest',
];
