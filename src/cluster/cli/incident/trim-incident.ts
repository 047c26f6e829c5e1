import { joinWithAnd } from '../../../base/lib/words.ts';
import type { Incident } from '../../controller/incident.ts';
import type { NodeRecording } from '../../server/flight/read-events.ts';
import { MICROS_PER_MS } from './merge-flights.ts';

/** A running node records an input, such as a timer, at least this often. */
const MAX_IDLE_MS = 2_000;

/**
 * Limits an incident to what the nodes' records cover, since the player would show a node as unchanged after its record
 * ends. A record that ends before the fault is left out. The first one to end after it ends the replay.
 * @param maxEvents the number of events at which the reading of one record has stopped
 */
export function trimIncident(
  incident: Incident,
  allFlights: readonly NodeRecording[],
  maxEvents: number,
): Pick<Incident, 'faults'> & { flights: readonly NodeRecording[]; remarks: string[] } {
  const toMs = (micros: number) => Math.floor(micros / MICROS_PER_MS);
  /** Returns when a record ends, unless the end of the incident or a fault of its node explains that. */
  const findEarlyEnd = ({ node, endedAt }: NodeRecording): number => {
    const end = toMs(endedAt);
    const isFaulty = incident.faults.some(
      ({ node_id: id, since, until }) => id === node && since <= end + MAX_IDLE_MS && (until ?? end) >= end,
    );
    return isFaulty || end + MAX_IDLE_MS >= incident.until ? Infinity : end;
  };
  const flights = allFlights.filter(
    (flight) =>
      toMs(flight.startedAt) <= incident.until &&
      toMs(flight.endedAt) >= incident.from &&
      findEarlyEnd(flight) >= incident.since,
  );
  const ends = flights.flatMap((flight) => [
    { at: findEarlyEnd(flight), why: `where the record of n${flight.node} ends` },
    { at: toMs(flight.events[maxEvents - 1]?.at ?? Infinity), why: 'because it can hold no more events' },
  ]);
  const [earlyEnd] = ends.filter(({ at }) => at < incident.until).sort((a, b) => a.at - b.at);
  const end = earlyEnd?.at ?? incident.until;
  const faults = incident.faults
    .filter(({ since }) => since <= end)
    .map((fault) => ((fault.until ?? end) > end ? { ...fault, until: null } : fault));
  const nodes = new Set([...allFlights.map(({ node }) => node), ...faults.map(({ node_id: id }) => id)]);
  const missing = [...nodes].filter((id) => flights.every(({ node }) => node !== id)).map((id) => `n${id}`);
  const remarks: string[] = [];
  if (missing.length > 0)
    remarks.push(
      `the replay leaves out ${joinWithAnd(missing)}, without a record at the time of the fault: not running then, or no longer recording`,
    );
  if (earlyEnd !== undefined) remarks.push(`the replay stops early, ${earlyEnd.why}`);
  else if (faults.some(({ node_id: id, until }) => id === incident.node && until === null))
    remarks.push(`the replay stops before the fault of n${incident.node} ends`);
  return {
    flights: flights
      .filter(({ startedAt }) => toMs(startedAt) <= end)
      .map((flight) => ({ ...flight, events: flight.events.filter(({ at }) => toMs(at) <= end) })),
    faults,
    remarks,
  };
}
