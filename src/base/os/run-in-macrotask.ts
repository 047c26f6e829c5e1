let isWorking = false;

/** Whether the caller is part of the `work` of `runInMacrotask`. */
export function isInMacrotask(): boolean {
  return isWorking;
}

/**
 * Runs `work` in its own macrotask, outside any promise callback. Simulations of services need this: they
 * drain the microtask queue synchronously, which is impossible from inside a microtask.
 */
export function runInMacrotask<T>(work: () => T): Promise<T> {
  return new Promise((resolve, reject) => {
    setImmediate(() => {
      isWorking = true;
      try {
        resolve(work());
      } catch (error) {
        reject(error);
      } finally {
        isWorking = false;
      }
    });
  });
}
