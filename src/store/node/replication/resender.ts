import { ChurnMap } from '../../../base/lib/churn-map.ts';
import type { NodeId, RequestId } from '../../../base/model/ids.ts';
import { addTicks, type Tick, ticks } from '../../../base/model/time.ts';
import { compareVersion } from '../../../base/model/version.ts';
import { isReplyToEarlierAttempt } from '../core/coordinator/quorum-write.ts';
import type { Effects } from '../effect.ts';
import type { Message } from '../message.ts';
import type { Settings } from '../settings.ts';
import { TIMERS } from '../timer.ts';

/** A coordinator sends at most this many repeats to a replica that gives no prompt reply in between. */
export const MAX_REPEATS = 64;
/**
 * What a prompt reply adds to a replica's budget. If a share p of the round trips succeeds, a request needs
 * (1 − p) / p repeats and earns 4p, so the budget lasts up to a loss of 37 % in each direction.
 */
export const REPEATS_PER_PROMPT_REPLY = 4;

/** The requests that a coordinator sends for a client, and the kind of the reply to each. */
const REPLY_KINDS: Partial<Record<Message['kind'], Message['kind']>> = {
  fetch: 'fetched',
  replicate: 'replicated',
  store: 'stored',
  prepare: 'promised',
  accept: 'accepted',
  hint: 'hinted',
  scan: 'scanned',
  'scan-range': 'scanned',
  'scan-sparse': 'scanned',
};

interface UnansweredRequest {
  readonly request: RequestId;
  readonly to: NodeId;
  readonly message: Message;
  readonly firstSentAt: Tick;
  readonly dueAt: Tick;
  /** Whether a whole interval has passed without a reply. */
  readonly isOverdue: boolean;
}

/**
 * Sends a coordinator's requests again to the replicas that are silent, every `resendIntervalTicks`.
 *
 * It watches the messages that leave and reach the node, so it serves every consistency level. A repeat is the same
 * message, with its version, epoch and target incarnations. To the protocols it is therefore a duplicated packet,
 * which they tolerate anyway. Repeats end with the operation, or once the replica may have forgotten its first reply
 * (`RecentReplies`).
 *
 * Each replica has a budget of repeats, which only prompt replies refill. A lossy link still delivers many of those.
 * A replica that is overloaded or down delivers none, and soon gets each request only once.
 */
export class Resender {
  readonly #settings: Settings;
  readonly #isOpen: (request: RequestId) => boolean;
  /** The latest request of each operation to each replica, in the order of `dueAt`. */
  readonly #unanswered = new ChurnMap<string, UnansweredRequest>();
  /** How much of each replica's budget is used up. */
  readonly #spentRepeats = new Map<NodeId, number>();
  #isScheduled = false;

  /** @param isOpen returns whether the coordinator still waits for replies to an operation */
  constructor(settings: Settings, isOpen: (request: RequestId) => boolean) {
    this.#settings = settings;
    this.#isOpen = isOpen;
  }

  /** Called for each message to another node. Background repairs have no `request`, and do their own retries. */
  onSent(to: NodeId, message: Message, now: Tick, effects: Effects): void {
    const request = getRequest(message);
    if (request === undefined || REPLY_KINDS[message.kind] === undefined) return;
    if (this.#unanswered.get(formatId(request, to))?.message === message) return;
    this.#enqueue({ request, to, message, firstSentAt: now, isOverdue: false }, now);
    this.#schedule(now, effects);
  }

  onReceived(from: NodeId, message: Message): void {
    const request = getRequest(message);
    if (request === undefined) return;
    const id = formatId(request, from);
    const unanswered = this.#unanswered.get(id);
    if (unanswered === undefined || !isReplyTo(message, unanswered.message)) return;
    this.#unanswered.delete(id);
    if (unanswered.isOverdue) return;
    this.#spentRepeats.set(from, Math.max(0, (this.#spentRepeats.get(from) ?? 0) - REPEATS_PER_PROMPT_REPLY));
  }

  /** A request must not be repeated in another epoch. The protocols send new ones to the new replicas. */
  onEpochChanged(): void {
    this.#unanswered.clear();
  }

  onTimer(now: Tick, effects: Effects): void {
    this.#isScheduled = false;
    for (const [id, unanswered] of [...this.#unanswered.entries()]) {
      const { request, firstSentAt, dueAt } = unanswered;
      if (dueAt > now) break;
      if (this.#isOpen(request) && now - firstSentAt < this.#settings.operationTimeoutTicks)
        this.#repeat(unanswered, now, effects);
      else this.#unanswered.delete(id);
    }
    this.#schedule(now, effects);
  }

  #repeat(unanswered: UnansweredRequest, now: Tick, effects: Effects): void {
    // A copy, because sending stamps the epoch on a message that has so far only been part of a bundle.
    const message = { ...unanswered.message };
    this.#enqueue({ ...unanswered, message, isOverdue: true }, now);
    const spent = this.#spentRepeats.get(unanswered.to) ?? 0;
    if (spent === MAX_REPEATS) return;
    this.#spentRepeats.set(unanswered.to, spent + 1);
    effects.send(unanswered.to, message);
  }

  #enqueue(unanswered: Omit<UnansweredRequest, 'dueAt'>, now: Tick): void {
    const id = formatId(unanswered.request, unanswered.to);
    this.#unanswered.delete(id);
    this.#unanswered.set(id, { ...unanswered, dueAt: addTicks(now, this.#settings.resendIntervalTicks) });
  }

  #schedule(now: Tick, effects: Effects): void {
    const [next] = this.#unanswered.values();
    if (this.#isScheduled || next === undefined) return;
    this.#isScheduled = true;
    effects.setTimer(TIMERS.resend, ticks(next.dueAt - now));
  }
}

function getRequest(message: Message): RequestId | undefined {
  return 'request' in message && typeof message.request === 'number' ? message.request : undefined;
}

function formatId(request: RequestId, replica: NodeId): string {
  return `${request} ${replica}`;
}

/** Returns false for a late reply to an earlier phase, version or ballot of the same operation. */
function isReplyTo(reply: Message, sent: Message): boolean {
  if (sent.kind === 'replicate' && reply.kind === 'replicated')
    return !isReplyToEarlierAttempt(reply, sent.record);
  if (sent.kind === 'prepare' && reply.kind === 'promised')
    return compareVersion(reply.ballot, sent.ballot) === 0;
  if (sent.kind === 'accept' && reply.kind === 'accepted')
    return compareVersion(reply.ballot, sent.record.version) === 0;
  if (sent.kind === 'scan-sparse' && reply.kind === 'scanned-sparse') return reply.attempt === sent.attempt;
  return reply.kind === REPLY_KINDS[sent.kind];
}
