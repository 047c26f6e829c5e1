import { timingSafeEqual } from 'node:crypto';
import type { Tokens } from '../tokens.ts';
import { Problem } from './problem.ts';

/** Authentication scheme names are case-insensitive (RFC 9110, §11.1). */
const BEARER_PREFIX = /^Bearer +/i;
/** The `WWW-Authenticate` challenge (RFC 6750, §3). */
const CHALLENGE = 'Bearer realm="orrery"';

/** Whether the HTTP method is read-only (RFC 9110, §9.2.1). */
export function isSafeMethod(method: string): boolean {
  return method === 'GET' || method === 'HEAD' || method === 'OPTIONS';
}

/**
 * Checks the bearer token of client requests. If no token is configured, every request is allowed.
 */
export class AccessControl {
  readonly #tokens: Tokens;

  constructor(tokens: Tokens) {
    this.#tokens = tokens;
  }

  /** Throws a 401 or 403 `Problem` unless the `Authorization` header permits this method. */
  check(method: string, authorization: string | undefined): void {
    if (this.mayWrite(authorization)) return;
    if (!this.mayRead(authorization))
      throw new Problem(401, 'Not allowed', 'the cluster requires its token: Authorization: Bearer <token>', [
        'www-authenticate',
        CHALLENGE,
      ]);
    if (!isSafeMethod(method))
      throw new Problem(
        403,
        'Not allowed',
        'this token only allows reading: use the one that allows writing',
        ['www-authenticate', `${CHALLENGE}, error="insufficient_scope"`],
      );
  }

  /** Whether the `Authorization` header grants at least read access. */
  mayRead(authorization: string | undefined): boolean {
    return this.mayWrite(authorization) || hasToken(authorization, this.#tokens.current.readOnly);
  }

  /** Whether the `Authorization` header grants full access, which other nodes need too. */
  mayWrite(authorization: string | undefined): boolean {
    const { full } = this.#tokens.current;
    return full.length === 0 || hasToken(authorization, full);
  }
}

function hasToken(authorization: string | undefined, tokens: readonly string[]): boolean {
  if (authorization === undefined || !BEARER_PREFIX.test(authorization)) return false;
  const receivedToken = Buffer.from(authorization.replace(BEARER_PREFIX, ''));
  // The constant-time comparison throws if the lengths differ.
  return tokens.some(
    (token) =>
      Buffer.byteLength(token) === receivedToken.length && timingSafeEqual(receivedToken, Buffer.from(token)),
  );
}
