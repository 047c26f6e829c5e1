import type { ServiceProcess } from '../process/service-process.ts';
import { keepContext } from '../process/turn.ts';

/** Longest duration of a call in the thread pool. Unit: milliseconds. */
const MAX_DURATION_MS = 2;

/**
 * Executes a call like a thread of Node's pool: after a random time, so that of two concurrent calls either may
 * end first.
 */
export function runInPool(process: ServiceProcess, callback: () => void): void {
  process.recordWait('waits');
  const run = keepContext(() => {
    if (!process.hasExited) callback();
  }, 'FSREQCALLBACK');
  const ms = process.node.random(MAX_DURATION_MS + 1);
  if (ms === 0) process.addImmediate(run);
  else process.startTimer(ms, run);
}
