import { type RandomStream, sampleBelow } from '../../../../base/lib/random.ts';
import type { NodeId } from '../../../../base/model/ids.ts';
import { withClusterName } from '../../core/membership/membership-message.ts';
import type { Effects } from '../../effect.ts';
import type { Settings } from '../../settings.ts';
import type { DetectorMessage } from '../detector-message.ts';
import type { MemberTable } from './member-table.ts';
import { NO_ACCUSER, RECORD_WORDS } from './record.ts';
import { RumourQueue } from './rumour-queue.ts';
import type { Suspicions } from './suspicions.ts';
import { SPREAD_INSTANCE, swimTimer } from './timers.ts';

/** Keeps these random numbers independent of others from the same stream. Any unique value would do. */
const PEERS_DRAW = 5;
const SPREAD_TIMER = swimTimer(SPREAD_INSTANCE);

/**
 * The dissemination component of SWIM. A "record" is the packed state of one member, and a "rumour" is a
 * changed record that is queued to be passed on.
 *
 * A message starts with the sender's own record. If the receiver is suspected or down, its record comes next,
 * so that it can refute at once (Lifeguard's buddy system, §IV-C). Then come the rumours that have been sent
 * least often. Each is sent `rumourMultiplier` · ⌈log₂(N + 1)⌉ times (SWIM, §4.1). While there are rumours,
 * they are also sent to random peers in dedicated messages.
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

  queueRumour(member: NodeId, effects: Effects): void {
    // A member with the default record has just joined for the first time. If nodes poll the introducers
    // (`introductionTicks`), they learn of it that way.
    if (this.#settings.introductionTicks > 0 && this.#table.hasDefaultRecord(member)) return;
    this.#queue.add(member);
    this.#scheduleSpread(effects);
  }

  /** Sends a message with this node's cluster name. */
  send(to: NodeId, message: DetectorMessage, effects: Effects): void {
    effects.send(to, withClusterName(message, this.#settings.cluster));
  }

  /** Sends a ping (`probe`), an ack (`probed`) or a nack (`not-probed`), with piggybacked records. */
  sendProbeMessage(
    to: NodeId,
    kind: 'probe' | 'probed' | 'not-probed',
    sequence: number,
    effects: Effects,
  ): void {
    this.send(to, { kind, sequence, records: this.takeRecordsFor(to) }, effects);
  }

  /** Returns the records to piggyback on one message to `to`, and counts their rumours as sent. */
  takeRecordsFor(to: NodeId): Int32Array {
    const accusedReceiver = this.#table.isSuspected(to) || this.#table.isDown(to) ? [to] : [];
    return this.#collectRecords([...accusedReceiver, ...this.#takeRumours(1)]);
  }

  /** Returns the packed records of all known members, including those that are down. */
  allRecords(): Int32Array {
    return this.#table.packAllRecords((member) => this.#suspicions.getAccusers(member)[0] ?? NO_ACCUSER);
  }

  /**
   * Returns the records that have changed since `position` in this introducer's `MemberHistory`. Returns all
   * records if there is no position, or the history does not reach back that far.
   */
  recordsSince(position: number | undefined): Int32Array {
    const members = position === undefined ? undefined : this.#table.history?.changedSince(position);
    return members === undefined ? this.allRecords() : this.#collectRecords(members);
  }

  /** Sends the rumours to a few random peers, and schedules another round if any remain. */
  spread(effects: Effects): void {
    this.#isSpreadScheduled = false;
    if (this.#queue.isEmpty) return;
    this.#round += 1;
    const { gossipFanout } = this.#settings;
    const peerIndexes = sampleBelow(
      this.#table.size - 1,
      gossipFanout,
      this.#random,
      this.#round,
      PEERS_DRAW,
    );
    // Count the rumours as sent even without peers, or they would stay queued forever.
    const records = this.#collectRecords(this.#takeRumours(Math.max(1, peerIndexes.length)));
    for (const index of peerIndexes)
      this.send(this.#table.otherAt(index), { kind: 'rumours', records }, effects);
    if (!this.#queue.isEmpty) this.#scheduleSpread(effects);
  }

  #scheduleSpread(effects: Effects): void {
    if (this.#isSpreadScheduled) return;
    this.#isSpreadScheduled = true;
    effects.setTimer(SPREAD_TIMER, this.#settings.rumourIntervalTicks);
  }

  /** Returns the members whose rumours to send next, and counts them as sent `messageCount` times. */
  #takeRumours(messageCount: number): readonly number[] {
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
      // A suspected member gets one record per accuser: a node whose probe it did not answer.
      const accusers = this.#suspicions.getAccusers(member as NodeId);
      if (accusers.length === 0) this.#writeRecord(member, NO_ACCUSER);
      for (const accuser of accusers) this.#writeRecord(member, accuser);
    }
    return this.#buffer.slice(0, this.#bufferedWords);
  }

  /** Appends a record to the buffer, unless this node has not heard about the member since startup. */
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
