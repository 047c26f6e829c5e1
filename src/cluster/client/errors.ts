import type { Answer } from './answer.ts';

/** What a user can do about a failed request. */
export const ADVICE_TEXTS = {
  noNode: 'start a node there, or list other addresses in the option nodes',
  needsTls: 'if the nodes use TLS, pass the CA that signs their certificates in the option ca',
  noTls: 'leave out the option ca, or start the nodes with --tls-cert and --tls-key',
  unknownCa: 'pass the CA that signs their certificates in the option ca',
  wrongName: 'use an address that their certificates name, or reissue the certificates for this one',
  wrongUsage: 'reissue their certificates with the extended key usage serverAuth',
  expired: 'renew their certificates or the CA, or correct the clock of this machine',
  otherCluster: 'correct the address, or restart this client if the cluster was replaced on purpose',
} as const;

export type Advice = keyof typeof ADVICE_TEXTS;

/** `failed`: the request changed nothing, and never will. `unknown`: it may have, or may yet. */
export type Outcome = 'failed' | 'unknown';

/** A node's error has an `outcome`, or the `title` of a refusal. A proxy's has neither. */
type ErrorBody = Readonly<Partial<Record<'outcome' | 'title' | 'detail', string>>>;

/** Returns what an error response says about a write. A proxy can send a 5xx after it has passed the request on. */
export function findOutcome({ status, body }: Answer): Outcome {
  const { outcome, title } = (body ?? {}) as ErrorBody;
  if (outcome !== undefined) return outcome === 'failed' ? 'failed' : 'unknown';
  return status === 500 || (status > 500 && title === undefined) ? 'unknown' : 'failed';
}

export function describeRefusal({ status, body }: Answer): string {
  return (body as ErrorBody | null | undefined)?.detail ?? `the response has status ${status}`;
}

/** Thrown for a response with an error status other than 404, 409 and 412. */
export class RefusedError extends Error {
  override readonly name = 'RefusedError';
  readonly status: number;
  readonly outcome: Outcome;
  /** The parsed JSON, or the raw text if the response is not JSON. */
  readonly body: unknown;
  /** The `host:port` of the node that responded. */
  readonly address: string;

  constructor(answer: Answer, outcome: Outcome) {
    const warning = outcome === 'unknown' ? '; the change may have happened' : '';
    super(`${answer.address} answered ${answer.status}: ${describeRefusal(answer)}${warning}`);
    this.status = answer.status;
    this.outcome = outcome;
    this.body = answer.body;
    this.address = answer.address;
  }
}

/** A request that got no response. The message is `problem` followed by the text of `advice`, if any. */
class RequestError extends Error {
  readonly problem: string;
  /** Lets a program, such as the CLI, give the same advice in its own terms. */
  readonly advice: Advice | undefined;

  constructor(
    problem = '',
    options: { readonly cause?: unknown; readonly advice?: Advice | undefined } = {},
  ) {
    super(options.advice === undefined ? problem : `${problem}: ${ADVICE_TEXTS[options.advice]}`, options);
    this.problem = problem;
    this.advice = options.advice;
  }
}

/** Thrown when no node could be reached. The request was never sent, so it had no effect. */
export class UnreachableError extends RequestError {
  override readonly name = 'UnreachableError';
  readonly outcome: Outcome = 'failed';
}

/** Thrown when a node may have received the request but did not respond. A write may still take effect. */
export class UnansweredError extends RequestError {
  override readonly name = 'UnansweredError';
  /** Whether the request was to change something. */
  readonly isWrite: boolean;
  readonly outcome: Outcome;

  constructor(
    problem = '',
    options: ConstructorParameters<typeof RequestError>[1] & { readonly isWrite?: boolean } = {},
  ) {
    super(problem, options);
    this.isWrite = options.isWrite ?? false;
    this.outcome = this.isWrite ? 'unknown' : 'failed';
  }
}

export function isUnansweredWrite(error: unknown): boolean {
  return error instanceof UnansweredError && error.isWrite;
}

/** Whether waiting can help, which it cannot if the TLS settings or the cluster do not match. */
export function mayEndByItself({ advice }: UnreachableError): boolean {
  return advice === undefined || advice === 'noNode';
}

/** Thrown for invalid client options. The message lists what is allowed. */
export class OptionsError extends Error {
  override readonly name = 'OptionsError';
}

/** Why a connection to a configured address is refused. It becomes the cause of an `UnreachableError`. */
export class OtherClusterError extends Error {
  override readonly name = 'OtherClusterError';

  constructor(address: string) {
    super(`${address} belongs to another cluster than the one that this client met first`);
  }
}

/** Matches certificate error codes, such as `CERT_HAS_EXPIRED` and `UNABLE_TO_VERIFY_LEAF_SIGNATURE`. */
const CERTIFICATE_CODE = /CERT|_SIGNATURE$|^INVALID_PURPOSE$/;
/** A plain HTTP server has answered the TLS handshake. The code depends on the version of OpenSSL. */
const NO_TLS_CODE = /^ERR_SSL_(WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG)$/;
/** The server has closed the connection, which is how a TLS port reacts to plain HTTP. */
const CLOSED_CODE = /^(UND_ERR_SOCKET|ECONNRESET|EPIPE)$/;

/** Whether mismatched TLS settings or another cluster can explain this error, which makes it worth more than a later one. */
export function mayBeMismatch(error: unknown): boolean {
  if (error instanceof OtherClusterError) return true;
  return [CERTIFICATE_CODE, NO_TLS_CODE, CLOSED_CODE].some((pattern) => pattern.test(getCode(error)));
}

/**
 * Creates an `UnreachableError` with advice that fits `cause`, the error of a failed attempt.
 * @param mayNeedTls true if the client uses no TLS, and no node has ever responded to it
 */
export function createUnreachableError(
  addresses: readonly string[],
  cause: unknown,
  mayNeedTls: boolean,
): UnreachableError {
  if (cause instanceof OtherClusterError)
    return new UnreachableError(cause.message, { cause, advice: 'otherCluster' });
  const createError = (problem: string, advice?: Advice) =>
    new UnreachableError(`${addresses.join(', ')} ${problem}`, { cause, advice });
  const { name = '', message = '' } = cause instanceof Error ? cause : {};
  const code = getCode(cause);
  if (CERTIFICATE_CODE.test(code))
    return createError(`cannot be trusted (${message.trim()})`, adviseOnCertificate(code));
  if (NO_TLS_CODE.test(code)) return createError('answered without TLS', 'noTls');
  if (mayNeedTls && CLOSED_CODE.test(code)) return createError('closed the connection', 'needsTls');
  if (name === 'TimeoutError')
    return createError('had no connection free in time: raise the option connections or timeoutMs');
  return createError('cannot be reached', 'noNode');
}

/** Creates an `UnansweredError` from `cause`, the error of an attempt that may have reached a node. */
export function createUnansweredError(
  cause: unknown,
  { isWrite, mayNeedTls }: { readonly isWrite: boolean; readonly mayNeedTls: boolean },
): UnansweredError {
  const warning = isWrite ? '; the change may have happened' : '';
  return mayNeedTls && CLOSED_CODE.test(getCode(cause))
    ? new UnansweredError(`the connection was closed without an answer${warning}`, {
        cause,
        isWrite,
        advice: 'needsTls',
      })
    : new UnansweredError(`no answer in time${warning}`, { cause, isWrite });
}

function adviseOnCertificate(code: string): Advice {
  if (code === 'INVALID_PURPOSE') return 'wrongUsage';
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID') return 'wrongName';
  return code === 'CERT_HAS_EXPIRED' || code === 'CERT_NOT_YET_VALID' ? 'expired' : 'unknownCa';
}

function getCode(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : '';
}
