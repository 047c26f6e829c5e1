/**
 * A function of Node that is not simulated may call back from the real event loop, between two runs. The service's code
 * then has no process, and what it throws must not end Orrery or the test runner that uses it.
 */
import { InvariantError } from '../../../../base/lib/assert.ts';
import { attempt } from '../../../../base/lib/attempt.ts';
import { BUNDLE_SUFFIX } from './stack.ts';

/** Thrown to stop the running code of a process that has exited, or whose run is over. */
export const EXIT_SENTINEL = new Error('the process has exited');

const SERVICE_FRAME = new RegExp(`^ +at .*\\${BUNDLE_SUFFIX}:\\d`, 'm');
const UNCAUGHT_EVENTS: readonly unknown[] = ['uncaughtException', 'unhandledRejection'];
const LATE_WARNING =
  'a callback of a service threw after its run had ended, so no verdict covers it; to test it, use command: node FILE';
/** What runs have thrown. Such an error may have frames of a service too, but it is Orrery's to report. */
const runErrors = new WeakSet<object>();
let runDepth: number | undefined;
let hasWarned = false;

/** Whether no simulation is executing, so that any code of a service is late. */
export function isBetweenRuns(): boolean {
  return runDepth === 0;
}

/** Runs part of a simulation. From the first one on, uncaught errors of late callbacks only give one warning. */
export function withLateCallbacksIgnored<T>(callback: () => T): T {
  if (runDepth === undefined) {
    // A listener would not do, since the other listeners would still get the error.
    const emit = process.emit as (...args: unknown[]) => boolean;
    process.emit = function (this: unknown, ...args: unknown[]): boolean {
      const [event, error] = args;
      if (!UNCAUGHT_EVENTS.includes(event) || !isLate(error)) return emit.apply(this, args);
      if (error !== EXIT_SENTINEL && !hasWarned) {
        hasWarned = true;
        process.emitWarning(LATE_WARNING, { detail: (error as Error).stack });
      }
      return true;
    } as typeof process.emit;
  }
  runDepth = (runDepth ?? 0) + 1;
  try {
    return callback();
  } catch (error) {
    runErrors.add(Object(error));
    throw error;
  } finally {
    runDepth -= 1;
  }
}

function isLate(error: unknown): boolean {
  if (!isBetweenRuns() || runErrors.has(Object(error)) || error instanceof InvariantError) return false;
  // The message of a failed test may quote the stack of a service, so only the frames after it count.
  const frames = attempt(() => {
    const { stack, message } = Object(error) as Error;
    return `${stack}`.replace(`${message}`, '');
  });
  return error === EXIT_SENTINEL || SERVICE_FRAME.test(frames ?? '');
}
