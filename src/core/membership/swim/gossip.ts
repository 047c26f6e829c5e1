import type { RandomStream } from '../../../lib/random.ts';
import { sampleBelow } from '../../../lib/random.ts';
import type { Effects } from '../../effect.ts';
import type { NodeId } from '../../ids.ts';
import type { Settings } from '../../settings.ts';
import type { MembershipMessage } from '../membership-message.ts';
import { withClusterName } from '../membership-message.ts';
import type { MemberTable } from './member-table.ts';
import { RECORD_WORDS } from './record.ts';
import { RumourQueue } from './rumour-queue.ts';
import type { Suspicions } from './suspicions.ts';
import { SPREAD, swimTimer } from './timers.ts';

/** A coordinate that distinguishes these random numbers from others in the stream of the node. */
const PEERS_DRAW = 5;
const SPREAD_TIMER = swimTimer(SPREAD);

/**
 * The dissemination component of SWIM: chooses the member records that each message carries, and spreads news.
 *
 * Every message begins with the sender's own record. If the receiver is suspected or down here, its record comes next,
 * so that it is the first to know (buddy system, Lifeguard, §IV-C). Then comes the news that was sent least often. Each
 * piece is sent λ · ⌈log₂(N + 1)⌉ times in all (SWIM, §4.1). As long as there is news, some random peers also get it in
 * messages of its own.
 */
export class Gossip {
  readonly #settings: Settings;
  readonly #table: MemberTable;
  readonly #suspicions: Suspicions;
  readonly #random: RandomStream;
  readonly #queue = new RumourQueue();
  /** The records of one message, while they are collected. */
  #buffer = new Int32Array(8 * RECORD_WORDS);
  #bufferedWords = 0;
  #isSpreading = false;
  #round = 0;

  constructor(settings: Settings, table: MemberTable, suspicions: Suspicions, random: RandomStream) {
    this.#settings = settings;
    this.#table = table;
    this.#suspicions = suspicions;
    this.#random = random;
  }

  /**
   * Queues news of a member. With `introductionTicks`, news of a member in its first incarnation is not gossiped,
   * because nodes ask introducers for new members.
   */
  queueNews(member: NodeId, effects: Effects): void {
    if (this.#settings.introductionTicks > 0 && this.#table.hasDefaultRecord(member)) return;
    this.#queue.add(member);
    if (this.#isSpreading) return;
    this.#isSpreading = true;
    effects.setTimer(SPREAD_TIMER, this.#settings.rumourIntervalTicks);
  }

  send(to: NodeId, message: MembershipMessage, effects: Effects): void {
    effects.send(to, withClusterName(message, this.#settings.cluster));
  }

  /** The records that a message to this node carries. */
  recordsFor(to: NodeId): Int32Array {
    const receiver = this.#table.isSuspected(to) || this.#table.isDown(to) ? [to] : [];
    return this.#collectRecords([...receiver, ...this.#takeNews(1)]);
  }

  /** Records of all known members, including those that are down. */
  allRecords(): Int32Array {
    return this.#table.records((member) => this.#suspicions.getAccusers(member)[0] ?? 0);
  }

  /**
   * Records of all members with news since this position in the introducer's history, or of all known members if it
   * does not reach back so far.
   */
  recordsSince(point: number | undefined): Int32Array {
    const members = point === undefined ? undefined : this.#table.history?.since(point);
    return members === undefined ? this.allRecords() : this.#collectRecords(members);
  }

  /** Sends the news to some random peers, and schedules the next round if news is left. */
  spread(effects: Effects): void {
    this.#isSpreading = false;
    if (this.#queue.isEmpty) return;
    this.#round += 1;
    const others = this.#table.size - 1;
    const peers = sampleBelow(others, this.#settings.gossipFanout, this.#random, this.#round, PEERS_DRAW);
    const records = this.#collectRecords(this.#takeNews(Math.max(1, peers.length)));
    for (const index of peers) this.send(this.#table.other(index), { kind: 'rumours', records }, effects);
    if (this.#queue.isEmpty) return;
    this.#isSpreading = true;
    effects.setTimer(SPREAD_TIMER, this.#settings.rumourIntervalTicks);
  }

  #takeNews(copies: number): readonly number[] {
    const { rumoursPerMessage, rumourMultiplier } = this.#settings;
    const doublings = 32 - Math.clz32(this.#table.size);
    return this.#queue.take(rumoursPerMessage, copies, rumourMultiplier * doublings);
  }

  #collectRecords(members: readonly number[]): Int32Array {
    const { self } = this.#table;
    this.#bufferedWords = 0;
    this.#writeRecord(self, 0);
    for (const member of members) {
      if (member === self) continue;
      // A suspected member has a record for each accuser, all others have one.
      const accusers = this.#suspicions.getAccusers(member as NodeId);
      if (accusers.length === 0) this.#writeRecord(member, 0);
      for (const accuser of accusers) this.#writeRecord(member, accuser);
    }
    return this.#buffer.slice(0, this.#bufferedWords);
  }

  #writeRecord(member: number, accuser: number): void {
    if (this.#bufferedWords === this.#buffer.length) {
      const wider = new Int32Array(2 * this.#buffer.length);
      wider.set(this.#buffer);
      this.#buffer = wider;
    }
    if (this.#table.write(member, accuser, this.#buffer, this.#bufferedWords))
      this.#bufferedWords += RECORD_WORDS;
  }
}
