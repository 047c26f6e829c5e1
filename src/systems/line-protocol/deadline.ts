/** Interrupts a process that does not answer. Nothing in its own thread can end a blocking read, so another thread does. */
import { Worker } from 'node:worker_threads';
import { badUsage } from '../../base/os/user-error.ts';
import { estimateSlowdown } from '../sandbox/load/watchdog.ts';

export const DEADLINE_VARIABLE = 'ORRERY_EVENT_SECONDS';
const DEFAULT_SECONDS = 5;
const NAPS_PER_SECOND = 4;

/** The indexes of the awaited process or 0, of the naps that it has left, and of the last interrupted process. */
const [AWAITED, NAPS_LEFT, INTERRUPTED] = [0, 1, 2];
/**
 * The thread counts its own naps, so the time for which a laptop sleeps does not count. On SIGABRT, many runtimes print
 * their stack. SIGKILL follows two seconds later.
 */
const WATCHDOG_SOURCE = `const shared = require('node:worker_threads').workerData;
for (const idle = new Int32Array(new SharedArrayBuffer(4)); ; Atomics.wait(idle, 0, 0, ${1000 / NAPS_PER_SECOND})) {
  const pid = Atomics.load(shared, ${AWAITED});
  const left = pid === 0 ? 1 : Atomics.sub(shared, ${NAPS_LEFT}, 1);
  if (left !== 0 && left > ${-2 * NAPS_PER_SECOND}) continue;
  Atomics.store(shared, ${INTERRUPTED}, pid);
  try { process.kill(-pid, left === 0 ? 'SIGABRT' : 'SIGKILL'); } catch {}
}`;
let shared: Int32Array | undefined;

/** Returns how long a node may take for one event on an idle machine, or 0 for no limit. */
export function readDeadlineSeconds(): number {
  const text = process.env[DEADLINE_VARIABLE] || `${DEFAULT_SECONDS}`;
  if (/^\d{1,6}$/.test(text)) return Number(text);
  throw badUsage(
    `${DEADLINE_VARIABLE} is ${text}; set it to a whole number of seconds, or to 0 for no limit`,
  );
}

/** Calls `wait`, and signals the process group `pid` if that takes too long. */
export function waitWithDeadline<T>(
  pid: number,
  seconds: number,
  wait: () => T,
): { result: T; isLate: boolean } {
  if (shared === undefined) {
    shared = new Int32Array(new SharedArrayBuffer(12));
    new Worker(WATCHDOG_SOURCE, { eval: true, workerData: shared, execArgv: [] }).unref();
  }
  Atomics.store(shared, INTERRUPTED, 0);
  Atomics.store(shared, NAPS_LEFT, Math.ceil(seconds * NAPS_PER_SECOND * estimateSlowdown()));
  Atomics.store(shared, AWAITED, seconds === 0 ? 0 : pid);
  try {
    return { result: wait(), isLate: Atomics.load(shared, INTERRUPTED) === pid };
  } finally {
    Atomics.store(shared, AWAITED, 0);
  }
}
