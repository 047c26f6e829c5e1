/** Drains Node's tick and promise queues synchronously, which lets the simulator run async service code in steps. */
import { AsyncResource, executionAsyncId } from 'node:async_hooks';

/**
 * Runs all pending `nextTick` callbacks and promise jobs, as Node does after each event loop callback.
 * Source: `runNextTicks` in Node's lib/internal/process/task_queues.js.
 */
const runTicks = (process as object as { readonly _tickCallback: () => void })._tickCallback;

/** Calls `work`, then drains the ticks and promise jobs. Errors go to `onError`, and draining continues. */
export function runWithJobs(work: () => void, onError: (error: unknown) => void): void {
  let pendingWork = work;
  // An error aborts the draining, so repeat until the queues have drained without one.
  for (;;) {
    const asyncId = executionAsyncId();
    try {
      pendingWork();
      runTicks();
      return;
    } catch (error) {
      // A tick that threw has left its async context behind.
      if (executionAsyncId() !== asyncId) clearContexts(error);
      onError(error);
      pendingWork = () => {};
    }
  }
}

/**
 * Binds a callback to the current async context. Equivalent to `AsyncResource.bind`, but several times
 * faster.
 * @param type the resource type reported to `async_hooks`
 */
export function keepContext(callback: () => void, type: string): () => void {
  const resource = new AsyncResource(type);
  return () => resource.runInAsyncScope(callback);
}

/**
 * Resets Node's async context stack. A tick that throws leaves its context on that stack, and Node aborts on
 * the mismatch. The only way to clear it is Node's own uncaught exception handler. Source:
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

/**
 * Runs `callback`, sending unhandled rejections to `onRejection` instead of the real process's listeners.
 * @throws Error if called from a promise job, where the job queue cannot be drained
 */
export function withRejectionHandler<T>(callback: () => T, onRejection: (reason: unknown) => void): T {
  // Test with a job of our own whether `runTicks` drains the queue here.
  let didJobRun = false;
  void Promise.resolve().then(() => {
    didJobRun = true;
  });
  runTicks();
  if (!didJobRun) throw new Error('services are simulated from within a promise');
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
