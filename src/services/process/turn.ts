import { AsyncResource, executionAsyncId } from 'node:async_hooks';

/**
 * Executes all pending ticks and jobs of promises. Node calls this after each callback of its event loop, and
 * the simulator after each event of a process. Source: Node's lib/internal/process/task_queues.js,
 * `runNextTicks`.
 */
const runTicks = (process as object as { readonly _tickCallback: () => void })._tickCallback;

/**
 * Calls `work`, and then executes all ticks and jobs of promises that follow. Each error is passed to
 * `onError`, and the other jobs continue.
 */
export function runWithJobs(work: () => void, onError: (error: unknown) => void): void {
  let next = work;
  for (let context = executionAsyncId(); ; context = executionAsyncId()) {
    try {
      next();
      runTicks();
      return;
    } catch (error) {
      if (executionAsyncId() !== context) clearContexts(error);
      onError(error);
      next = () => {};
    }
  }
}

/**
 * Binds a callback to the current asynchronous context, as `AsyncResource.bind` does at several times the cost.
 * @param type the name of the resource for `async_hooks`
 */
export function keepContext(callback: () => void, type: string): () => void {
  const resource = new AsyncResource(type);
  return () => resource.runInAsyncScope(callback);
}

/**
 * A tick that throws does not restore its asynchronous context, and Node ends a process whose contexts do not
 * match. Node's own handler of uncaught exceptions clears them. Source: Node's
 * lib/internal/process/execution.js, `createOnGlobalUncaughtException`.
 */
function clearContexts(error: unknown): void {
  const { _fatalException: handle } = process as object as {
    readonly _fatalException: (error: unknown, isRejection: boolean) => boolean;
  };
  withListener(
    'uncaughtException',
    () => {},
    () => handle(error, false),
  );
}

/**
 * Calls `play`. Unhandled rejections are passed to `onRejection`, and not to the listeners of this process.
 * @throws Error if it is called within a job of a promise, since other jobs would have to wait for that one
 */
export function handlingRejections<T>(play: () => T, onRejection: (reason: unknown) => void): T {
  let canSettle = false;
  void Promise.resolve().then(() => {
    canSettle = true;
  });
  runTicks();
  if (!canSettle) throw new Error('services are simulated from within a promise');
  const context = executionAsyncId();
  const result = withListener('unhandledRejection', onRejection, play);
  // Code that was interrupted in an endless loop has not restored its contexts either.
  if (executionAsyncId() !== context) clearContexts(undefined);
  return result;
}

/**
 * Calls `play` with this listener in place of all others. No other code of this process runs meanwhile, so the
 * others miss no event.
 */
function withListener<T>(
  event: 'uncaughtException' | 'unhandledRejection',
  listener: (reason: unknown) => void,
  play: () => T,
): T {
  const emitter: NodeJS.EventEmitter = process;
  const otherListeners = emitter.rawListeners(event) as (() => void)[];
  emitter.removeAllListeners(event);
  emitter.on(event, listener);
  try {
    return play();
  } finally {
    emitter.removeListener(event, listener);
    for (const listener of otherListeners) emitter.on(event, listener);
  }
}
