/** A startup or configuration error that the operator can fix. The message says how. */
export class ServeError extends Error {
  override readonly name: string = 'ServeError';
}
