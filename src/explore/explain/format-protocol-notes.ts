import type { RareEvent, TraceEvent } from '../../trace/event.ts';
import type { LineDraft } from './line.ts';

/**
 * Matches a note such as `waits (500 ms)`, which adds little: the other nodes' notes show what is being
 * waited for.
 */
const WAIT_NOTE = /^waits \(/;

/**
 * Describes the notes (log lines, decisions and failed assertions) of custom protocol nodes. These explain a
 * failure better than the packets do, since only the protocol knows which messages matter.
 * @param slice the indexes of the events that are relevant to the failure
 * @param fromTick earlier notes are skipped
 */
export function formatNotes(
  events: readonly TraceEvent[],
  slice: readonly number[],
  fromTick: number,
): readonly LineDraft[] {
  const verboseStarts = findVerboseStarts(events);
  return slice.flatMap((eventIndex): readonly LineDraft[] => {
    const event = events[eventIndex];
    const text = event === undefined || event.tick < fromTick ? undefined : formatNote(event);
    if (event?.kind !== 'noted' || text === undefined) return [];
    const startNotes = verboseStarts.get(event.node);
    if (startNotes !== undefined && event.tick === startNotes.tick && event.note.kind === 'said') {
      // Collapse a noisy startup into a single line.
      if (startNotes.eventIndex !== eventIndex) return [];
      const summary = `prints ${startNotes.noteCount} lines when it starts; replay shows them`;
      return [
        {
          tick: event.tick,
          eventIndex,
          weight: 'slight',
          node: event.node,
          format: (subject) => `${subject}: ${summary}`,
        },
      ];
    }
    // Log lines (`said`) are background. Decisions and failed assertions are what the failure is about.
    const logWeight = WAIT_NOTE.test(text) ? 'slight' : 'plain';
    const weight = event.note.kind === 'said' ? logWeight : 'strong';
    return [
      {
        tick: event.tick,
        eventIndex,
        weight,
        group: `said ${event.tick} ${text}`,
        node: event.node,
        format: (subject) => `${subject}: ${text}`,
      },
    ];
  });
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
const EXIT_NOTE = /^exits\b/;

/**
 * Finds the nodes that logged more than `MAX_START_NOTES` notes on startup. Programs that exited right away
 * are excluded, since their notes contain the reason.
 */
function findVerboseStarts(events: readonly TraceEvent[]): ReadonlyMap<number, StartNotes> {
  const startTickByNode = new Map<number, number>();
  const startNotesByNode = new Map<number, StartNotes>();
  for (const [eventIndex, event] of events.entries()) {
    if (event.kind === 'host-started') startTickByNode.set(event.node, event.tick);
    if (
      event.kind !== 'noted' ||
      event.note.kind !== 'said' ||
      startTickByNode.get(event.node) !== event.tick
    )
      continue;
    const startNotes = startNotesByNode.get(event.node);
    if (startNotes?.tick === event.tick) {
      startNotes.noteCount += 1;
      startNotes.hasExited ||= EXIT_NOTE.test(event.note.text);
    } else {
      startNotesByNode.set(event.node, { tick: event.tick, eventIndex, noteCount: 1, hasExited: false });
    }
  }
  return new Map(
    [...startNotesByNode].filter(([, { noteCount, hasExited }]) => noteCount > MAX_START_NOTES && !hasExited),
  );
}

/**
 * Whether the event is a node's decision or a failed assertion, whose causes can lie anywhere earlier in the
 * run.
 */
export function isDecision(event: RareEvent): boolean {
  return event.kind === 'noted' && (event.note.kind === 'decided' || event.note.kind === 'claim-failed');
}

function formatNote(event: TraceEvent): string | undefined {
  if (event.kind !== 'noted') return undefined;
  const { note } = event;
  if (note.kind === 'decided') return `decides ${note.matter}: ${note.outcome}`;
  if (note.kind === 'claim-failed') return `breaks its claim '${note.claim}' (${note.place})`;
  return note.kind === 'said' ? note.text : undefined;
}
