/** Thrown when no node could be reached. The request was never sent, so it had no effect. */
export class UnreachableError extends Error {
  override readonly name = 'UnreachableError';
}

/**
 * Thrown when a node may have received the request but did not respond. A write may have happened, or may
 * still.
 */
export class UnansweredError extends Error {
  override readonly name = 'UnansweredError';
}

/** Thrown for invalid client options. The message lists what is allowed. */
export class OptionsError extends Error {
  override readonly name = 'OptionsError';
}

/** Creates an `UnreachableError` with advice that fits `cause`, the error of the last attempt. */
export function createUnreachableError(addresses: readonly string[], cause: unknown): UnreachableError {
  return new UnreachableError(`${addresses.join(', ')} ${explainUnreachable(cause)}`, { cause });
}

/** Matches certificate error codes, such as `CERT_HAS_EXPIRED` and `UNABLE_TO_VERIFY_LEAF_SIGNATURE`. */
const CERTIFICATE_ERROR_CODE = /CERT|_SIGNATURE$/;

function explainUnreachable(cause: unknown): string {
  const error: Partial<NodeJS.ErrnoException> = cause instanceof Error ? cause : {};
  const { name = '', message = '', code = '' } = error;
  if (CERTIFICATE_ERROR_CODE.test(code))
    return `cannot be trusted (${message}): give the authority that signs their certificates as ca, or renew them`;
  if (name === 'TimeoutError')
    return 'had no connection free in time: allow more connections, or a longer time';
  return 'cannot be reached: start a node there, or name others';
}
