/** The steps of `token-proof.ts` on a peer stream. They come before all other frames, in both directions. */

import { type ClientDuplexStream, Metadata, type ServerDuplexStream, status } from '@grpc/grpc-js';
import { findBearerToken } from '../rest/access-control.ts';
import { answerKnock, Knock, type ListenerAddresses, type ProofSession } from '../token-proof.ts';
import type { Tokens } from '../tokens.ts';
import type { Frame } from './frame.ts';

export const KNOCK_HEADER = 'orrery-knock';
const PURPOSE = 'stream';
/** Whoever has not proved itself in this time is disconnected. */
const PROOF_TIMEOUT_MS = 10_000;

export const WRONG_TOKEN = 'the cluster has another token: give the same --token';
const DIALER_LACKS_TOKEN = 'the cluster has a token, and this node has none: give it the same --token';
const LISTENER_LACKS_TOKEN = 'it has no token, and this node has one: give both the same --token';
const NO_PROOF = 'it does not prove that it knows the token: if it is a node, give it the same --token';
const NEEDS_UPGRADE =
  'it runs 0.14.0 or older, which cannot prove that it knows the token: with the same --token it connects to this node itself; upgrade it';

/** Why a stream's peer is trusted. */
export interface Admission {
  /** The token that the peer knows. Undefined if the cluster has none. */
  readonly token?: string;
  /** Undefined without a token, and for a dialer of 0.14.0, which sends its token. */
  readonly session?: ProofSession;
}

/** Ends a call that a peer has opened. grpc-js takes the status from an emitted error. */
export function refuseCall(call: ServerDuplexStream<Frame, Frame>, code: status, details: string): void {
  call.emit('error', Object.assign(new Error(details), { code, details }));
}

export interface AdmitDialerOptions {
  readonly tokens: Tokens;
  readonly addresses: ListenerAddresses;
  /** Called before the next frame arrives. */
  readonly onAdmitted: (admission: Admission) => void;
  /** Called if the dialer has a token, and this node has none. */
  readonly onTokenMissing: () => void;
}

/** Admits or refuses a node that has opened a stream. Only 0.14.0 and older refuse with UNAUTHENTICATED. */
export function admitDialer(call: ServerDuplexStream<Frame, Frame>, options: AdmitDialerOptions): void {
  const { tokens, addresses, onAdmitted, onTokenMissing } = options;
  const refuse = (details: string): void => refuseCall(call, status.PERMISSION_DENIED, details);
  const [knock, authorization] = [KNOCK_HEADER, 'authorization'].map((name) =>
    call.metadata.get(name)[0]?.toString(),
  );
  const { full } = tokens.current;
  if ((knock ?? authorization) === undefined)
    return full.length === 0 ? onAdmitted({}) : refuse(DIALER_LACKS_TOKEN);
  if (full.length === 0) {
    onTokenMissing();
    return refuse(LISTENER_LACKS_TOKEN);
  }
  if (knock === undefined) {
    const token = findBearerToken(authorization, full);
    return token === undefined ? refuse(WRONG_TOKEN) : onAdmitted({ token });
  }
  const answer = answerKnock(knock, full, addresses);
  if (answer === undefined) return refuse(WRONG_TOKEN);
  const { challenge, session } = answer;
  const timer = setTimeout(() => refuse('this node has not proved its token in time'), PROOF_TIMEOUT_MS);
  call.once('close', () => clearTimeout(timer));
  call.once('data', ({ proof = '' }: Frame) => {
    clearTimeout(timer);
    if (!call.writable) return;
    if (!session.isProof(proof, PURPOSE) || !tokens.isValid(session.token)) return refuse(WRONG_TOKEN);
    onAdmitted({ token: session.token, session });
  });
  call.write({ proof: challenge });
}

/** `reason` is shown after the dialed address, so "it" is the listener. */
export type DialOutcome =
  | { readonly kind: 'admitted'; readonly admission: Admission }
  | { readonly kind: 'relayed'; readonly advertised: string }
  | { readonly kind: 'refused' | 'older-release'; readonly reason: string }
  | { readonly kind: 'failed'; readonly error: Error };

/**
 * Opens a call, and has the node at `address` prove itself.
 * @param onOutcome called once, before the next frame arrives. It must cancel a call that is not admitted.
 */
export function admitListener(
  openCall: (metadata: Metadata) => ClientDuplexStream<Frame, Frame>,
  address: string,
  tokens: Tokens,
  onOutcome: (call: ClientDuplexStream<Frame, Frame>, outcome: DialOutcome) => void,
): void {
  const metadata = new Metadata();
  if (tokens.own === undefined) return onOutcome(openCall(metadata), { kind: 'admitted', admission: {} });
  const knock = new Knock(tokens.own);
  metadata.set(KNOCK_HEADER, knock.text);
  const call = openCall(metadata);
  let isSettled = false;
  const settle = (outcome: DialOutcome): void => {
    if (isSettled) return;
    isSettled = true;
    clearTimeout(timer);
    onOutcome(call, outcome);
  };
  const timer = setTimeout(() => settle({ kind: 'refused', reason: 'it does not reply' }), PROOF_TIMEOUT_MS);
  call.on('error', (error) =>
    settle(
      'code' in error && error.code === status.UNAUTHENTICATED
        ? { kind: 'older-release', reason: NEEDS_UPGRADE }
        : { kind: 'failed', error },
    ),
  );
  call.once('end', () => settle({ kind: 'refused', reason: NO_PROOF }));
  call.once('data', ({ proof: challenge = '' }: Frame) => {
    const verdict = knock.checkChallenge(challenge, { named: address, socket: call.getPeer() });
    if (verdict.kind === 'unproven') return settle({ kind: 'refused', reason: NO_PROOF });
    if (verdict.kind === 'relayed') return settle(verdict);
    const { session } = verdict;
    if (!tokens.isValid(session.token)) return settle({ kind: 'refused', reason: WRONG_TOKEN });
    if (!isSettled) call.write({ proof: session.createProof(PURPOSE) });
    settle({ kind: 'admitted', admission: { token: session.token, session } });
  });
}
