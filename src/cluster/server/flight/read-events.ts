import type { NodeId } from '../../../base/model/ids.ts';
import { writtenValue } from '../../../base/model/operation.ts';
import type { RareEvent, TraceEvent } from '../../../sim/trace/event.ts';
import type { Seat } from '../../../store/node/core/membership/seat.ts';
import type { Input } from '../../../store/node/input.ts';
import type { Settings } from '../../../store/node/settings.ts';
import { CorruptDataError } from '../codec/reader.ts';
import { ServeError } from '../serve-error.ts';
import { findRecordPaths } from './record-files.ts';
import { replayFlight } from './replay-flight.ts';

/** A trace event, recovered by replaying a node's flight record (the file of all its inputs). */
export interface FlightEvent {
  /** When the node received the input that caused the event, in Unix microseconds. */
  readonly at: number;
  readonly event: TraceEvent;
}

/** The events of one run of a node within a time range. Times are Unix microseconds. */
export interface NodeRecording {
  readonly node: NodeId;
  readonly ofOtherRelease: boolean;
  readonly settings: Settings;
  readonly founders: readonly { readonly id: NodeId; readonly seat: Seat }[];
  /** The times of the first and last input of the whole record, regardless of the range. */
  readonly startedAt: number;
  readonly endedAt: number;
  /** What the node knew when the range began: the last earlier event about each member and about the ring. */
  readonly initialState: readonly RareEvent[];
  /** The events within the range, in order. */
  readonly events: readonly FlightEvent[];
}

/** A time range in Unix microseconds, and the maximum number of events to read from it. */
export interface EventQuery {
  readonly from: number;
  readonly until: number;
  readonly maxEvents: number;
}

/** Replays one flight record and collects the events within a time range. */
export function readNodeRecording(path: string, { from, until, maxEvents }: EventQuery): NodeRecording {
  const initialState = new Map<string, RareEvent>();
  const events: FlightEvent[] = [];
  let startedAt = Number.POSITIVE_INFINITY;
  // The time of the input that is being replayed, and in the end that of the last one.
  let inputAt = 0;
  const addEvent = (event: TraceEvent): void => {
    if (inputAt >= from && inputAt <= until && events.length < maxEvents) events.push({ at: inputAt, event });
    const stateKey = inputAt < from ? getStateKey(event) : undefined;
    // Only notes have a state key, and they are rare events.
    if (stateKey !== undefined) initialState.set(stateKey, event as RareEvent);
  };
  const replayed = replayFlight(path, {
    onInput: (input, at, { id }) => {
      startedAt = Math.min(startedAt, at);
      inputAt = at;
      for (const event of createRequestEvents(input, id)) addEvent(event);
    },
    onEvent: addEvent,
  });
  const { id: node, settings, founders } = replayed.header;
  return {
    node,
    ofOtherRelease: replayed.ofOtherRelease,
    settings,
    founders,
    startedAt,
    endedAt: inputAt,
    initialState: [...initialState.values()],
    events,
  };
}

/** Creates `requested` events for the client requests in an input, because a replay does not emit them. */
function createRequestEvents(input: Input, node: NodeId): readonly RareEvent[] {
  if (input.kind !== 'requested' && input.kind !== 'requested-many') return [];
  const requests = input.kind === 'requested' ? [input] : input.requests;
  return requests.map(({ request, operation }) => ({
    kind: 'requested',
    tick: input.now,
    node,
    request,
    operation,
    // In a trace, `expected` is the value that the request writes, not the condition of a compare-and-set.
    expected: writtenValue(operation),
  }));
}

/** Returns which piece of state an event updates (`ring`, or a member such as `n3`), or undefined if none. */
function getStateKey(event: TraceEvent): string | undefined {
  if (event.kind !== 'noted') return undefined;
  const { note } = event;
  if (note.kind === 'epoch-adopted') return 'ring';
  return note.kind.startsWith('member-') && 'member' in note ? `n${note.member}` : undefined;
}

/**
 * Reads a time range from the flight records of all nodes of a cluster, skipping those that are unreadable.
 * @param flightPath the value of `cluster --flight`
 * @param range its `maxEvents` is split evenly among the records
 */
export function readFlights(flightPath: string, range: EventQuery): readonly NodeRecording[] {
  const recordPaths = findRecordPaths(flightPath);
  const maxEvents = Math.ceil(range.maxEvents / Math.max(1, recordPaths.length));
  return recordPaths.flatMap((path) => {
    try {
      return [readNodeRecording(path, { ...range, maxEvents })];
    } catch (error) {
      // `ServeError` means that the file is not a flight record of this version.
      if (error instanceof CorruptDataError || error instanceof ServeError) return [];
      throw error;
    }
  });
}
