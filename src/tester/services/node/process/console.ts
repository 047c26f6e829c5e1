import { format } from 'node:util';
import type { ServiceProcess } from './service-process.ts';

/** Creates the `console` of a simulated process. Its output goes to the trace, not to the terminal. */
export function createConsole(process: ServiceProcess): object {
  const counts = new Map<string, number>();
  const print = (...args: unknown[]): void => process.note(format(...args));
  const count = (label = 'default'): void => {
    counts.set(label, (counts.get(label) ?? 0) + 1);
    print(`${label}: ${counts.get(label)}`);
  };
  const ignore = (): void => {};
  const methods = {
    log: print,
    info: print,
    warn: print,
    error: print,
    debug: print,
    trace: print,
    dir: print,
    table: print,
    group: print,
    groupCollapsed: print,
    groupEnd: ignore,
    dirxml: print,
    time: ignore,
    timeEnd: ignore,
    timeLog: ignore,
    clear: ignore,
    count,
    countReset: (label = 'default'): void => void counts.delete(label),
    assert: (condition: unknown, ...args: unknown[]): void => {
      if (!condition) print('Assertion failed', ...args);
    },
  };
  // Ignores the streams that are passed to it: every console writes to the trace.
  class Console {
    constructor() {
      Object.assign(this, methods);
    }
  }
  return { ...methods, Console };
}
