import { getHeapStatistics, setFlagsFromString } from 'node:v8';

/** Below this size, garbage costs little memory, and more collections would cost throughput. */
const LARGE_HEAP_BYTES = 128 * 1024 * 1024;
const GROWTH_PERCENT = 15;
const CHECK_INTERVAL_MS = 500;

/**
 * V8 lets a heap grow to as much as four times its live size between full collections. Most of a node's heap is
 * data that stays, so the garbage of a ring change would take more memory than the data. The flag takes effect at
 * the next full collection.
 */
export function limitHeapGrowth(): void {
  const timer = setInterval(() => {
    if (getHeapStatistics().used_heap_size < LARGE_HEAP_BYTES) return;
    clearInterval(timer);
    if (!process.execArgv.some((flag) => /^--heap.growing.percent/.test(flag)))
      setFlagsFromString(`--heap-growing-percent=${GROWTH_PERCENT}`);
  }, CHECK_INTERVAL_MS).unref();
}
