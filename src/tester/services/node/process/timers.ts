import { promisify } from 'node:util';
import type { NodePromise } from '../../../../systems/sandbox/globals/node-promise.ts';
import { defineTimerPromises } from '../../../../systems/sandbox/globals/timer-promises.ts';
import { defineTimers, type TimerLoop, type Timers } from '../../../../systems/sandbox/globals/timers.ts';
import { keepContext } from './drain-jobs.ts';
import type { ServiceProcess } from './service-process.ts';
import { isCalledByPackage } from './stack.ts';

export interface TimersModule extends Timers {
  readonly promises: ReturnType<typeof defineTimerPromises>;
}

/**
 * Creates the `timers` module of a simulated process, on its host's virtual clock. Callbacks run in the async
 * context that scheduled them, so `AsyncLocalStorage` works.
 */
export function createTimers(process: ServiceProcess): TimersModule {
  const cancelByTimerId = new Map<number, () => void>();
  let lastTimerId = 0;
  // Adapts the process to the timer implementation that is shared with custom protocols.
  const loop: TimerLoop = {
    node: {
      startTimer: (name, delayMs, callback, handle) => {
        lastTimerId += 1;
        const timerId = lastTimerId;
        const run = keepContext(callback, name);
        const stopTimer = process.startTimer(
          delayMs,
          () => {
            cancelByTimerId.delete(timerId);
            run();
          },
          handle,
        );
        cancelByTimerId.set(timerId, stopTimer);
        return timerId;
      },
      stopTimer: (timerId) => {
        cancelByTimerId.get(timerId)?.();
        cancelByTimerId.delete(timerId);
      },
    },
    addImmediate: (callback) => process.addImmediate(keepContext(callback, 'Immediate')),
    queueMicrotask: (callback) => void Promise.resolve().then(callback),
  };
  const baseTimers = defineTimers(loop);
  // For explanations of a run, the trace shows where code waits. Only a timeout counts: an immediate lets no
  // virtual time pass, and an interval repeats in the background.
  const timers: Timers = {
    ...baseTimers,
    setTimeout: (...args) => {
      if (!isCalledByPackage(timers.setTimeout)) process.traceWait();
      return baseTimers.setTimeout(...args);
    },
  };
  // `defineTimerPromises` is typed for the promises of custom protocols. Services use the native ones.
  const promises = defineTimerPromises(globalThis, Promise as object as typeof NodePromise, timers);
  Object.assign(timers.setTimeout, { [promisify.custom]: promises.setTimeout });
  Object.assign(timers.setImmediate, { [promisify.custom]: promises.setImmediate });
  return { ...timers, promises };
}
