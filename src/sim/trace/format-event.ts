import { formatByTable } from '../../base/codec/table.ts';
import type { Timer } from '../../base/lib/numbers.ts';
import { removeTerminalCodes } from '../../base/lib/terminal-codes.ts';
import type { DropReason, TraceEvent } from './event.ts';
import type { Wording } from './format/wording.ts';
import type { AnyNote } from './kinds.ts';
import { RARE_EVENTS } from './rare-event.ts';
import type { TraceFormat } from './trace-format.ts';

const DROP_REASON_TEXTS: Readonly<Record<DropReason, string>> = {
  loss: 'lost on the way',
  'receiver-down': 'the receiver is down',
  partition: 'the link is cut',
  corrupt: 'damaged on the way',
  'queue-full': 'the queue of the link is full',
};

/** The notes whose text continues a sentence that begins with the host's name. */
const NOTES_WITH_VERB: readonly AnyNote['kind'][] = [
  'state',
  'signal-received',
  'process-exited',
  'process-killed',
  'process-threw',
  'process-waits',
  'exited',
  'ready',
  'set-up-ended',
  'goal-declared',
];

/** Explains why a packet was dropped. */
export function formatDrop(reason: DropReason): string {
  return DROP_REASON_TEXTS[reason];
}

/** Formats a trace event as one human-readable line, without its tick. */
export function formatEvent(event: TraceEvent, format: TraceFormat, wording: Wording): string {
  switch (event.kind) {
    case 'sent':
      return `${wording.name(event.node)} → ${wording.name(event.to)}  ${format.formatMessage(event.message)}`;
    case 'received':
      return `${wording.name(event.node)} ← ${wording.name(event.from)}  ${format.formatMessage(event.message)}`;
    case 'dropped':
      return `${wording.name(event.node)} ✗ ${wording.name(event.to)}  ${format.formatMessage(event.message)}: ${DROP_REASON_TEXTS[event.reason]}`;
    case 'elapsed':
      return `${wording.name(event.node)} timer ${event.name ?? formatTimer(event.timer, format)}`;
    case 'appended':
      return `${wording.name(event.node)} disk: entry ${event.index} is durable`;
    case 'noted':
      return `${wording.name(event.node)} ${introduceNote(event.note, wording)}${removeTerminalCodes(format.formatNote(event.note))}`;
    default:
      return formatByTable(RARE_EVENTS, event, wording);
  }
}

/** For services, tells a program's output from what the simulator says about it. */
function introduceNote({ kind }: AnyNote, { isOfServices }: Wording): string {
  if (kind === 'printed' || (isOfServices && kind === 'said')) return 'prints: ';
  return isOfServices && NOTES_WITH_VERB.includes(kind) ? '' : 'notes: ';
}

/** Formats a timer by its purpose, and by its instance if it has one: `gossip`, `operation 12`. */
function formatTimer(timer: Timer, format: TraceFormat): string {
  const instance = format.getTimerInstance(timer);
  const purpose = format.getTimerPurpose(timer) ?? 'unknown';
  return instance === 0 ? purpose : `${purpose} ${instance}`;
}
