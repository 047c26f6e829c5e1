import { must } from '../../../base/lib/assert.ts';
import type { Recording } from '../../../runner/explain/recording.ts';
import { describeRecording } from '../../../runner/report/recording/describe-recording.ts';
import type { RecordedRun } from '../../../runner/report/recording/recorded-run.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { DEFAULT_SEAT } from '../../../store/node/core/membership/seat.ts';
import type { NodeFault } from '../../controller/fault-log.ts';
import type { NodeRecording } from '../../server/flight/read-events.ts';
import { mergeFlights } from './merge-flights.ts';

/** What the nodes of a real cluster recorded around a fault. */
export interface RecordedIncident {
  readonly title: string;
  /** Start of the time window, as a Unix time. */
  readonly startMicros: number;
  /** The events replayed from the nodes' flight records (their recorded inputs). Never empty. */
  readonly flights: readonly NodeRecording[];
  readonly faults: readonly NodeFault[];
  /** Notes on gaps in the records. */
  readonly remarks: readonly string[];
}

/**
 * Converts an incident to the format that the browser player uses for simulated runs. A real incident has no
 * scenario or verdicts, so placeholders stand in for them.
 */
export function createIncidentRun({
  title,
  startMicros,
  flights,
  faults,
  remarks,
}: RecordedIncident): RecordedRun {
  const events = mergeFlights(flights, faults, startMicros);
  const hostCount = flights.reduce((max, { node }) => Math.max(max, node), 0);
  const scenario: Scenario = {
    title,
    why: 'What the nodes recorded around this fault. One tick is one millisecond.',
    source: '',
    grading: undefined,
    seed: 0,
    profile: 'lan',
    settings: must(flights[0], 'a record').settings,
    hosts: Array.from({ length: hostCount }, (_, index) => ({
      number: index + 1,
      startTick: 0,
      introducer: index === 0,
    })),
    network: { latency: { kind: 'uniform', min: 1, max: 1 } },
    workload: undefined,
    acts: [],
    heal: undefined,
    endTick: (events.at(-1)?.tick ?? 0) + 1,
    expectations: [],
    remarks,
  };
  const recording: Recording = {
    scenario,
    events,
    judged: { rows: [], met: 'undecided' },
    points: undefined,
    digest: '',
  };
  const run = describeRecording(recording, /* scenario text */ '');
  // Restore each node's seat (zone and weight), so that the player draws the ring correctly.
  const founders = flights.flatMap((flight) => flight.founders);
  const seats = scenario.hosts.map(
    ({ number }) => founders.find(({ id }) => id === number)?.seat ?? DEFAULT_SEAT,
  );
  return { ...run, playback: { ...run.playback, ring: { ...run.playback.ring, seats } } };
}
