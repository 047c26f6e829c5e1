/**
 * Loaded into a node with `--import`. Appends a line to the file in `PAUSES_FILE` for each long turn of the event
 * loop: when it ended, and how much processor time of its thread it took, in milliseconds. Needs Linux.
 */
import { appendFileSync, readFileSync } from 'node:fs';

/** Short turns within one interval count as one, so a figure is too high by at most this. */
const INTERVAL_MS = 10;

/** The first field is the time on the processor, in nanoseconds (sched-stats.rst of Linux). */
const readThreadMs = () => Number.parseInt(readFileSync('/proc/thread-self/schedstat', 'latin1'), 10) / 1e6;

let before = readThreadMs();
/** A process that is still loading its code holds up nobody. */
let isListening = false;
setInterval(() => {
  const now = readThreadMs();
  if (isListening && now - before > 2 * INTERVAL_MS)
    appendFileSync(process.env['PAUSES_FILE'] ?? '', `${Date.now()} ${now - before}\n`);
  before = now;
  isListening ||= process.getActiveResourcesInfo().includes('TCPServerWrap');
}, INTERVAL_MS).unref();
