import { keepContext } from '../process/drain-jobs.ts';
import type { ServiceProcess } from '../process/service-process.ts';

const MAX_DURATION_MS = 2;

/**
 * Imitates Node's thread pool for asynchronous `fs` calls: runs `callback` after a random delay, so that
 * concurrent calls can finish in either order.
 */
export function runInPool(process: ServiceProcess, callback: () => void): void {
  process.traceWait();
  // FSREQCALLBACK is the resource type under which Node reports `fs` calls to `async_hooks`.
  const run = keepContext(() => {
    if (!process.hasExited) callback();
  }, 'FSREQCALLBACK');
  const delayMs = process.randomBelow(MAX_DURATION_MS + 1);
  // A timer takes at least 1 ms.
  if (delayMs === 0) process.addImmediate(run);
  else process.startTimer(delayMs, run);
}
