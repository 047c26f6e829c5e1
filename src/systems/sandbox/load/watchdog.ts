/** Interrupts a custom protocol or service that loops forever, and finds the source line of the loop. */
import { readFileSync } from 'node:fs';
import type Inspector from 'node:inspector';
import { availableParallelism, loadavg } from 'node:os';
import { performance } from 'node:perf_hooks';
import { getHeapStatistics } from 'node:v8';
import { createContext, Script } from 'node:vm';
import { isSystemError } from '../../../base/os/system-error.ts';

/** After this long, `isLate` tells `work` to return, so that only a stuck step hits the hard limit. */
const SOFT_LIMIT_MS = 100;
/** A garbage collection can stop any tick for about this long, however little its own code does. */
const GC_MS_PER_HEAP_BYTE = 2 / 2 ** 20;
/** Cap on the factor by which time limits are stretched on a busy machine. */
const MAX_SLOWDOWN = 10;
/** How long a slowdown estimate is cached. Machine load changes slowly. */
const ESTIMATE_TTL_MS = 500;
/** Profiling duration, long enough to see where a loop spends its time. */
const PROFILE_MS = 300;
const SAMPLE_MICROS = 1_000;
const MICROS_PER_MS = 1_000;
/** Profiles have no columns. This one is past the end of any line, so it maps to the last statement. */
const LAST_COLUMN = 10_000;

/** The context of `WORK_SCRIPT`. `vm` can only time out scripts, so a script calls the watched function. */
const scriptGlobals: { work: () => void } = { work: () => {} };
const WORK_SCRIPT = new Script('work()');
let isWatchActive = false;
/** Cached, because a test may need it thousands of times per second. */
let cachedEstimate = { expiresAt: 0, slowdown: 1 };

/**
 * Runs `work` synchronously, and terminates it if it exceeds a time limit. Nested calls run under the outer
 * limit.
 * @param work should return soon after `isLate()` becomes true
 * @param limitMs the limit on an idle machine; it is stretched under load
 * @returns false if `work` was terminated
 */
export function runWithTimeLimit(work: (isLate: () => boolean) => void, limitMs: number): boolean {
  if (isWatchActive || isDebugged()) {
    work(() => false);
    return true;
  }
  const lateAt = performance.now() + SOFT_LIMIT_MS;
  // Only the first call creates a context. Later ones reuse it.
  createContext(scriptGlobals);
  isWatchActive = true;
  scriptGlobals.work = () => work(() => performance.now() > lateAt);
  try {
    WORK_SCRIPT.runInContext(scriptGlobals, {
      timeout: Math.ceil(SOFT_LIMIT_MS + (limitMs + estimateGcMs()) * estimateSlowdown()),
      displayErrors: false,
    });
    return true;
  } catch (error) {
    if (isSystemError(error) && error.code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') return false;
    throw error;
  } finally {
    isWatchActive = false;
    scriptGlobals.work = () => {};
  }
}

function estimateGcMs(): number {
  return GC_MS_PER_HEAP_BYTE * getHeapStatistics().used_heap_size;
}

/** Whether a debugger may be attached. Time limits are then off, since it may pause at a breakpoint. */
function isDebugged(): boolean {
  const { execArgv, env } = process;
  // The inspector is slow to load, and without Node options it cannot be active.
  const mayHaveDebugger = execArgv.length > 0 || env['NODE_OPTIONS'] !== undefined;
  return mayHaveDebugger && process.getBuiltinModule('node:inspector').url() !== undefined;
}

/** Estimates the factor by which other threads and processes are slowing this thread down. */
export function estimateSlowdown(): number {
  const now = performance.now();
  if (now < cachedEstimate.expiresAt) return cachedEstimate.slowdown;
  const factor = Math.max(1, measureThreadSlowdown(), measureProcessSlowdown());
  cachedEstimate = { expiresAt: now + ESTIMATE_TTL_MS, slowdown: Math.min(MAX_SLOWDOWN, factor) };
  return cachedEstimate.slowdown;
}

/** This thread's total CPU time and run queue wait time, as of the previous reading. */
let lastSchedulerTimes = { runNanos: 0, waitNanos: 0 };

/**
 * Measures this thread's slowdown since the previous call, or returns 1 if the OS does not report it.
 * Per-process times would include other threads, such as a test runner's. See
 * Documentation/scheduler/sched-stats.rst in Linux.
 */
function measureThreadSlowdown(): number {
  try {
    const schedstat = readFileSync('/proc/thread-self/schedstat', 'utf8');
    const [runNanos = 0, waitNanos = 0] = schedstat.split(' ').map(Number);
    const runDelta = runNanos - lastSchedulerTimes.runNanos;
    const waitDelta = waitNanos - lastSchedulerTimes.waitNanos;
    lastSchedulerTimes = { runNanos, waitNanos };
    return runDelta > 0 ? 1 + waitDelta / runDelta : 1;
  } catch (error) {
    if (isSystemError(error)) return 1;
    throw error;
  }
}

/**
 * Estimates this process's slowdown as the lower of two upper bounds: wall time over CPU time, which also
 * counts waiting for I/O, and the one-minute load average per core, which is 0 on Windows.
 */
function measureProcessSlowdown(): number {
  const uptimeMs = performance.now();
  const { user, system } = process.cpuUsage();
  const [load = 0] = loadavg();
  return Math.min(uptimeMs / ((user + system) / MICROS_PER_MS), load / availableParallelism());
}

/**
 * Profiles `work` to find the line of `script` where it is stuck.
 * @param script a file name, or a suffix shared by several
 * @returns `file:line:column`; '' if it is stuck outside the script; `undefined` if `work` finished
 */
export function findStuckLine(script: string, work: () => void): string | undefined {
  const { Session } = process.getBuiltinModule('node:inspector');
  const session = new Session();
  session.connect();
  session.post('Profiler.enable');
  session.post('Profiler.setSamplingInterval', { interval: SAMPLE_MICROS });
  // Toggling coverage discards optimized code, which has no line numbers in profiles (V8,
  // Coverage::SelectMode).
  session.post('Profiler.startPreciseCoverage', { callCount: true });
  session.post('Profiler.stopPreciseCoverage');
  session.post('Profiler.start');
  const hasEnded = runWithTimeLimit(work, PROFILE_MS);
  let position = '';
  // An in-process session calls back synchronously.
  session.post('Profiler.stop', (error, { profile }) => {
    if (error === null) position = findHottestLine(profile, script);
  });
  session.disconnect();
  return hasEnded ? undefined : position;
}

/** Returns the hottest line of the most recently sampled function in `script`, or ''. */
function findHottestLine({ nodes, samples = [] }: Inspector.Profiler.Profile, script: string): string {
  const nodesById = new Map(nodes.map((node) => [node.id, node]));
  const latestNode = samples
    .map((id) => nodesById.get(id))
    .findLast((node) => node?.callFrame.url.endsWith(script));
  const [hottestLine] = latestNode?.positionTicks?.toSorted((a, b) => b.ticks - a.ticks) ?? [];
  return latestNode === undefined || hottestLine === undefined
    ? ''
    : `${latestNode.callFrame.url}:${hottestLine.line}:${LAST_COLUMN}`;
}
