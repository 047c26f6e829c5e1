import { execFile } from 'node:child_process';
import { APPLICATION_FILE, WORKER_FLAGS } from '../../../base/os/home.ts';
import type { Incident } from '../../controller/incident.ts';
import { Problem } from '../../server/rest/problem.ts';

/** Limit on the JSON that the child process may print. */
const MAX_OUTPUT_BYTES = 500_000_000;
/** Only one replay runs at a time, because it competes with the nodes for CPU and memory. */
let isReplaying = false;

/**
 * Replays the nodes' flight records around an incident (a fault in a real cluster), for the controller's
 * dashboard. Runs in a child process, because it takes seconds and the controller must keep supervising its
 * nodes.
 * @returns the replayed run as JSON for the player
 * @throws Problem if another replay is running or this one fails
 */
export async function replayIncident(flightPath: string, incident: Incident): Promise<string> {
  if (isReplaying) throw new Problem(503, 'Busy', 'another fault is being replayed: try again in a moment');
  isReplaying = true;
  const args = [...WORKER_FLAGS, APPLICATION_FILE, 'print-incident', flightPath, JSON.stringify(incident)];
  return new Promise<string>((resolve, reject) => {
    execFile(process.execPath, args, { maxBuffer: MAX_OUTPUT_BYTES }, (error, stdout, stderr) => {
      isReplaying = false;
      if (error === null) resolve(stdout);
      else reject(new Problem(409, 'No replay', stderr.trim() || error.message));
    });
  });
}
