import { must } from '../../../base/lib/assert.ts';
import { type RequestId, requestId } from '../../../base/model/ids.ts';
import { tick } from '../../../base/model/time.ts';
import { addToList } from '../../../check/collections.ts';
import type { TraceEvent } from '../../../sim/trace/event.ts';
import { hashMessage } from '../../../store/format/message.ts';
import type { NodeFault } from '../../controller/fault-log.ts';
import type { FlightEvent, NodeRecording } from '../../server/flight/read-events.ts';

export const MICROS_PER_MS = 1_000;
/** Assumed upper bound on the clock skew between processes on one machine. */
const MAX_CLOCK_SKEW_MICROS = 5_000;

/**
 * Merges the flight records (recorded events) of a real cluster's nodes into one trace, in the simulator's
 * format. One tick is one millisecond, and every message is received after it was sent, despite clock skew.
 * @param faults crashes and pauses, as seen by the controller, since a node cannot record its own. Their
 * times are in Unix milliseconds, while those of `flights` are in Unix microseconds.
 * @param originMicros the time of tick 0, in Unix microseconds
 */
export function mergeFlights(
  flights: readonly NodeRecording[],
  faults: readonly NodeFault[],
  originMicros: number,
): readonly TraceEvent[] {
  const lifecycle = createLifecycleEvents(flights, faults, originMicros);
  // The trace opens with the state at tick 0: which nodes are running, and what they knew.
  const opening = [
    ...lifecycle.filter(({ at }) => at <= originMicros),
    ...flights
      .filter(({ startedAt }) => startedAt <= originMicros)
      .flatMap(({ initialState }) => initialState.map((event) => ({ at: originMicros, event }))),
  ];
  const streams = [lifecycle.filter(({ at }) => at > originMicros), ...flights.map(({ events }) => events)];
  return renumberRequests(
    [...opening, ...mergeInCausalOrder(streams)].map(({ at, event }) => ({
      ...event,
      tick: tick(Math.max(0, Math.floor((at - originMicros) / MICROS_PER_MS))),
    })),
  );
}

/** Creates the events of each node's process (started, paused, resumed, crashed), sorted by time. */
function createLifecycleEvents(
  flights: readonly NodeRecording[],
  faults: readonly NodeFault[],
  originMicros: number,
): readonly FlightEvent[] {
  const nodes = [...new Set(flights.map(({ node }) => node))].sort((a, b) => a - b);
  const events = nodes.flatMap((node) => {
    const nodeFaults = faults.filter((fault) => fault.node_id === node).sort((a, b) => a.since - b.since);
    const startTimesMicros = flights
      .filter((flight) => flight.node === node)
      .map(({ startedAt }) => startedAt);
    const faultStartsMicros = nodeFaults.map(({ since: sinceMs }) => sinceMs * MICROS_PER_MS);
    const firstStartMicros = Math.min(...startTimesMicros, ...faultStartsMicros);
    const changes: readonly HostChange[] = [
      { kind: 'host-created', at: originMicros },
      { kind: 'host-started', at: firstStartMicros },
      ...nodeFaults.flatMap((fault) => listFaultChanges(fault, startTimesMicros, originMicros)),
    ];
    // Changes from before the trace are moved to its start. The ticks are filled in after merging.
    return changes.map(
      ({ kind, at }): FlightEvent => ({
        at: Math.max(originMicros, at),
        event: { kind, tick: tick(0), node },
      }),
    );
  });
  return events.sort((a, b) => a.at - b.at);
}

interface HostChange {
  readonly kind: 'host-created' | 'host-started' | 'host-crashed' | 'host-paused' | 'host-resumed';
  /** In Unix microseconds. */
  readonly at: number;
}

/**
 * Returns the start of a fault, and its end if it has one. Empty if it ended before the trace begins.
 * @param startTimesMicros when each of the node's flight records begins
 */
function listFaultChanges(
  fault: NodeFault,
  startTimesMicros: readonly number[],
  originMicros: number,
): readonly HostChange[] {
  const { since: sinceMs, until: untilMs } = fault;
  const beganMicros = sinceMs * MICROS_PER_MS;
  const endedMicros = untilMs === null ? undefined : untilMs * MICROS_PER_MS;
  if (endedMicros !== undefined && endedMicros < originMicros) return [];
  const isPause = fault.kind === 'paused';
  const stop: HostChange = { kind: isPause ? 'host-paused' : 'host-crashed', at: beganMicros };
  // Only the node's own record shows a restart: a fault also ends when its node is replaced or removed.
  const recoveredMicros = isPause ? endedMicros : startTimesMicros.find((at) => at > beganMicros);
  if (recoveredMicros === undefined) return [stop];
  // One microsecond earlier, so that it sorts before the first event of the restarted node.
  return [stop, { kind: isPause ? 'host-resumed' : 'host-started', at: recoveredMicros - 1 }];
}

/**
 * K-way merge by timestamp that holds back a `received` event until its `sent` event has been emitted. If
 * every stream is blocked, it takes the earliest event anyway. Timestamps are clamped so that they never
 * decrease.
 */
function mergeInCausalOrder(streams: readonly (readonly FlightEvent[])[]): readonly FlightEvent[] {
  const sendByReceive = findSendOfEachReceive(streams.flat());
  const emittedEvents = new Set<TraceEvent>();
  const merged: FlightEvent[] = [];
  const cursors = streams.map((events) => ({ events, position: 0 }));
  const isReady = ({ event }: FlightEvent): boolean => {
    const sendEvent = sendByReceive.get(event);
    return sendEvent === undefined || emittedEvents.has(sendEvent);
  };
  for (;;) {
    const cursor = findEarliest(cursors, isReady) ?? findEarliest(cursors, () => true);
    if (cursor === undefined) return merged;
    const { at, event } = must(cursor.events[cursor.position], 'an event');
    const sendEvent = sendByReceive.get(event);
    emittedEvents.add(event);
    merged.push({
      at: Math.max(at, merged.at(-1)?.at ?? 0),
      // Share the message object, because the player matches sends to receives by identity.
      event:
        event.kind === 'received' && sendEvent?.kind === 'sent'
          ? { ...event, message: sendEvent.message }
          : event,
    });
    cursor.position += 1;
  }
}

/** A stream of events, and the index of the next one to merge. */
interface Cursor {
  readonly events: readonly FlightEvent[];
  position: number;
}

/** Returns the cursor with the earliest next event that is eligible. On a tie, the first one wins. */
function findEarliest(
  cursors: readonly Cursor[],
  isEligible: (event: FlightEvent) => boolean,
): Cursor | undefined {
  let earliest: Cursor | undefined;
  let earliestMicros = Number.POSITIVE_INFINITY;
  for (const cursor of cursors) {
    const nextEvent = cursor.events[cursor.position];
    if (nextEvent === undefined || nextEvent.at >= earliestMicros || !isEligible(nextEvent)) continue;
    earliest = cursor;
    earliestMicros = nextEvent.at;
  }
  return earliest;
}

/** Maps each `received` event to the latest `sent` event that could have caused it. */
function findSendOfEachReceive(events: readonly FlightEvent[]): ReadonlyMap<TraceEvent, TraceEvent> {
  const sendsByMessage = new Map<string, FlightEvent[]>();
  for (const flightEvent of events) {
    if (flightEvent.event.kind !== 'sent') continue;
    const { node, to, message } = flightEvent.event;
    const messageKey = `${node} ${to} ${hashMessage(message)}`;
    addToList(sendsByMessage, messageKey, flightEvent);
  }
  const sendByReceive = new Map<TraceEvent, TraceEvent>();
  for (const { at, event } of events) {
    if (event.kind !== 'received') continue;
    const { node, from, message } = event;
    const candidates = sendsByMessage.get(`${from} ${node} ${hashMessage(message)}`);
    const send = candidates?.findLast((candidate) => candidate.at <= at + MAX_CLOCK_SKEW_MICROS);
    if (send !== undefined) sendByReceive.set(event, send.event);
  }
  return sendByReceive;
}

/**
 * Makes request IDs unique across the trace, since each real node numbers its own from 1. Drops replies and
 * notes whose request is not in the trace.
 */
function renumberRequests(events: readonly TraceEvent[]): readonly TraceEvent[] {
  // The new IDs, by the coordinator or the key of the request, and its original ID.
  const idsByCoordinator = new Map<string, RequestId>();
  const idsByKey = new Map<string, RequestId>();
  let requestCount = 0;
  return events.flatMap((event): readonly TraceEvent[] => {
    if (event.kind === 'requested') {
      requestCount += 1;
      const request = requestId(requestCount);
      idsByCoordinator.set(`${event.node} ${event.request}`, request);
      idsByKey.set(`${event.operation.key} ${event.request}`, request);
      return [{ ...event, request }];
    }
    if (event.kind === 'replied') {
      const request = idsByCoordinator.get(`${event.node} ${event.request}`);
      return request === undefined ? [] : [{ ...event, request }];
    }
    if (event.kind !== 'noted') return [event];
    const { note } = event;
    if (note.kind !== 'operation-judged' && note.kind !== 'operation-decided') return [event];
    // The coordinator decides an operation. A replica judges (applies or refuses) it, and records its key.
    const request =
      note.kind === 'operation-decided'
        ? idsByCoordinator.get(`${event.node} ${note.request}`)
        : idsByKey.get(`${note.key} ${note.request}`);
    const batchOf = idsByCoordinator.get(`${event.node} ${note.batchOf}`);
    return request === undefined ? [] : [{ ...event, note: { ...note, request, batchOf } }];
  });
}
