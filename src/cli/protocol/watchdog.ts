/** Interrupts a custom protocol that loops forever, and finds the line of the loop. */
import { readFileSync } from 'node:fs';
import type Inspector from 'node:inspector';
import { createRequire } from 'node:module';
import { availableParallelism, loadavg } from 'node:os';
import { performance } from 'node:perf_hooks';
import { createContext, Script } from 'node:vm';
import { isSystemError } from '../system-error.ts';

/** Time after which `work` must stop by itself if the outer limit applies. */
const CHECK_INTERVAL_MS = 100;
/** Highest factor by which other programs are assumed to slow this one down. */
const MAX_SLOWDOWN = 10;
/** The load of a machine changes slowly, so an estimate is kept for this time. */
const ESTIMATE_MS = 500;
/** Long enough to see where a loop spends its time. */
const PROFILE_MS = 300;
const SAMPLE_MICROS = 1_000;
const MICROS_PER_MS = 1_000;
/** Profiles contain only line numbers. This column is always after the code of the line. */
const LAST_COLUMN = 10_000;

/** Globals of WORK_SCRIPT. `vm` can only interrupt scripts, so a script calls the function to watch. */
const scriptGlobals: { work: () => void } = { work: () => {} };
const WORK_SCRIPT = new Script('work()');
let isWatched = false;
/** The latest estimate, since a test needs one some thousand times per second. */
let estimate = { until: 0, slowdown: 1 };

/**
 * Runs `work` with a time limit, which a thread of Node watches. A call within `work` has no limit of its own: that of the outer
 * call applies.
 * @param work stops by itself when it is late
 * @param limitMs time limit on an idle machine
 * @returns whether `work` ended by itself
 */
export function endsInTime(work: (isLate: () => boolean) => void, limitMs: number): boolean {
  if (isWatched || isDebugged()) {
    work(() => false);
    return true;
  }
  const lateAt = performance.now() + CHECK_INTERVAL_MS;
  createContext(scriptGlobals);
  isWatched = true;
  scriptGlobals.work = () => work(() => performance.now() > lateAt);
  try {
    WORK_SCRIPT.runInContext(scriptGlobals, {
      timeout: Math.ceil(CHECK_INTERVAL_MS + limitMs * estimateSlowdown()),
      displayErrors: false,
    });
    return true;
  } catch (error) {
    if (isSystemError(error) && error.code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') return false;
    throw error;
  } finally {
    isWatched = false;
    scriptGlobals.work = () => {};
  }
}

/** Time limits do not apply while a debugger is attached, since it may have stopped at a breakpoint. */
function isDebugged(): boolean {
  const { execArgv, env } = process;
  // Without options there is no debugger, and loading the inspector takes time.
  const mayHaveDebugger = execArgv.length > 0 || env['NODE_OPTIONS'] !== undefined;
  return mayHaveDebugger && loadInspector().url() !== undefined;
}

function loadInspector(): typeof Inspector {
  return createRequire(import.meta.url)('node:inspector') as typeof Inspector;
}

/** Estimates by which factor other threads and programs slow this thread down. */
function estimateSlowdown(): number {
  const now = performance.now();
  if (now < estimate.until) return estimate.slowdown;
  const factor = Math.max(1, measureThreadSlowdown(), measureProcessSlowdown(now));
  estimate = { until: now + ESTIMATE_MS, slowdown: Math.min(MAX_SLOWDOWN, factor) };
  return estimate.slowdown;
}

/** The time that this thread has run and the time that it has waited for a processor, when last read. */
let lastSchedulerTimes = { ran: 0, waited: 0 };

/**
 * The slowdown of this thread since the last call; 1 if the system does not report it. The time of the process would include
 * its other threads, such as those of a test runner. Source: Documentation/scheduler/sched-stats.rst of Linux.
 */
function measureThreadSlowdown(): number {
  try {
    const [ran = 0, waited = 0] = readFileSync('/proc/thread-self/schedstat', 'utf8').split(' ').map(Number);
    const previous = lastSchedulerTimes;
    lastSchedulerTimes = { ran, waited };
    return ran > previous.ran ? 1 + (waited - previous.waited) / (ran - previous.ran) : 1;
  } catch (error) {
    if (isSystemError(error)) return 1;
    throw error;
  }
}

/**
 * The slowdown of this process, as the lower of two estimates. Both may be too high: this process may have waited for something
 * other than a processor, and the other processes may need less than their share. The load is the average of the last minute,
 * which Windows does not have.
 */
function measureProcessSlowdown(now: number): number {
  const { user, system } = process.cpuUsage();
  const [load = 0] = loadavg();
  return Math.min(now / ((user + system) / MICROS_PER_MS), load / availableParallelism());
}

/**
 * Finds the position in a script where `work` spends its time, in the format of stacks; empty if it is outside
 * of the script.
 * @param script file name, or the common end of several names
 * @returns `undefined` if `work` ended
 */
export function findBusyPlace(script: string, work: () => void): string | undefined {
  const { Session } = loadInspector();
  const session = new Session();
  session.connect();
  session.post('Profiler.enable');
  session.post('Profiler.setSamplingInterval', { interval: SAMPLE_MICROS });
  // Discards optimized code, for which profiles have no line numbers. Source: V8, Coverage::SelectMode.
  session.post('Profiler.startPreciseCoverage', { callCount: true });
  session.post('Profiler.stopPreciseCoverage');
  session.post('Profiler.start');
  const hasEnded = endsInTime(work, PROFILE_MS);
  let place = '';
  session.post('Profiler.stop', (error, { profile }) => {
    if (error === null) place = findLatestPlace(profile, script);
  });
  session.disconnect();
  return hasEnded ? undefined : place;
}

function findLatestPlace({ nodes, samples = [] }: Inspector.Profiler.Profile, script: string): string {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const latestNode = samples
    .map((id) => byId.get(id))
    .findLast((node) => node?.callFrame.url.endsWith(script));
  const [busiest] = latestNode?.positionTicks?.toSorted((a, b) => b.ticks - a.ticks) ?? [];
  return latestNode === undefined || busiest === undefined
    ? ''
    : `${latestNode.callFrame.url}:${busiest.line}:${LAST_COLUMN}`;
}
