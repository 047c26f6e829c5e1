import type { RandomStream } from '../../../lib/random.ts';
import { sampleBelow } from '../../../lib/random.ts';
import type { Effects } from '../../effect.ts';
import type { NodeId } from '../../ids.ts';
import type { Settings } from '../../settings.ts';
import type { MembershipMessage } from '../membership-message.ts';
import { withClusterName } from '../membership-message.ts';
import type { MemberTable } from './member-table.ts';
import { NO_ACCUSER, RECORD_WORDS } from './record.ts';
import { RumourQueue } from './rumour-queue.ts';
import type { Suspicions } from './suspicions.ts';
import { SPREAD_INSTANCE, swimTimer } from './timers.ts';

/** An argument to `draw` that keeps these random numbers independent of others from the same stream. */
const PEERS_DRAW = 5;
const SPREAD_TIMER = swimTimer(SPREAD_INSTANCE);

/**
 * The dissemination component of SWIM: chooses the member records to piggyback on each message.
 *
 * A message starts with the sender's own record. If the receiver is suspected or down, its record comes next,
 * so that it can refute at once (Lifeguard's buddy system, §IV-C). Then come the queued updates ("news") that
 * have been sent least often. Each update is sent λ · ⌈log₂(N + 1)⌉ times (SWIM, §4.1). While updates are
 * queued, they are also sent to random peers in dedicated messages.
 */
export class Gossip {
  readonly #settings: Settings;
  readonly #table: MemberTable;
  readonly #suspicions: Suspicions;
  readonly #random: RandomStream;
  readonly #queue = new RumourQueue();
  /** A reusable scratch buffer for the records of one message. */
  #buffer = new Int32Array(8 * RECORD_WORDS);
  #bufferedWords = 0;
  #isSpreadScheduled = false;
  #round = 0;

  constructor(settings: Settings, table: MemberTable, suspicions: Suspicions, random: RandomStream) {
    this.#settings = settings;
    this.#table = table;
    this.#suspicions = suspicions;
    this.#random = random;
  }

  /**
   * Queues a member's record for dissemination. With `introductionTicks`, first-time joins are not gossiped,
   * because nodes poll the introducers for those.
   */
  queueNews(member: NodeId, effects: Effects): void {
    if (this.#settings.introductionTicks > 0 && this.#table.hasDefaultRecord(member)) return;
    this.#queue.add(member);
    if (this.#isSpreadScheduled) return;
    this.#isSpreadScheduled = true;
    effects.setTimer(SPREAD_TIMER, this.#settings.rumourIntervalTicks);
  }

  send(to: NodeId, message: MembershipMessage, effects: Effects): void {
    effects.send(to, withClusterName(message, this.#settings.cluster));
  }

  /** Returns the packed records to piggyback on a message to `to`. */
  recordsFor(to: NodeId): Int32Array {
    const accusedReceiver = this.#table.isSuspected(to) || this.#table.isDown(to) ? [to] : [];
    const news = this.#takeNews(1); // Piggybacked on one message.
    return this.#collectRecords([...accusedReceiver, ...news]);
  }

  /** Returns the packed records of all known members, including those that are down. */
  allRecords(): Int32Array {
    return this.#table.packAllRecords((member) => this.#suspicions.getAccusers(member)[0] ?? NO_ACCUSER);
  }

  /**
   * Returns the records that have changed since `position` in this introducer's history. Returns all records
   * if there is no position, or the history does not reach back that far.
   */
  recordsSince(position: number | undefined): Int32Array {
    const members = position === undefined ? undefined : this.#table.history?.changedSince(position);
    return members === undefined ? this.allRecords() : this.#collectRecords(members);
  }

  /** Sends the queued updates to a few random peers, and schedules another round if any remain. */
  spread(effects: Effects): void {
    this.#isSpreadScheduled = false;
    if (this.#queue.isEmpty) return;
    this.#round += 1;
    const otherCount = this.#table.size - 1;
    const peerIndexes = sampleBelow(
      otherCount,
      this.#settings.gossipFanout,
      this.#random,
      this.#round,
      PEERS_DRAW,
    );
    // Count the updates as sent even without peers, or they would stay queued forever.
    const records = this.#collectRecords(this.#takeNews(Math.max(1, peerIndexes.length)));
    for (const index of peerIndexes)
      this.send(this.#table.other(index), { kind: 'rumours', records }, effects);
    if (this.#queue.isEmpty) return;
    this.#isSpreadScheduled = true;
    effects.setTimer(SPREAD_TIMER, this.#settings.rumourIntervalTicks);
  }

  /** Returns the members whose updates to send next, and counts them as sent `messageCount` times. */
  #takeNews(messageCount: number): readonly number[] {
    const { rumoursPerMessage, rumourMultiplier } = this.#settings;
    // ⌈log₂(N + 1)⌉ is the bit length of N.
    const logOfSize = 32 - Math.clz32(this.#table.size);
    return this.#queue.take(rumoursPerMessage, messageCount, rumourMultiplier * logOfSize);
  }

  /** Packs this node's own record, followed by the records of `members`. */
  #collectRecords(members: readonly number[]): Int32Array {
    const { self } = this.#table;
    this.#bufferedWords = 0;
    this.#writeRecord(self, NO_ACCUSER);
    for (const member of members) {
      if (member === self) continue;
      // A suspected member gets one record per accuser.
      const accusers = this.#suspicions.getAccusers(member as NodeId);
      if (accusers.length === 0) this.#writeRecord(member, NO_ACCUSER);
      for (const accuser of accusers) this.#writeRecord(member, accuser);
    }
    return this.#buffer.slice(0, this.#bufferedWords);
  }

  #writeRecord(member: number, accuser: number): void {
    if (this.#bufferedWords === this.#buffer.length) {
      const grownBuffer = new Int32Array(2 * this.#buffer.length);
      grownBuffer.set(this.#buffer);
      this.#buffer = grownBuffer;
    }
    if (this.#table.packRecord(member, accuser, this.#buffer, this.#bufferedWords))
      this.#bufferedWords += RECORD_WORDS;
  }
}
