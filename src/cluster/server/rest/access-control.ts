import type { IncomingMessage } from 'node:http';
import { isIP } from 'node:net';
import { splitAddress } from '../address.ts';
import type { Configuration } from '../configuration.ts';
import { isEqualSecret } from '../token-proof.ts';
import type { Tokens } from '../tokens.ts';
import { Problem } from './problem.ts';

/** Authentication scheme names are case-insensitive (RFC 9110, §11.1). */
const BEARER_PREFIX = /^Bearer +/i;
/** The `WWW-Authenticate` challenge (RFC 6750, §3). */
const CHALLENGE = 'Bearer realm="orrery"';
/** All browsers name themselves so, and a page cannot change that without a preflight. PowerShell imitates them. */
const BROWSER_AGENT = /^Mozilla\/(?!.*PowerShell\/)/;
/** No site can own these names (RFC 6761, §6.3). */
const LOCAL_NAME = /(^|\.)localhost\.?$/;

type SentRequest = Pick<IncomingMessage, 'method' | 'headers'>;

/** Whether the HTTP method is read-only (RFC 9110, §9.2.1). */
export function isSafeMethod(method: string): boolean {
  return method === 'GET' || method === 'HEAD' || method === 'OPTIONS';
}

/** The settings that decide under which host names a server without a token answers. */
export type HostSettings = Partial<Pick<Configuration, 'listen' | 'advertise' | 'insecure'>>;

/** Checks the bearer token of client requests. Without a token, it admits all programs, but no foreign web page. */
export class AccessControl {
  readonly #tokens: Tokens;
  readonly #hostNames: readonly string[] | 'any';

  constructor(tokens: Tokens, { listen, advertise, insecure }: HostSettings = {}) {
    this.#tokens = tokens;
    const names = [listen, advertise].flatMap((address) =>
      address === undefined ? [] : splitAddress(address).host.toLowerCase(),
    );
    this.#hostNames = insecure === true ? 'any' : names;
  }

  /**
   * Returns the refusal of a request that a page of another site may have made a browser send. A browser sends a
   * POST or opens a WebSocket without a preflight, and a site can point its own name at this machine (DNS
   * rebinding). With a token neither matters, since the page does not know it.
   * @param method what the request does, which for some routes is not the method that it was sent with
   */
  findSiteProblem(method: string, request: SentRequest): Problem | undefined {
    if (this.#tokens.current.full.length > 0) return undefined;
    const { host } = request.headers;
    if (host !== undefined && !this.#isOwnHost(host))
      return new Problem(
        403,
        'Foreign host name',
        `${host} is not a name of this server: use its IP address or localhost, or start it with --token or --insecure, or give a node that name with --advertise`,
      );
    if (!isFromOtherSite(method, request)) return undefined;
    const detail =
      'pages of other sites may not use this cluster: send the request from a program, or start the cluster with --token';
    return new Problem(403, 'Cross-site request', detail);
  }

  #isOwnHost(host: string): boolean {
    const name = host.toLowerCase().replace(/:\d*$/, '');
    if (this.#hostNames === 'any' || this.#hostNames.includes(name)) return true;
    return LOCAL_NAME.test(name) || isIP(name.replace(/^\[|\]$/g, '')) !== 0;
  }

  /** Throws a 401 or 403 `Problem` unless the `Authorization` header permits this method. */
  check(method: string, authorization: string | undefined): void {
    const problem = this.#findTokenProblem(method, authorization);
    if (problem !== undefined) throw problem;
  }

  /** Calls `onRevoked` if `check` stops passing before `stream` closes. */
  watchToken(
    method: string,
    authorization: string | undefined,
    stream: { once(event: 'close', listener: () => void): unknown },
    onRevoked: (problem: Problem) => void,
  ): void {
    if (!this.#tokens.canChange) return;
    const stop = this.#tokens.onReloaded(() => {
      const problem = this.#findTokenProblem(method, authorization);
      if (problem === undefined) return;
      stop();
      onRevoked(problem);
    });
    stream.once('close', stop);
  }

  #findTokenProblem(method: string, authorization: string | undefined): Problem | undefined {
    if (this.mayWrite(authorization)) return undefined;
    if (!this.mayRead(authorization))
      return new Problem(
        401,
        'Not allowed',
        'the cluster requires its token: Authorization: Bearer <token>',
        ['www-authenticate', CHALLENGE],
      );
    if (isSafeMethod(method)) return undefined;
    return new Problem(
      403,
      'Not allowed',
      'this token only allows reading: use the one that allows writing',
      ['www-authenticate', `${CHALLENGE}, error="insufficient_scope"`],
    );
  }

  /** Whether the `Authorization` header grants at least read access. */
  mayRead(authorization: string | undefined): boolean {
    const { readOnly } = this.#tokens.current;
    return this.mayWrite(authorization) || findBearerToken(authorization, readOnly) !== undefined;
  }

  /** Whether the `Authorization` header grants full access. */
  mayWrite(authorization: string | undefined): boolean {
    const { full } = this.#tokens.current;
    return full.length === 0 || findBearerToken(authorization, full) !== undefined;
  }
}

function isFromOtherSite(method: string, { method: sentMethod = 'GET', headers }: SentRequest): boolean {
  const { host, origin, referer = '', 'sec-fetch-site': site, 'sec-fetch-mode': mode } = headers;
  const isOwn = (url: string): boolean => host !== undefined && url.split('/')[2] === host.toLowerCase();
  // The browser's own verdict also holds behind a proxy that rewrites `Host`.
  if (site === 'same-origin') return false;
  if (origin !== undefined) return !isOwn(origin);
  // An image or a script has no `Origin`. `none` means that the user typed the URL, and a link may lead to a read.
  if (site !== undefined) return site !== 'none' && !(mode === 'navigate' && isSafeMethod(method));
  // Over plain HTTP, only the usual names of loopback get `Sec-Fetch-Site` (Fetch Metadata, §3).
  // A browser sends `Origin` with every method but GET and HEAD (Fetch, §3.2).
  const isHiddenWrite = isSafeMethod(sentMethod) && !isSafeMethod(method);
  return isHiddenWrite && BROWSER_AGENT.test(headers['user-agent'] ?? '') && !isOwn(referer);
}

/** Returns the one of `tokens` that an `Authorization` header has. */
export function findBearerToken(
  authorization: string | undefined,
  tokens: readonly string[],
): string | undefined {
  if (authorization === undefined || !BEARER_PREFIX.test(authorization)) return undefined;
  const receivedToken = Buffer.from(authorization.replace(BEARER_PREFIX, ''));
  return tokens.find((token) => isEqualSecret(receivedToken, Buffer.from(token)));
}
