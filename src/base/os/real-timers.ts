import { createHook } from 'node:async_hooks';

/**
 * Runs synchronous code, and cancels the real timers that it sets, since none of them could fire within a simulation.
 * @param run can ask whether it has set one so far
 */
export function withoutRealTimers<T>(run: (hasTimer: () => boolean) => T): { result: T; hasTimer: boolean } {
  const timers: NodeJS.Timeout[] = [];
  const hook = createHook({
    init: (_id, type, _cause, timer) => void (type === 'Timeout' && timers.push(timer as NodeJS.Timeout)),
  }).enable();
  try {
    const result = run(() => timers.length > 0);
    return { result, hasTimer: timers.length > 0 };
  } finally {
    hook.disable();
    for (const timer of timers) clearTimeout(timer);
  }
}
