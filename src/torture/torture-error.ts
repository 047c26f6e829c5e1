/**
 * Thrown if a scenario cannot run on real processes, or this machine cannot host it. The message says what to
 * do.
 */
export class TortureError extends Error {
  override readonly name = 'TortureError';
}
