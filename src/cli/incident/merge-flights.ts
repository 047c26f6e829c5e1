import type { NodeId, RequestId } from '../../core/ids.ts';
import { requestId } from '../../core/ids.ts';
import { tick } from '../../core/time.ts';
import { must } from '../../lib/assert.ts';
import type { NodeFault } from '../../live/controller/fault-log.ts';
import type { FlightEvent, FlightEvents } from '../../live/flight/read-events.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { hashMessage } from '../../trace/message.ts';

const MICROS_PER_MS = 1_000;
/** Largest difference between the clocks of processes on one machine. */
const MAX_CLOCK_DIFFERENCE_MICROS = 5_000;

/**
 * Merges what the nodes of a cluster recorded into the events of one run, as the simulator records them: a tick is a
 * millisecond, and a message is received after it was sent, though the clocks of processes differ a little.
 * @param faults of processes, which no node can record
 * @param from the time of tick 0, in microseconds since 1970
 */
export function mergeFlights(
  flights: readonly FlightEvents[],
  faults: readonly NodeFault[],
  from: number,
): readonly TraceEvent[] {
  const hostEvents = createHostEvents(flights, faults, from);
  const initialEvents = flights
    .filter(({ startedAt }) => startedAt <= from)
    .flatMap((flight) => flight.initialState);
  const initialHostEvents = hostEvents.filter(({ at }) => at <= from);
  const laterHostEvents = hostEvents.filter(({ at }) => at > from);
  const events = mergeInCausalOrder([laterHostEvents, ...flights.map((flight) => flight.events)]);
  const merged = [...initialHostEvents, ...initialEvents.map((event) => ({ at: from, event })), ...events];
  return numberRequests(
    merged.map(({ at, event }) => ({
      ...event,
      tick: tick(Math.max(0, Math.floor((at - from) / MICROS_PER_MS))),
    })),
  );
}

/** Creates the events of the nodes' processes: when each began, was paused, and ended. */
function createHostEvents(
  flights: readonly FlightEvents[],
  faults: readonly NodeFault[],
  from: number,
): readonly FlightEvent[] {
  const nodes = [...new Set(flights.map(({ node }) => node))].sort((a, b) => a - b);
  const events = nodes.flatMap((node) => {
    const nodeFaults = faults.filter((fault) => fault.node_id === node).sort((a, b) => a.since - b.since);
    const starts = flights.filter((flight) => flight.node === node).map(({ startedAt }) => startedAt);
    const firstStart = Math.min(...starts, ...nodeFaults.map(({ since }) => since * MICROS_PER_MS));
    const createEvent = (kind: HostChange, at: number) => createHostEvent(kind, node, Math.max(from, at));
    return [
      createEvent('host-created', from),
      createEvent('host-started', firstStart),
      ...nodeFaults.flatMap(({ kind, since, until }) => {
        const endOfFault = until === null ? undefined : until * MICROS_PER_MS;
        if (endOfFault !== undefined && endOfFault < from) return [];
        const [stopKind, startKind] =
          kind === 'paused'
            ? (['host-paused', 'host-resumed'] as const)
            : (['host-crashed', 'host-started'] as const);
        // A process runs before the controller knows that it is ready.
        const restartedAt = starts.find((at) => kind === 'ended' && at > since * MICROS_PER_MS) ?? endOfFault;
        return [
          createEvent(stopKind, since * MICROS_PER_MS),
          // One microsecond earlier, so that it sorts before the first event of the restarted node.
          ...(restartedAt === undefined ? [] : [createEvent(startKind, restartedAt - 1)]),
        ];
      }),
    ];
  });
  return events.sort((a, b) => a.at - b.at);
}

type HostChange = 'host-created' | 'host-started' | 'host-crashed' | 'host-paused' | 'host-resumed';

function createHostEvent(kind: HostChange, node: NodeId, at: number): FlightEvent {
  return { at, event: { kind, tick: tick(0), node } };
}

/** Merges events by time, but no message is received before it was sent, which is the happened-before relation. */
function mergeInCausalOrder(streams: readonly (readonly FlightEvent[])[]): readonly FlightEvent[] {
  const sendings = findSendings(streams.flat());
  const mergedEvents = new Set<TraceEvent>();
  const merged: FlightEvent[] = [];
  const positions = streams.map(() => 0);
  for (;;) {
    // Indices of streams. A stream is ready if its next event does not wait for the sending of its message.
    let earliest: number | undefined;
    let earliestReady: number | undefined;
    for (let index = 0; index < streams.length; index += 1) {
      const nextEvent = streams[index]?.[positions[index] ?? 0];
      if (nextEvent === undefined) continue;
      const isEarlierThan = (other: number | undefined): boolean =>
        other === undefined || nextEvent.at < must(streams[other]?.[positions[other] ?? 0], 'an event').at;
      if (isEarlierThan(earliest)) earliest = index;
      const sent = sendings.get(nextEvent.event);
      if ((sent === undefined || mergedEvents.has(sent)) && isEarlierThan(earliestReady))
        earliestReady = index;
    }
    const next = earliestReady ?? earliest;
    if (next === undefined) return merged;
    const { at, event } = must(streams[next]?.[positions[next] ?? 0], 'an event');
    const sent = sendings.get(event);
    mergedEvents.add(event);
    merged.push({
      at: Math.max(at, merged.at(-1)?.at ?? 0),
      // Both events get the same message object, by which pages match a reception with its sending.
      event: event.kind === 'received' && sent?.kind === 'sent' ? { ...event, message: sent.message } : event,
    });
    positions[next] = (positions[next] ?? 0) + 1;
  }
}

/** Finds for each message that was received the newest sending that it can come from. */
function findSendings(events: readonly FlightEvent[]): ReadonlyMap<TraceEvent, TraceEvent> {
  const sent = new Map<string, FlightEvent[]>();
  for (const flightEvent of events) {
    if (flightEvent.event.kind !== 'sent') continue;
    const { node, to, message } = flightEvent.event;
    const messageKey = `${node} ${to} ${hashMessage(message)}`;
    const sameMessage = sent.get(messageKey);
    if (sameMessage === undefined) sent.set(messageKey, [flightEvent]);
    else sameMessage.push(flightEvent);
  }
  const sendingOf = new Map<TraceEvent, TraceEvent>();
  for (const { at, event } of events) {
    if (event.kind !== 'received') continue;
    const { node, from, message } = event;
    const sendings = sent.get(`${from} ${node} ${hashMessage(message)}`);
    const sending = sendings?.findLast((candidate) => candidate.at <= at + MAX_CLOCK_DIFFERENCE_MICROS);
    if (sending !== undefined) sendingOf.set(event, sending.event);
  }
  return sendingOf;
}

/** Renumbers requests: each node counts its own from 1 on, but in a run the number of a request is unique. */
function numberRequests(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const numbers = new Map<string, RequestId>();
  let requestCount = 0;
  return events.flatMap((event): readonly TraceEvent[] => {
    if (event.kind === 'requested') {
      requestCount += 1;
      const request = requestId(requestCount);
      numbers.set(`${event.node} ${event.request}`, request);
      // A replica records only the number that the coordinator gave the request, so its key has to identify it.
      numbers.set(`${event.operation.key} ${event.request}`, request);
      return [{ ...event, request }];
    }
    if (event.kind === 'replied') {
      const request = numbers.get(`${event.node} ${event.request}`);
      return request === undefined ? [] : [{ ...event, request }];
    }
    if (event.kind !== 'noted') return [event];
    const { note } = event;
    if (note.kind !== 'operation-judged' && note.kind !== 'operation-decided') return [event];
    const nodeOrKey = note.kind === 'operation-decided' ? event.node : note.key;
    const request = numbers.get(`${nodeOrKey} ${note.request}`);
    return request === undefined ? [] : [{ ...event, note: { ...note, request } }];
  });
}
