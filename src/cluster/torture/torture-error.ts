/** Thrown if a scenario cannot run on real processes, or on this machine. The message says what to do. */
export class TortureError extends Error {
  override readonly name = 'TortureError';
}
