/** Messages that the version of a peer would not understand, and the replies that are given on its behalf. */
import type { Message } from '../../node/message.ts';
import type { Hello } from './frame.ts';

export function isUnderstood(message: Message, hello: Hello | undefined): boolean {
  switch (message.kind) {
    case 'bundle':
      return message.messages.every((part) => isUnderstood(part, hello));
    case 'limited':
    case 'oversized':
      return hello?.readLimits === true;
    case 'scan-range':
      return hello?.scansRanges === true;
    case 'claim':
      return hello?.nonce !== undefined;
    case 'date-wanted':
    case 'retire':
      return hello?.datesAndFloors === true;
    default:
      return true;
  }
}

/** Returns undefined if the message counts as lost. */
export function createReplyOnBehalf(message: Message): Message | undefined {
  switch (message.kind) {
    // The accepted connection counts as a grant.
    case 'claim': {
      const { claimant } = message;
      return { kind: 'claimed', claimant, verdict: 'granted', newestIncarnation: claimant.incarnation };
    }
    // The peer's clock counts as agreeing.
    case 'date-wanted':
      return { kind: 'date', askedAt: message.askedAt, date: message.askedAt };
    // The peer has no ballot floor, so replicas keep their promises. But a ring change does not wait for it.
    case 'retire': {
      const { incarnation, round, keys } = message;
      return keys.length === 0 ? { kind: 'retired', incarnation, round, held: [] } : undefined;
    }
    default:
      return undefined;
  }
}

/** The least difference that a node can be set to tolerate. */
const MIN_SKEW_MS = 1_000;

/** Returns what a peer up to 0.6.0 gets instead. It would leap to its system clock if it saw a guess that differs. */
export function translateDate(message: Message): Message | undefined {
  if (message.kind === 'cluster-date') return { ...message, kind: 'date' };
  return message.kind === 'date' && Math.abs(message.date - message.askedAt) > MIN_SKEW_MS
    ? undefined
    : message;
}
