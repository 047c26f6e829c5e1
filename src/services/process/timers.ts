import { promisify } from 'node:util';
import type { NodePromise } from '../../hosted/globals/node-promise.ts';
import { defineTimerPromises } from '../../hosted/globals/timer-promises.ts';
import type { TimerLoop, Timers } from '../../hosted/globals/timers.ts';
import { defineTimers } from '../../hosted/globals/timers.ts';
import type { ServiceProcess } from './service-process.ts';
import { keepContext } from './turn.ts';

export interface TimersModule extends Timers {
  readonly promises: ReturnType<typeof defineTimerPromises>;
}

/**
 * Creates the module `timers` of one process, on the clock of its host. Callbacks keep the asynchronous context
 * in which they were set.
 */
export function createTimers(process: ServiceProcess): TimersModule {
  const stops = new Map<number, () => void>();
  let started = 0;
  const loop: TimerLoop = {
    node: {
      startTimer: (name, after, callback) => {
        started += 1;
        const timer = started;
        const run = keepContext(callback, name);
        const stopTimer = process.startTimer(after, () => {
          stops.delete(timer);
          run();
        });
        stops.set(timer, stopTimer);
        return timer;
      },
      stopTimer: (timer) => {
        stops.get(timer)?.();
        stops.delete(timer);
      },
    },
    addImmediate: (callback) => process.addImmediate(keepContext(callback, 'Immediate')),
    addJob: (callback) => void Promise.resolve().then(callback),
  };
  const defined = defineTimers(loop);
  const timers: Timers = {
    ...defined,
    setTimeout: (...args) => {
      process.recordWait('waits');
      return defined.setTimeout(...args);
    },
  };
  const promises = defineTimerPromises(globalThis, Promise as object as typeof NodePromise, timers);
  Object.assign(timers.setTimeout, { [promisify.custom]: promises.setTimeout });
  Object.assign(timers.setImmediate, { [promisify.custom]: promises.setImmediate });
  return { ...timers, promises };
}
