import { execFile } from 'node:child_process';
import type { Incident } from '../../live/controller/incident.ts';
import { Problem } from '../../live/rest/problem.ts';
import { programFile, WORKER_FLAGS } from '../home.ts';

/** Maximum size of a run as JSON. */
const MAX_OUTPUT_BYTES = 500_000_000;
/** Only one replay runs at a time: it takes a processor and memory that the nodes need. */
let isReplaying = false;

/**
 * Replays an incident in a process of its own, since that takes seconds, in which a controller must supervise its nodes.
 * @returns the run as JSON for the player. Rejects with a Problem
 */
export async function replayIncident(flight: string, incident: Incident): Promise<string> {
  if (isReplaying) throw new Problem(503, 'Busy', 'another fault is being replayed: try again in a moment');
  isReplaying = true;
  const args = [...WORKER_FLAGS, programFile(), 'print-incident', flight, JSON.stringify(incident)];
  return new Promise<string>((resolve, reject) => {
    execFile(process.execPath, args, { maxBuffer: MAX_OUTPUT_BYTES }, (error, stdout, stderr) => {
      isReplaying = false;
      if (error === null) resolve(stdout);
      else reject(new Problem(409, 'No replay', stderr.trim() || error.message));
    });
  });
}
