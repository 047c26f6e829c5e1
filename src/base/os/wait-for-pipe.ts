const PIPE_RETRY_DELAY_MS = 2;
/** Never notified, so `Atomics.wait` on it always times out. */
const sleepCell = new Int32Array(new SharedArrayBuffer(4));

export function sleepSync(ms: number): void {
  Atomics.wait(sleepCell, 0, 0, ms);
}

/** Blocks the thread briefly, before retrying a read or write that failed with EAGAIN. */
export function waitForPipe(): void {
  sleepSync(PIPE_RETRY_DELAY_MS);
}
