import { formatByTable } from '../../../base/codec/table.ts';
import { formatMessage } from '../../../store/format/message.ts';
import { NOTES } from '../../../store/format/note.ts';
import type { Timer, TimerDecoders } from '../../../store/node/timer.ts';
import type { AnyNote } from '../custom-protocol.ts';
import type { DropReason, RareEvent, TraceEvent } from '../event.ts';
import { RARE_EVENTS } from '../rare-event.ts';
import { nodeName } from './name.ts';

const DROP_REASON_TEXTS: Readonly<Record<DropReason, string>> = {
  loss: 'lost on the way',
  'receiver-down': 'the receiver is down',
  partition: 'the link is cut',
  corrupt: 'damaged on the way',
  'queue-full': 'the queue of the link is full',
};

/** Explains why a packet was dropped. */
export function formatDrop(reason: DropReason): string {
  return DROP_REASON_TEXTS[reason];
}

/** Formats a trace event as one human-readable line, without its tick. */
export function formatEvent(event: TraceEvent, timers: TimerDecoders): string {
  switch (event.kind) {
    case 'sent':
      return `${nodeName(event.node)} → ${nodeName(event.to)}  ${formatMessage(event.message)}`;
    case 'received':
      return `${nodeName(event.node)} ← ${nodeName(event.from)}  ${formatMessage(event.message)}`;
    case 'dropped':
      return `${nodeName(event.node)} ✗ ${nodeName(event.to)}  ${formatMessage(event.message)}: ${DROP_REASON_TEXTS[event.reason]}`;
    case 'elapsed':
      return `${nodeName(event.node)} timer ${event.name ?? formatTimer(event.timer, timers)}`;
    case 'appended':
      return `${nodeName(event.node)} disk: entry ${event.index} is durable`;
    default:
      return formatRareEvent(event);
  }
}

/** Formats any event other than a packet, timer or disk sync. */
export function formatRareEvent(event: RareEvent): string {
  return formatByTable(RARE_EVENTS, event);
}

/** Formats a note (an event that a node reports about itself), without the node's name. */
export function formatNote(note: AnyNote): string {
  return formatByTable(NOTES, note);
}

/** Formats a timer of the store by its purpose, and by its instance if it has one: `gossip`, `operation 12`. */
function formatTimer(timer: Timer, { getPurpose, getInstance }: TimerDecoders): string {
  const instance = getInstance(timer);
  const purpose = getPurpose(timer) ?? 'unknown';
  return instance === 0 ? purpose : `${purpose} ${instance}`;
}
