import { formatByTable } from '../../../base/codec/table.ts';
import type { Timer } from '../../../base/lib/numbers.ts';
import type { DropReason, TraceEvent } from '../event.ts';
import { RARE_EVENTS } from '../rare-event.ts';
import type { TraceFormat } from '../trace-format.ts';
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
export function formatEvent(event: TraceEvent, format: TraceFormat): string {
  switch (event.kind) {
    case 'sent':
      return `${nodeName(event.node)} → ${nodeName(event.to)}  ${format.formatMessage(event.message)}`;
    case 'received':
      return `${nodeName(event.node)} ← ${nodeName(event.from)}  ${format.formatMessage(event.message)}`;
    case 'dropped':
      return `${nodeName(event.node)} ✗ ${nodeName(event.to)}  ${format.formatMessage(event.message)}: ${DROP_REASON_TEXTS[event.reason]}`;
    case 'elapsed':
      return `${nodeName(event.node)} timer ${event.name ?? formatTimer(event.timer, format)}`;
    case 'appended':
      return `${nodeName(event.node)} disk: entry ${event.index} is durable`;
    case 'noted':
      return `${nodeName(event.node)} notes: ${format.formatNote(event.note)}`;
    default:
      return formatByTable(RARE_EVENTS, event);
  }
}

/** Formats a timer by its purpose, and by its instance if it has one: `gossip`, `operation 12`. */
function formatTimer(timer: Timer, format: TraceFormat): string {
  const instance = format.getTimerInstance(timer);
  const purpose = format.getTimerPurpose(timer) ?? 'unknown';
  return instance === 0 ? purpose : `${purpose} ${instance}`;
}
