import type { ServiceProcess } from './service-process.ts';

/** Creates `perf_hooks`. `performance.now()` follows the host's virtual clock, and the rest are stubs. */
export function createPerfHooks(process: ServiceProcess): object {
  const noop = (): void => {};
  const timeOrigin = process.loop.node.epochMs;
  const performance = {
    now: () => process.now,
    timeOrigin,
    mark: noop,
    measure: noop,
    clearMarks: noop,
    clearMeasures: noop,
    markResourceTiming: noop,
    getEntries: () => [],
    getEntriesByName: () => [],
    getEntriesByType: () => [],
    timerify: (callback: unknown) => callback,
    eventLoopUtilization: () => ({ idle: 0, active: 0, utilization: 0 }),
    toJSON: () => ({ timeOrigin }),
  };
  const histogram = {
    enable: noop,
    disable: noop,
    reset: noop,
    min: 0,
    max: 0,
    mean: 0,
    stddev: 0,
    percentile: () => 0,
  };
  class PerformanceObserver {
    static readonly supportedEntryTypes: readonly string[] = [];
    observe(): void {}
    disconnect(): void {}
  }
  return {
    performance,
    PerformanceObserver,
    constants: {},
    monitorEventLoopDelay: () => histogram,
    createHistogram: () => histogram,
  };
}
