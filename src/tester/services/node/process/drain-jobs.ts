/** Drains Node's jobs (`nextTick` and promise callbacks) synchronously, so that services can run in steps. */
import { AsyncResource, executionAsyncId } from 'node:async_hooks';

/** Runs all pending jobs, as Node does after each event. Source: `runNextTicks` in its task_queues.js. */
const drainJobs = (process as object as { readonly _tickCallback: () => void })._tickCallback;

/** Calls `work`, then runs all jobs. Errors go to `onError`, and draining continues. */
export function runAndDrainJobs(work: () => void, onError: (error: unknown) => void): void {
  let pendingWork = work;
  // An error aborts the draining, so repeat until the queues have drained without one.
  for (;;) {
    const asyncId = executionAsyncId();
    try {
      pendingWork();
      drainJobs();
      return;
    } catch (error) {
      // A `nextTick` callback that threw has left its async context behind.
      if (executionAsyncId() !== asyncId) clearContexts(error);
      onError(error);
      pendingWork = () => {};
    }
  }
}

/** A faster `AsyncResource.bind`. `type` is the resource type that is reported to `async_hooks`. */
export function keepContext(callback: () => void, type: string): () => void {
  const resource = new AsyncResource(type);
  return () => resource.runInAsyncScope(callback);
}

/**
 * Resets Node's async context stack. A job that throws leaves its context there, and Node aborts on the
 * mismatch. The only way to clear it is Node's own uncaught exception handler. Source:
 * `createOnGlobalUncaughtException` in Node's lib/internal/process/execution.js.
 */
function clearContexts(error: unknown): void {
  const { _fatalException: handleUncaught } = process as object as {
    readonly _fatalException: (error: unknown, isRejection: boolean) => boolean;
  };
  // Without a listener, the handler would end the real process.
  const ignoreError = (): void => {};
  withListener('uncaughtException', ignoreError, () => handleUncaught(error, /* isRejection */ false));
}

/** Throws if called from a promise job, where the job queue cannot be drained. */
function assertCanDrainJobs(): void {
  let didJobRun = false;
  void Promise.resolve().then(() => {
    didJobRun = true;
  });
  drainJobs();
  if (!didJobRun)
    throw new Error('services cannot be simulated from a promise callback; start the run with setImmediate');
}

/** Runs a simulation, sending unhandled rejections to `onRejection` instead of the real listeners. */
export function withRejectionHandler<T>(callback: () => T, onRejection: (reason: unknown) => void): T {
  assertCanDrainJobs();
  const asyncId = executionAsyncId();
  const result = withListener('unhandledRejection', onRejection, callback);
  // Code that was terminated in an endless loop also leaves its contexts behind.
  if (executionAsyncId() !== asyncId) clearContexts(undefined);
  return result;
}

/**
 * Runs `callback` with `listener` as the only listener for `event` on the real process. The call is
 * synchronous, so the other listeners miss none of their events.
 */
function withListener<T>(
  event: 'uncaughtException' | 'unhandledRejection',
  listener: (reason: unknown) => void,
  callback: () => T,
): T {
  const emitter: NodeJS.EventEmitter = process;
  const otherListeners = emitter.rawListeners(event) as (() => void)[];
  emitter.removeAllListeners(event);
  emitter.on(event, listener);
  try {
    return callback();
  } finally {
    emitter.removeListener(event, listener);
    for (const listener of otherListeners) emitter.on(event, listener);
  }
}
