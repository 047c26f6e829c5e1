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

/** The advice that ends an error message. The CLI replaces the entries that name an option of the client. */
export const ADVICE = {
  noNode: 'start a node there, or name others',
  needsTls: 'if the nodes use TLS, give the CA that signs their certificates as ca',
  noTls: 'leave out ca, or start the nodes with --tls-cert and --tls-key',
  unknownCa: 'give the CA that signs their certificates as ca',
  wrongName: 'use an address that their certificates name, or reissue the certificates for this one',
  expired: 'renew their certificates or the CA, or correct the clock of this machine',
} as const;

/**
 * Creates an `UnreachableError` with advice that fits `cause`, the error of a failed attempt.
 * @param mayNeedTls see `Connections.mayNeedTls`
 */
export function createUnreachableError(
  addresses: readonly string[],
  cause: unknown,
  mayNeedTls: boolean,
): UnreachableError {
  return new UnreachableError(`${addresses.join(', ')} ${explainUnreachable(cause, mayNeedTls)}`, { cause });
}

/** Creates an `UnansweredError` from `cause`, the error of an attempt that may have reached a node. */
export function createUnansweredError(
  cause: unknown,
  { isWrite, mayNeedTls }: { readonly isWrite: boolean; readonly mayNeedTls: boolean },
): UnansweredError {
  const warning = isWrite ? '; what was asked for may have happened' : '';
  const message =
    mayNeedTls && CLOSED_CODE.test(getCode(cause))
      ? `the connection was closed without an answer${warning}; ${ADVICE.needsTls}`
      : `no answer in time${warning}`;
  return new UnansweredError(message, { cause });
}

/** Matches certificate error codes, such as `CERT_HAS_EXPIRED` and `UNABLE_TO_VERIFY_LEAF_SIGNATURE`. */
const CERTIFICATE_CODE = /CERT|_SIGNATURE$/;
/** A plain HTTP server has answered the TLS handshake. The code depends on the version of OpenSSL. */
const NO_TLS_CODE = /^ERR_SSL_(WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG)$/;
/** The server has closed the connection, which is how a TLS port reacts to plain HTTP. */
const CLOSED_CODE = /^(UND_ERR_SOCKET|ECONNRESET|EPIPE)$/;

/**
 * Whether mismatched TLS settings can explain this error. Such an error is reported in preference to a later
 * one, such as that of another node that is down.
 */
export function pointsToTls(error: unknown): boolean {
  return [CERTIFICATE_CODE, NO_TLS_CODE, CLOSED_CODE].some((pattern) => pattern.test(getCode(error)));
}

function explainUnreachable(cause: unknown, mayNeedTls: boolean): string {
  const { name = '', message = '' } = cause instanceof Error ? cause : {};
  const code = getCode(cause);
  if (CERTIFICATE_CODE.test(code))
    return `cannot be trusted (${message.trim()}): ${adviseOnCertificate(code)}`;
  if (NO_TLS_CODE.test(code)) return `answered without TLS: ${ADVICE.noTls}`;
  if (mayNeedTls && CLOSED_CODE.test(code)) return `closed the connection: ${ADVICE.needsTls}`;
  if (name === 'TimeoutError')
    return 'had no connection free in time: allow more connections, or a longer time';
  return `cannot be reached: ${ADVICE.noNode}`;
}

function adviseOnCertificate(code: string): string {
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID') return ADVICE.wrongName;
  return code === 'CERT_HAS_EXPIRED' || code === 'CERT_NOT_YET_VALID' ? ADVICE.expired : ADVICE.unknownCa;
}

function getCode(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : '';
}
