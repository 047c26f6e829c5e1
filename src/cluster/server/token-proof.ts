/**
 * How two nodes prove to each other that they know a token, without sending it. All three steps use one connection.
 *
 * 1. The dialer sends a *knock*: its nonce, with an HMAC under its token. Whoever has no knock gets nothing from a
 *    listener against which to test guesses.
 * 2. The listener finds that token among its own, and derives a session key from it and both nonces. Its *challenge*
 *    is its nonce and its addresses, sealed with AES-GCM, which is also its proof.
 * 3. If those addresses are where it has connected to, the dialer sends its *proof*, an HMAC under the session key.
 *
 * Each side's fresh nonce prevents a replay, and the label of each HMAC a reflection. The addresses expose a stranger
 * who relays the steps to a real node. Only TLS protects what follows the steps.
 */

import { createCipheriv, createDecipheriv, createHmac, randomBytes, timingSafeEqual } from 'node:crypto';
import { attempt } from '../../base/lib/attempt.ts';

const NONCE_BYTES = 16;
const CIPHER = 'aes-256-gcm';
const TAG_BYTES = 16;
/** Each key seals only one text, so a constant is safe (NIST SP 800-38D, §8). */
const INITIALIZATION_VECTOR = Buffer.alloc(12);

/** Two names for the listener's end of a connection, as one of the two sides sees it. */
export interface ListenerAddresses {
  /** The `host:port` that the listener advertises, or that the dialer has dialed. */
  readonly named: string;
  /** The `ip:port` of the socket. */
  readonly socket: string;
}

/** What both sides of one connection know after the challenge. */
export class ProofSession {
  readonly token: string;
  readonly #key: Buffer;

  constructor(token: string, dialerNonce: Buffer, listenerNonce: Buffer) {
    this.token = token;
    this.#key = sign(token, 'orrery session', dialerNonce, listenerNonce);
  }

  /** Returns 32 bytes that only these two sides can compute, and that reveal nothing about other labels. */
  derive(label: string): Buffer {
    return sign(this.#key, label);
  }

  /** @param purpose what the dialer wants to do on the connection */
  createProof(purpose: string): string {
    return this.derive(`dialer ${purpose}`).toString('base64url');
  }

  isProof(proof: string, purpose: string): boolean {
    return isEqualSecret(Buffer.from(proof), Buffer.from(this.createProof(purpose)));
  }
}

export type ChallengeVerdict =
  | { readonly kind: 'proven'; readonly session: ProofSession }
  /** A node with the token has answered, but through a relay, which may be a proxy or a stranger. */
  | { readonly kind: 'relayed'; readonly advertised: string }
  | { readonly kind: 'unproven' };

/** The dialer's side of one connection. */
export class Knock {
  readonly text: string;
  readonly #token: string;
  readonly #nonce = randomBytes(NONCE_BYTES);

  constructor(token: string) {
    this.#token = token;
    this.text = Buffer.concat([this.#nonce, signKnock(token, this.#nonce)]).toString('base64url');
  }

  checkChallenge(challenge: string, dialed: ListenerAddresses): ChallengeVerdict {
    const bytes = Buffer.from(challenge, 'base64url');
    const session = new ProofSession(this.#token, this.#nonce, bytes.subarray(0, NONCE_BYTES));
    const text = unseal(session.derive('listener'), bytes.subarray(NONCE_BYTES));
    if (text === undefined) return { kind: 'unproven' };
    const [advertised = '', socket = ''] = text.split(' ');
    const isDirect = advertised === dialed.named || normalize(socket) === normalize(dialed.socket);
    return isDirect ? { kind: 'proven', session } : { kind: 'relayed', advertised };
  }
}

/** The listener's side. Returns undefined if the knock was made with none of `tokens`. */
export function answerKnock(
  knock: string,
  tokens: readonly string[],
  { named, socket }: ListenerAddresses,
): { readonly challenge: string; readonly session: ProofSession } | undefined {
  const bytes = Buffer.from(knock, 'base64url');
  const [dialerNonce, signature] = [bytes.subarray(0, NONCE_BYTES), bytes.subarray(NONCE_BYTES)];
  const token = tokens.find((candidate) => isEqualSecret(signature, signKnock(candidate, dialerNonce)));
  if (token === undefined) return undefined;
  const nonce = randomBytes(NONCE_BYTES);
  const session = new ProofSession(token, dialerNonce, nonce);
  const sealed = seal(session.derive('listener'), `${named} ${socket}`);
  return { challenge: Buffer.concat([nonce, sealed]).toString('base64url'), session };
}

/** Compares in constant time. */
export function isEqualSecret(a: Buffer, b: Buffer): boolean {
  return a.length === b.length && timingSafeEqual(a, b);
}

function signKnock(token: string, nonce: Buffer): Buffer {
  return sign(token, 'orrery knock', nonce);
}

function sign(key: string | Buffer, label: string, ...nonces: readonly Buffer[]): Buffer {
  return createHmac('sha256', key).update(`${label}\n`).update(Buffer.concat(nonces)).digest();
}

function seal(key: Buffer, text: string): Buffer {
  const cipher = createCipheriv(CIPHER, key, INITIALIZATION_VECTOR);
  const encrypted = Buffer.concat([cipher.update(text), cipher.final()]);
  return Buffer.concat([cipher.getAuthTag(), encrypted]);
}

/** Returns undefined unless `sealed` was made with this key. */
function unseal(key: Buffer, sealed: Buffer): string | undefined {
  const decipher = createDecipheriv(CIPHER, key, INITIALIZATION_VECTOR, { authTagLength: TAG_BYTES });
  return attempt(() => {
    decipher.setAuthTag(sealed.subarray(0, TAG_BYTES));
    return Buffer.concat([decipher.update(sealed.subarray(TAG_BYTES)), decipher.final()]).toString();
  });
}

/** Libraries differ in the brackets around IPv6, and a listener on `::` sees IPv4 as mapped (RFC 4291, §2.5.5.2). */
function normalize(socketAddress: string): string {
  return socketAddress.replace(/[[\]]/g, '').replace(/^::ffff:(?=\d+\.)/, '');
}
