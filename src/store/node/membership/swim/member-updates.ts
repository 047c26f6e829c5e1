import type { NodeId } from '../../../../base/model/ids.ts';
import type { Tick } from '../../../../base/model/time.ts';
import type { Effects } from '../../effect.ts';
import type { Gossip } from './gossip.ts';
import type { LocalHealth } from './local-health.ts';
import type { MemberTable } from './member-table.ts';
import {
  ACCUSER,
  INCARNATION,
  MEMBER,
  NO_ACCUSER,
  RECORD_WORDS,
  REFUTATION,
  SEAT,
  STATUS,
  STATUSES,
} from './record.ts';
import type { Suspicions } from './suspicions.ts';

const { alive, suspected, down } = STATUSES;

interface MemberUpdatesParts {
  readonly incarnation: number;
  readonly table: MemberTable;
  readonly suspicions: Suspicions;
  readonly gossip: Gossip;
  readonly health: LocalHealth;
}

/**
 * SWIM's state machine for members (alive → suspected → down). It applies the records that messages carry,
 * packed into 32-bit `words` (see `record.ts`). Of two records of a member, the "higher" one has the greater
 * (incarnation, refutation, status): boot count, SWIM's incarnation number, and state.
 *
 * - A record that is higher than the stored one is adopted and gossiped on.
 * - A record that calls this node suspected or down is refuted with a higher one.
 * - A suspected member that does not refute in time is declared down. More accusers shorten that time.
 */
export class MemberUpdates {
  readonly #parts: MemberUpdatesParts;
  /** The `REFUTATION` field of this node's own record. It rises with each refuted accusation. */
  #refutationCounter = 0;
  /** True while a new node applies its first full list, whose records the other nodes already know. */
  #isNewcomer = false;

  constructor(parts: MemberUpdatesParts) {
    this.#parts = parts;
  }

  /** Applies received records. `isFullList`: they are the sender's whole table, not just updates. */
  receive(from: NodeId, words: Int32Array, isFullList: boolean, now: Tick, effects: Effects): void {
    const { table } = this.#parts;
    const { self } = table;
    this.#isNewcomer = isFullList && table.size === 1;
    for (let offset = 0; offset < words.length; offset += RECORD_WORDS) {
      if (words[offset + MEMBER] === self) this.#refute(words, offset, effects);
      else this.#mergeRecord(from, words, offset, isFullList, now, effects);
    }
    this.#isNewcomer = false;
  }

  /** Suspects a member that did not answer this node's probe, and notifies it so that it can refute. */
  suspect(member: NodeId, now: Tick, effects: Effects): void {
    const { table, gossip } = this.#parts;
    const words = this.#packKnownRecord(member, table.self);
    if (!this.#mergeSuspicion(words, /* offset */ 0, table.self, now, effects)) return;
    gossip.send(member, { kind: 'rumours', records: gossip.takeRecordsFor(member) }, effects);
  }

  declareExpiredSuspectsDown(now: Tick, effects: Effects): void {
    for (const member of this.#parts.suspicions.findExpired(now))
      this.#applyRecord(this.#packKnownRecord(member, NO_ACCUSER), /* offset */ 0, down, now, effects);
  }

  /** Returns a member's stored record in packed form, at offset 0 of a new array. */
  #packKnownRecord(member: NodeId, accuser: number): Int32Array {
    const { table } = this.#parts;
    const words = new Int32Array(RECORD_WORDS);
    if (table.packRecord(member, accuser, words, 0)) return words;
    // A member remembered from before a restart may have no record yet, so make up the lowest possible one.
    words[MEMBER] = member;
    words[SEAT] = table.getSeat(member);
    words[ACCUSER] = accuser;
    return words;
  }

  /** Applies a received record if it says anything new. */
  #mergeRecord(
    from: NodeId,
    words: Int32Array,
    offset: number,
    isFullList: boolean,
    now: Tick,
    effects: Effects,
  ): void {
    const { table } = this.#parts;
    const status = words[offset + STATUS] as number;
    // A full list may come from a node that was cut off and has marked live members down. Only suspect those.
    if (isFullList && status === down && table.isMember(words[offset + MEMBER] as NodeId))
      this.#mergeSuspicion(words, offset, from, now, effects);
    else if (status === suspected)
      this.#mergeSuspicion(words, offset, words[offset + ACCUSER] as NodeId, now, effects);
    else if (table.compare(words, offset, status) > 0) this.#applyRecord(words, offset, status, now, effects);
  }

  /** Starts or confirms a suspicion. Returns false if the record contains nothing new. */
  #mergeSuspicion(words: Int32Array, offset: number, accuser: NodeId, now: Tick, effects: Effects): boolean {
    const { table, suspicions, gossip } = this.#parts;
    const member = words[offset + MEMBER] as NodeId;
    const order = table.compare(words, offset, suspected);
    if (order === 0 && suspicions.confirm(member, accuser)) {
      gossip.queueRumour(member, effects);
      return true;
    }
    if (order <= 0) return false;
    // The size must count this node and the suspect, which may not be in the table yet.
    suspicions.begin(member, accuser, Math.max(2, table.size), now);
    this.#applyRecord(words, offset, suspected, now, effects);
    return true;
  }

  /** Stores a record that is known to be higher than the stored one, and gossips it on. */
  #applyRecord(words: Int32Array, offset: number, status: number, now: Tick, effects: Effects): void {
    const { table, suspicions, gossip } = this.#parts;
    const member = words[offset + MEMBER] as NodeId;
    if (status !== suspected) suspicions.end(member);
    table.applyRecord(words, offset, status, now);
    if (!this.#isNewcomer) gossip.queueRumour(member, effects);
  }

  /** Handles a record about this node. If it says suspected or down, gossips a higher record. */
  #refute(words: Int32Array, offset: number, effects: Effects): void {
    const { incarnation, table, gossip, health } = this.#parts;
    // This boot's own record already outranks any accusation of an earlier boot.
    if (words[offset + STATUS] === alive || words[offset + INCARNATION] !== incarnation) return;
    const refutation = words[offset + REFUTATION] as number;
    // This node has already refuted that accusation.
    if (refutation < this.#refutationCounter) return;
    this.#refutationCounter = refutation + 1;
    table.refute(refutation);
    // Being accused suggests that this node is the slow one, so its health score gets worse by one.
    health.adjustScore(1);
    gossip.queueRumour(table.self, effects);
  }
}
