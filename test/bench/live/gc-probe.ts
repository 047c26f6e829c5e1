/**
 * Loaded into a node with `--import`. Appends a line to the file in `PAUSES_FILE` for each long pause of the garbage
 * collector: when it began, and how long it took, in milliseconds.
 */
import { appendFileSync } from 'node:fs';
import { PerformanceObserver } from 'node:perf_hooks';

/** Shorter pauses are frequent, and writing them down would cost the node time. */
const MIN_PAUSE_MS = 5;

new PerformanceObserver((list) => {
  for (const { startTime, duration } of list.getEntries())
    if (duration >= MIN_PAUSE_MS)
      appendFileSync(process.env['PAUSES_FILE'] ?? '', `${performance.timeOrigin + startTime} ${duration}\n`);
}).observe({ entryTypes: ['gc'] });
