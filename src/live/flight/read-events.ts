import type { NodeId } from '../../core/ids.ts';
import type { Input } from '../../core/input.ts';
import type { Seat } from '../../core/membership/seat.ts';
import { writtenValue } from '../../core/operation.ts';
import type { Settings } from '../../core/settings.ts';
import type { RareEvent, TraceEvent } from '../../trace/event.ts';
import { CorruptDataError } from '../codec/reader.ts';
import { ServeError } from '../serve-error.ts';
import { findRecords } from './record-files.ts';
import { replayFlight } from './replay-flight.ts';

/** An event of a recorded node. */
export interface FlightEvent {
  /** When the node got the input that caused it. Unit: microseconds since 1970. */
  readonly at: number;
  readonly event: TraceEvent;
}

/** The events of one incarnation in a range of time. Times: microseconds since 1970. */
export interface FlightEvents {
  readonly node: NodeId;
  readonly settings: Settings;
  readonly founders: readonly { readonly id: NodeId; readonly seat: Seat }[];
  /** Times of the first and the last input of the whole record. */
  readonly startedAt: number;
  readonly endedAt: number;
  /**
   * What the node knew at the start of the range: the latest earlier event about each member and about the
   * ring.
   */
  readonly initialState: readonly RareEvent[];
  /** In order. */
  readonly events: readonly FlightEvent[];
}

/** A range of time, and the limit of events to read from it. Times: microseconds since 1970. */
export interface FlightTimeRange {
  readonly from: number;
  readonly until: number;
  readonly maxEvents: number;
}

/** Replays a flight record, and collects the events of a range of time. @throws ServeError, CorruptDataError */
export function readFlightEvents(path: string, { from, until, maxEvents }: FlightTimeRange): FlightEvents {
  const initialState = new Map<string, RareEvent>();
  const events: FlightEvent[] = [];
  let startedAt = Number.POSITIVE_INFINITY;
  let inputAt = 0;
  const add = (event: TraceEvent): void => {
    if (inputAt >= from && inputAt <= until && events.length < maxEvents) events.push({ at: inputAt, event });
    const subject = inputAt < from ? getSubject(event) : undefined;
    if (subject !== undefined) initialState.set(subject, event as RareEvent);
  };
  const { head } = replayFlight(path, {
    onInput: (input, at, { id }) => {
      startedAt = Math.min(startedAt, at);
      inputAt = at;
      for (const event of createRequestEvents(input, id)) add(event);
    },
    onEvent: add,
  });
  const { id: node, settings, founders } = head;
  return {
    node,
    settings,
    founders,
    startedAt,
    endedAt: inputAt,
    initialState: [...initialState.values()],
    events,
  };
}

/** Creates the events for client requests, which the replay of an input does not report. */
function createRequestEvents(input: Input, node: NodeId): readonly RareEvent[] {
  const requests =
    input.kind === 'requested' ? [input] : input.kind === 'requested-many' ? input.requests : [];
  return requests.map(({ request, operation }) => ({
    kind: 'requested',
    tick: input.now,
    node,
    request,
    operation,
    expected: writtenValue(operation),
  }));
}

/**
 * The member or ring that an event is about; undefined for other events. Only the last event on each subject
 * describes the state.
 */
function getSubject(event: TraceEvent): string | undefined {
  if (event.kind !== 'noted') return undefined;
  const { note } = event;
  if (note.kind === 'epoch-adopted') return 'ring';
  return note.kind.startsWith('member-') && 'member' in note ? `n${note.member}` : undefined;
}

/**
 * Reads what all nodes of a cluster recorded in a range of time. Records of another version are left out.
 * @param range its `maxEvents` is divided among the nodes
 */
export function readFlights(flight: string, range: FlightTimeRange): readonly FlightEvents[] {
  const records = findRecords(flight);
  const maxEvents = Math.ceil(range.maxEvents / Math.max(1, records.length));
  return records.flatMap((path) => {
    try {
      return [readFlightEvents(path, { ...range, maxEvents })];
    } catch (error) {
      if (error instanceof CorruptDataError || error instanceof ServeError) return [];
      throw error;
    }
  });
}
