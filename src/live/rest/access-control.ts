import { timingSafeEqual } from 'node:crypto';
import type { Configuration } from '../configuration.ts';
import { Problem } from './problem.ts';

/** The name of a scheme may be written in any case (RFC 9110, §11.1). */
const SCHEME = /^Bearer +/i;
/** Source: RFC 6750, §3. */
const CHALLENGE = 'Bearer realm="orrery"';

/** Whether requests with this method change nothing (RFC 9110, §9.2.1). */
export function isSafeMethod(method: string): boolean {
  return method === 'GET' || method === 'HEAD' || method === 'OPTIONS';
}

/**
 * Checks the tokens of requests: `token` allows everything, `readToken` only reading. Without a token everything is allowed.
 */
export class AccessControl {
  readonly #token: Buffer | undefined;
  readonly #readToken: Buffer | undefined;

  constructor({ token, readToken }: Pick<Configuration, 'token' | 'readToken'>) {
    this.#token = token === undefined ? undefined : Buffer.from(token);
    this.#readToken = readToken === undefined ? undefined : Buffer.from(readToken);
  }

  /** @param authorization the header of the request. @throws Problem if the request is not allowed */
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

  /** Whether a client with this header may read. */
  mayRead(authorization: string | undefined): boolean {
    if (this.#token === undefined) return true;
    return hasToken(authorization, this.#token) || hasToken(authorization, this.#readToken);
  }
}

function hasToken(authorization: string | undefined, token: Buffer | undefined): boolean {
  if (token === undefined || authorization === undefined || !SCHEME.test(authorization)) return false;
  const receivedToken = Buffer.from(authorization.replace(SCHEME, ''));
  return receivedToken.length === token.length && timingSafeEqual(receivedToken, token);
}
