/**
 * The steps of `token-proof.ts` over HTTP, for the requests of other nodes and the controller. A first request has
 * the knock, and gets the challenge with status 401. The real request follows on that connection, with the proof.
 */

import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import { answerKnock, type ProofSession } from '../token-proof.ts';
import type { Tokens } from '../tokens.ts';
import { Problem } from './problem.ts';

/** How the values of `Authorization` and `WWW-Authenticate` begin. */
export const KNOCK_PREFIX = 'Orrery-Knock ';
export const CHALLENGE_PREFIX = 'Orrery-Challenge ';
export const PROOF_PREFIX = 'Orrery-Proof ';

/** The listener's side. */
export class PeerRequests {
  readonly #tokens: Tokens;
  readonly #advertised: string;
  readonly #sessions = new WeakMap<Socket, ProofSession>();

  constructor(tokens: Tokens, advertised: string) {
    this.#tokens = tokens;
    this.#advertised = advertised;
  }

  /**
   * Returns the request's `Authorization` header. In place of a valid proof, that has the token which was proved.
   * @param method what the request does. A proof holds for one method, so that a forwarded read cannot write.
   * @throws Problem with the challenge, for a valid knock
   */
  resolveAuthorization(
    { headers: { authorization }, socket }: IncomingMessage,
    method: string,
  ): string | undefined {
    if (authorization?.startsWith(KNOCK_PREFIX)) this.#challenge(authorization, socket);
    if (!authorization?.startsWith(PROOF_PREFIX)) return authorization;
    const session = this.#sessions.get(socket);
    this.#sessions.delete(socket);
    const isProven = session?.isProof(authorization.slice(PROOF_PREFIX.length), method);
    return isProven ? `Bearer ${session?.token}` : undefined;
  }

  #challenge(authorization: string, socket: Socket): void {
    const addresses = { named: this.#advertised, socket: `${socket.localAddress}:${socket.localPort}` };
    const answer = answerKnock(
      authorization.slice(KNOCK_PREFIX.length),
      this.#tokens.current.full,
      addresses,
    );
    if (answer === undefined) return;
    this.#sessions.set(socket, answer.session);
    const headers = ['www-authenticate', CHALLENGE_PREFIX + answer.challenge];
    throw new Problem(401, 'Not allowed', 'send the request with the proof for this challenge', headers);
  }
}
