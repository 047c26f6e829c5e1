/** Lets the command line see where the real time of a run goes. An observer must not change the run. */

/** One step of a traced program. */
export interface ObservedStep {
  readonly hostName: string;
  /** The virtual time of the step. */
  readonly nowNs: number;
  /** How long the simulator has waited for it, in real time. */
  readonly waitedMs: number;
}

let observer: ((step: ObservedStep) => void) | undefined;

/** Calls `onStep` after each step that a traced program makes during `work`. */
export function observeSteps<T>(onStep: (step: ObservedStep) => void, work: () => T): T {
  observer = onStep;
  try {
    return work();
  } finally {
    observer = undefined;
  }
}

/** Waits for a step with `wait`, and tells the observer, if there is one. */
export function measureStep<T>(hostName: string, nowNs: number, wait: () => T): T {
  if (observer === undefined) return wait();
  const startedAt = performance.now();
  const result = wait();
  observer({ hostName, nowNs, waitedMs: performance.now() - startedAt });
  return result;
}
