import type { NodeId } from '../../base/model/ids.ts';
import type { TraceEvent } from '../../sim/trace/event.ts';
import type { Wording } from '../../sim/trace/format/wording.ts';
import type { AnyNote } from '../../sim/trace/kinds.ts';
import { formatLogLine, isProcessNote } from '../../sim/trace/process-note.ts';
import { draftLine, draftMergeableLine, type LineDraft } from './steps/line.ts';

/**
 * Drafts the lines of a failure explanation for what custom protocol nodes report: log lines (`said`),
 * decisions and failed assertions (`claim-failed`). Only the protocol knows which messages matter, so these
 * explain more than packets do.
 * @param fromTick earlier notes are skipped
 */
export function draftNoteLines(
  events: readonly TraceEvent[],
  relevantIndexes: readonly number[],
  fromTick: number,
  wording: Wording,
): readonly LineDraft[] {
  const verboseStarts = findVerboseStarts(events);
  return relevantIndexes.flatMap((eventIndex): readonly LineDraft[] => {
    const event = events[eventIndex];
    if (event?.kind !== 'noted' || event.tick < fromTick) return [];
    const { tick, node, note } = event;
    const startNotes = verboseStarts.get(node);
    if (isLogLine(note) && startNotes?.tick === tick)
      return startNotes.eventIndex === eventIndex ? [draftStartSummary(node, startNotes, wording)] : [];
    const text = formatNote(note);
    if (text === undefined) return [];
    const draft = draftMergeableLine(
      { tick, eventIndex, node },
      `${note.kind} ${tick} ${text}`,
      (nodes, isPlural) => `${isPlural ? 'each of ' : ''}${nodes}: ${text}`,
    );
    // Decisions and failed assertions are what the failure is about. What a wait is for shows at other nodes.
    if (!isLogLine(note)) return [{ ...draft, weight: 'strong' }];
    return [note.kind === 'process-waits' ? { ...draft, weight: 'slight' } : draft];
  });
}

/** Collapses a noisy startup into a single line. */
function draftStartSummary(node: NodeId, startNotes: StartNotes, wording: Wording): LineDraft {
  const text = `${wording.name(node)}: prints ${startNotes.noteCount} lines when it starts; replay shows them`;
  return draftLine(startNotes, text, 'slight');
}

/** The notes that a node records in the tick in which it starts, such as a server's version and settings. */
interface StartNotes {
  readonly tick: number;
  /** The trace index of the first note. */
  readonly eventIndex: number;
  noteCount: number;
  /** Whether the program exited in the same tick, after logging something. */
  hasExited: boolean;
}

/** Maximum number of startup notes to show. They are rarely relevant to a failure. */
const MAX_START_NOTES = 2;

/**
 * Finds the nodes that logged more than `MAX_START_NOTES` notes on startup. Programs that exited right away
 * are excluded, since their notes contain the reason.
 */
function findVerboseStarts(events: readonly TraceEvent[]): ReadonlyMap<number, StartNotes> {
  const startTickByNode = new Map<number, number>();
  const startNotesByNode = new Map<number, StartNotes>();
  for (const [eventIndex, event] of events.entries()) {
    if (event.kind === 'host-started') startTickByNode.set(event.node, event.tick);
    if (event.kind !== 'noted' || !isLogLine(event.note) || startTickByNode.get(event.node) !== event.tick)
      continue;
    const startNotes = startNotesByNode.get(event.node);
    if (startNotes?.tick === event.tick) {
      startNotes.noteCount += 1;
      startNotes.hasExited ||= event.note.kind === 'process-exited';
    } else {
      startNotesByNode.set(event.node, { tick: event.tick, eventIndex, noteCount: 1, hasExited: false });
    }
  }
  return new Map(
    [...startNotesByNode].filter(([, { noteCount, hasExited }]) => noteCount > MAX_START_NOTES && !hasExited),
  );
}

function formatNote(note: AnyNote): string | undefined {
  if (note.kind === 'decided') return `decides ${note.matter}: ${note.outcome}`;
  if (note.kind === 'claim-failed') return `fails the assertion '${note.claim}' (${note.place})`;
  if (note.kind === 'warned') return `warning: ${note.text}`;
  if (note.kind === 'fault-hit' || note.kind === 'hung') return note.text;
  return note.kind === 'not-simulated' ? note.text : formatLogLine(note);
}

function isLogLine(note: AnyNote): boolean {
  return note.kind === 'said' || isProcessNote(note);
}
