/** Ctrl-C and SIGTERM end `play`. Their handlers cannot run while it simulates, since that blocks the event loop. */

const SIGNALS = ['SIGINT', 'SIGTERM'] as const;
let stop: (() => void) | undefined;

export function waitForStopSignal(): Promise<void> {
  return new Promise((resolve) => {
    stop = resolve;
    for (const signal of SIGNALS) process.once(signal, stop);
  });
}

/** Calls `work` without those handlers, so that a signal kills the process at once, as it kills a plain run. */
export function runKillably<T>(work: () => T): T {
  const handler = stop;
  if (handler === undefined) return work();
  for (const signal of SIGNALS) process.off(signal, handler);
  try {
    return work();
  } finally {
    for (const signal of SIGNALS) process.once(signal, handler);
  }
}
