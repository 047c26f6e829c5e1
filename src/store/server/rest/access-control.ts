import { timingSafeEqual } from 'node:crypto';
import type { Configuration } from '../configuration.ts';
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
 * Checks the bearer token of client requests. `token` grants full access and `readToken` read-only access. If
 * no token is configured, every request is allowed.
 */
export class AccessControl {
  readonly #token: Buffer | undefined;
  readonly #readToken: Buffer | undefined;

  constructor({ token, readToken }: Pick<Configuration, 'token' | 'readToken'>) {
    this.#token = token === undefined ? undefined : Buffer.from(token);
    this.#readToken = readToken === undefined ? undefined : Buffer.from(readToken);
  }

  /** Throws a 401 or 403 `Problem` unless the `Authorization` header permits this method. */
  check(method: string, authorization: string | undefined): void {
    if (this.#token === undefined || hasToken(authorization, this.#token)) return;
    if (!hasToken(authorization, this.#readToken))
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
    if (this.#token === undefined) return true;
    return hasToken(authorization, this.#token) || hasToken(authorization, this.#readToken);
  }
}

function hasToken(authorization: string | undefined, token: Buffer | undefined): boolean {
  if (token === undefined || authorization === undefined || !BEARER_PREFIX.test(authorization)) return false;
  const receivedToken = Buffer.from(authorization.replace(BEARER_PREFIX, ''));
  // The constant-time comparison throws if the lengths differ.
  return receivedToken.length === token.length && timingSafeEqual(receivedToken, token);
}
