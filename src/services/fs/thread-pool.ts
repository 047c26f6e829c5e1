import type { ServiceProcess } from '../process/service-process.ts';
import { keepContext } from '../process/turn.ts';

const MAX_DURATION_MS = 2;

/**
 * Imitates Node's thread pool for asynchronous `fs` calls: runs `callback` after a random delay, so that
 * concurrent calls can finish in either order.
 */
export function runInPool(process: ServiceProcess, callback: () => void): void {
  process.recordWait();
  // FSREQCALLBACK is the resource type under which Node reports `fs` calls to `async_hooks`.
  const run = keepContext(() => {
    if (!process.hasExited) callback();
  }, 'FSREQCALLBACK');
  const delayMs = process.node.random(MAX_DURATION_MS + 1);
  if (delayMs === 0) process.addImmediate(run);
  else process.startTimer(delayMs, run);
}
