/** Far longer than any reply takes, even on a busy machine. */
export const TIMEOUT_MS = 180_000;

/** Polls until `check` returns something. @throws after a timeout */
export async function until<T>(what: string, check: () => Promise<T | undefined>): Promise<T> {
  const start = performance.now();
  for (;;) {
    const found = await check();
    if (found !== undefined) return found;
    const waitedMs = performance.now() - start;
    if (waitedMs > TIMEOUT_MS) throw new Error(`waited in vain for ${what}`);
    // Each check costs CPU time in two processes, so a long wait checks less often.
    await new Promise((resolve) => setTimeout(resolve, Math.min(100, 25 + waitedMs / 20)));
  }
}
