import type { Effects } from '../../effect.ts';
import type { NodeId } from '../../ids.ts';
import type { Tick } from '../../time.ts';
import type { Gossip } from './gossip.ts';
import type { LocalHealth } from './local-health.ts';
import type { MemberTable } from './member-table.ts';
import { ACCUSER, INCARNATION, RECORD_WORDS, REFUTATION, STANDING, STANDINGS } from './record.ts';
import type { Suspicions } from './suspicions.ts';

const { alive, suspected, down } = STANDINGS;

interface MemberUpdatesParts {
  readonly incarnation: number;
  readonly table: MemberTable;
  readonly suspicions: Suspicions;
  readonly gossip: Gossip;
  readonly health: LocalHealth;
}

/**
 * Applies the member records that SWIM messages carry. A higher record is taken over and passed on; one that calls this
 * node suspected or down is refuted. Each further accuser shortens the time in which a suspected member can refute, and
 * after that time the member is down.
 */
export class MemberUpdates {
  readonly #parts: MemberUpdatesParts;
  #refutation = 0;
  /** Set while a node without members applies its first full list, which is not news to anybody else. */
  #isNewcomer = false;

  constructor(parts: MemberUpdatesParts) {
    this.#parts = parts;
  }

  /** @param isComplete whether these are all records that the sender knows, not only its news */
  receive(from: NodeId, words: Int32Array, isComplete: boolean, now: Tick, effects: Effects): void {
    const { table } = this.#parts;
    const { self } = table;
    // A node that knew no others learns nothing that it would have to pass on.
    this.#isNewcomer = isComplete && table.size === 1;
    for (let offset = 0; offset < words.length; offset += RECORD_WORDS) {
      if (words[offset] === self) this.#refute(words, offset, effects);
      else this.#mergeRecord(from, words, offset, isComplete, now, effects);
    }
    this.#isNewcomer = false;
  }

  /** The member did not reply to a probe of this node. */
  suspect(member: NodeId, now: Tick, effects: Effects): void {
    const { table, gossip } = this.#parts;
    const words = new Int32Array(RECORD_WORDS);
    // A remembered member that was not heard of since this node started has no record to send. It is suspected
    // all the same.
    if (!table.write(member, table.self, words, 0)) words.set([member, 0, 0, table.getSeat(member)]);
    words[ACCUSER] = table.self;
    if (!this.#mergeSuspicion(words, 0, table.self, now, effects)) return;
    gossip.send(member, { kind: 'rumours', records: gossip.recordsFor(member) }, effects);
  }

  /** Members that did not refute in time are down. */
  removeSuspected(now: Tick, effects: Effects): void {
    const { table, suspicions } = this.#parts;
    for (const member of suspicions.findExpired(now)) {
      const words = new Int32Array(RECORD_WORDS);
      if (!table.write(member, 0, words, 0)) words.set([member, 0, 0, table.getSeat(member)]);
      this.#applyRecord(words, 0, down, now, effects);
    }
  }

  #mergeRecord(
    from: NodeId,
    words: Int32Array,
    offset: number,
    isComplete: boolean,
    now: Tick,
    effects: Effects,
  ): void {
    const { table } = this.#parts;
    const standing = words[offset + STANDING] as number;
    // A sender that was away for long may list live members as down. So these are only suspected, and can refute.
    if (isComplete && standing === down && table.isMember(words[offset] as NodeId))
      this.#mergeSuspicion(words, offset, from, now, effects);
    else if (standing === suspected)
      this.#mergeSuspicion(words, offset, words[offset + ACCUSER] as NodeId, now, effects);
    else if (table.compare(words, offset, standing) > 0)
      this.#applyRecord(words, offset, standing, now, effects);
  }

  /** @returns whether the record is news, if only because it names another accuser */
  #mergeSuspicion(words: Int32Array, offset: number, accuser: NodeId, now: Tick, effects: Effects): boolean {
    const { table, suspicions, gossip } = this.#parts;
    const member = words[offset] as NodeId;
    const order = table.compare(words, offset, suspected);
    if (order === 0 && suspicions.confirm(member, accuser)) {
      gossip.queueNews(member, effects);
      return true;
    }
    if (order <= 0) return false;
    suspicions.begin(member, accuser, Math.max(2, table.size), now);
    this.#applyRecord(words, offset, suspected, now, effects);
    return true;
  }

  #applyRecord(words: Int32Array, offset: number, standing: number, now: Tick, effects: Effects): void {
    const { table, suspicions, gossip } = this.#parts;
    const member = words[offset] as NodeId;
    if (standing !== suspected) suspicions.end(member);
    table.take(words, offset, standing, now);
    if (!this.#isNewcomer) gossip.queueNews(member, effects);
  }

  /** Handles a record about this node itself. If it says suspected or down, the node gossips a higher one. */
  #refute(words: Int32Array, offset: number, effects: Effects): void {
    const { incarnation, table, gossip, health } = this.#parts;
    if (words[offset + STANDING] === alive || words[offset + INCARNATION] !== incarnation) return;
    const refutation = words[offset + REFUTATION] as number;
    if (refutation < this.#refutation) return;
    this.#refutation = refutation + 1;
    table.refute(refutation);
    health.adjustScore(1);
    gossip.queueNews(table.self, effects);
  }
}
