import type { RareEvent, TraceEvent } from '../../trace/event.ts';
import type { LineDraft } from './line.ts';

/** The note of a service that waits, such as `waits (500 ms)`. Notes of other nodes show what it waits for. */
const WAIT = /^waits \(/;

/**
 * Describes the notes of nodes of a custom protocol, from a tick on. Only the nodes know which of their
 * messages matter.
 */
export function formatNotes(
  events: readonly TraceEvent[],
  slice: readonly number[],
  from: number,
): readonly LineDraft[] {
  const verboseStarts = findVerboseStarts(events);
  return slice.flatMap((eventIndex): readonly LineDraft[] => {
    const event = events[eventIndex];
    const text = event === undefined || event.tick < from ? undefined : formatNote(event);
    if (event?.kind !== 'noted' || text === undefined) return [];
    const startNotes = verboseStarts.get(event.node);
    if (startNotes !== undefined && event.tick === startNotes.tick && event.note.kind === 'said') {
      if (startNotes.eventIndex !== eventIndex) return [];
      const lines = `prints ${startNotes.count} lines when it starts; replay shows them`;
      return [
        {
          tick: event.tick,
          eventIndex,
          weight: 'slight',
          node: event.node,
          format: (who) => `${who}: ${lines}`,
        },
      ];
    }
    const weight = event.note.kind !== 'said' ? 'strong' : WAIT.test(text) ? 'slight' : 'plain';
    return [
      {
        tick: event.tick,
        eventIndex,
        weight,
        group: `said ${event.tick} ${text}`,
        node: event.node,
        format: (who) => `${who}: ${text}`,
      },
    ];
  });
}

/** The notes that a node records in the tick in which it starts, such as a server's version and settings. */
interface StartNotes {
  readonly tick: number;
  /** Position of the first note among all events. */
  readonly eventIndex: number;
  count: number;
}

/** Maximum number of startup notes to show. They are rarely relevant to a failure. */
const MAX_START_NOTES = 2;
const EXIT = /^exits\b/;

/** Finds nodes with more than `MAX_START_NOTES` notes in the tick of their last start. */
function findVerboseStarts(events: readonly TraceEvent[]): ReadonlyMap<number, StartNotes> {
  const starts = new Map<number, number>();
  const notesOfStarts = new Map<number, StartNotes>();
  for (const [eventIndex, event] of events.entries()) {
    if (event.kind === 'host-started') starts.set(event.node, event.tick);
    if (event.kind !== 'noted' || event.note.kind !== 'said' || starts.get(event.node) !== event.tick)
      continue;
    const startNotes = notesOfStarts.get(event.node);
    // If a program ends at once, its notes contain the reason, so all are shown.
    if (startNotes?.tick === event.tick)
      // Minus infinity stays below the limit, however many notes follow.
      startNotes.count += EXIT.test(event.note.text) ? Number.NEGATIVE_INFINITY : 1;
    else notesOfStarts.set(event.node, { tick: event.tick, eventIndex, count: 1 });
  }
  return new Map([...notesOfStarts].filter(([, { count }]) => count > MAX_START_NOTES));
}

/** Whether the event is a decision of a node or a failed assertion. Its reasons can be anywhere in the run. */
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
