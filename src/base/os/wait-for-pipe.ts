const PIPE_RETRY_DELAY_MS = 2;

/** Blocks the thread briefly, before retrying a read or write that failed with EAGAIN. */
export function waitForPipe(): void {
  // A synchronous sleep: nothing ever notifies this cell, so the wait always times out.
  const cell = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  Atomics.wait(cell, /* index */ 0, /* expected value */ 0, PIPE_RETRY_DELAY_MS);
}
