import { EXIT, type ExitStatus } from '../../../base/os/exit-status.ts';
import { badInput } from '../../../base/os/user-error.ts';
import { out } from '../../../cli/output.ts';
import { formatRecordedRun } from '../../../runner/report/recording/recorded-run.ts';
import type { Incident } from '../../controller/incident.ts';
import { OTHER_RELEASE_REMARK } from '../../torture/replayed-incarnation.ts';
import { withLiveBundle } from '../live/live-bundle.ts';
import { createIncidentRun } from './describe-incident.ts';
import { MICROS_PER_MS } from './merge-flights.ts';
import { trimIncident } from './trim-incident.ts';

/** The most events the player can draw. A busy cluster produces this many in seconds. */
const MAX_EVENTS = 600_000;

/**
 * Implements the hidden `print-incident` command: replays the nodes' flight records (recorded inputs) in the
 * time window around a fault, and prints the result as JSON for the browser player.
 * @param flightPath the cluster's `--flight` path, from which each node's file name is derived
 * @throws UserError if no node recorded that window
 */
export async function printIncident(flightPath: string, incident: Incident): Promise<ExitStatus> {
  const startMicros = incident.from * MICROS_PER_MS;
  const endMicros = incident.until * MICROS_PER_MS;
  const allFlights = await withLiveBundle(async (live) =>
    live.readFlights(flightPath, { from: startMicros, until: endMicros, maxEvents: MAX_EVENTS }),
  );
  const maxEventsPerRecord = Math.ceil(MAX_EVENTS / allFlights.length);
  const { flights, faults, remarks } = trimIncident(incident, allFlights, maxEventsPerRecord);
  if (flights.length === 0)
    throw badInput(
      `${flightPath}: no node has a record of this period; recording stops at the size set by --flight-megabytes, and only a node's last two starts are kept`,
    );
  if (flights.some(({ ofOtherRelease }) => ofOtherRelease)) remarks.push(OTHER_RELEASE_REMARK);
  const run = createIncidentRun({
    title: `Fault of n${incident.node}`,
    startMicros,
    flights,
    faults,
    remarks,
  });
  out.line(formatRecordedRun(run));
  return EXIT.ok;
}
