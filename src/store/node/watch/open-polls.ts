import type { Key, NodeId, RequestId } from '../../../base/model/ids.ts';
import type { KeyQuorum } from '../core/ring/key-quorum.ts';
import type { Effects } from '../effect.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Peek, Peeked, PeekSource, PeekWindows } from './peek-windows.ts';
import { countCharacters, FULL_REPLY_CHARACTERS } from './peek-windows.ts';
import { type ConfirmedRecord, QuorumPoll } from './quorum-poll.ts';

interface PolledKey {
  readonly poll: number;
  readonly quorum: KeyQuorum;
  readonly tally: QuorumPoll;
  readonly unasked: Set<NodeId>;
  readonly silent: Set<NodeId>;
  /** Whether a reply has left the key out: the real one was lost, or the replica's disk is damaged. */
  wasLeftOut: boolean;
  /** Whether an interval has ended since its poll began. */
  isOverdue: boolean;
}

/**
 * The keys whose records one watch has asked for. No timeout closes a key that still lacks the replies of a quorum.
 * Invariant: a key is in one poll at a time, and only replies with the number of that poll count for it.
 */
export class OpenPolls implements PeekSource {
  readonly #watch: RequestId;
  readonly #view: RingView;
  readonly #windows: PeekWindows;
  readonly #keys = new Map<Key, PolledKey>();
  lastPoll = 0;

  constructor(watch: RequestId, view: RingView, windows: PeekWindows) {
    this.#watch = watch;
    this.#view = view;
    this.#windows = windows;
  }

  get polled(): ReadonlyMap<Key, unknown> {
    return this.#keys;
  }

  /** Whether the next poll should wait. An overdue key holds up no others. */
  get isBusy(): boolean {
    return [...this.#keys.values()].some((polled) => !polled.isOverdue && this.#expectsReply(polled));
  }

  begin(keys: readonly Key[], effects: Effects): void {
    const poll = ++this.lastPoll;
    const replicas = new Set<NodeId>();
    for (const key of keys) {
      const quorum = this.#view.getQuorum(key, 'larger');
      const [unasked, silent] = [new Set(quorum.replicas), new Set(quorum.replicas)];
      const tally = new QuorumPoll([key], () => quorum);
      this.#keys.set(key, { poll, quorum, tally, unasked, silent, wasLeftOut: false, isOverdue: false });
      for (const replica of quorum.replicas) replicas.add(replica);
    }
    for (const replica of replicas) this.#windows.enqueue(replica, this, effects);
  }

  takePeek(replica: NodeId): Peek | undefined {
    const poll = [...this.#keys.values()].find(({ unasked }) => unasked.has(replica))?.poll;
    if (poll === undefined) return undefined;
    const keys: Key[] = [];
    for (const [key, polled] of this.#keys)
      if (polled.poll === poll && polled.unasked.delete(replica)) keys.push(key);
    return { kind: 'peek', watch: this.#watch, poll, keys };
  }

  /** Counts a reply. Closes and returns the records that it confirms, and the keys for which it had no room. */
  addReply(from: NodeId, reply: Peeked): { confirmed: ConfirmedRecord[]; cutKeys: Key[] } {
    const confirmed: ConfirmedRecord[] = [];
    const cutKeys: Key[] = [];
    for (const [key, polled] of this.#keys) {
      if (polled.poll !== reply.poll) continue;
      const records = reply.records.filter((record) => record.key === key);
      confirmed.push(...polled.tally.addReply(from, records, reply.absentKeys));
      if (!polled.silent.delete(from) || records.length > 0 || reply.absentKeys.includes(key)) continue;
      polled.wasLeftOut = true;
      if (countCharacters(reply) >= FULL_REPLY_CHARACTERS) cutKeys.push(key);
    }
    for (const key of [...cutKeys, ...confirmed.map((record) => record.key)]) this.#keys.delete(key);
    return { confirmed, cutKeys };
  }

  markOverdue(): void {
    for (const polled of this.#keys.values()) polled.isOverdue = true;
  }

  /** Closes and returns the keys for which a new poll is more likely to find a quorum than the missing replies are. */
  closeUndecided(changedKeys: ReadonlySet<Key>): readonly Key[] {
    const closedKeys: Key[] = [];
    for (const [key, polled] of this.#keys) {
      const { quorum, silent, wasLeftOut, isOverdue } = polled;
      const needsMoreReplies = quorum.isImpossibleWithout([...silent]);
      const hasLostReplicas = quorum.isImpossible || [...silent].some((node) => !this.#view.isMember(node));
      const hasStaleReplies = wasLeftOut || changedKeys.has(key);
      const isUndecided = needsMoreReplies
        ? isOverdue && hasLostReplicas
        : !this.#expectsReply(polled) || (isOverdue && hasStaleReplies);
      if (isUndecided) closedKeys.push(key);
    }
    for (const key of closedKeys) this.#keys.delete(key);
    return closedKeys;
  }

  closeAll(): readonly Key[] {
    const keys = [...this.#keys.keys()];
    this.#keys.clear();
    this.#windows.remove(this);
    return keys;
  }

  #expectsReply({ silent }: PolledKey): boolean {
    return [...silent].some((replica) => this.#view.isMember(replica) && !this.#view.isSuspected(replica));
  }
}
