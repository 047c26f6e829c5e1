import type { RandomStream } from '../../../lib/random.ts';
import { Dice } from '../../../lib/random.ts';
import type { NodeId } from '../../ids.ts';
import type { Tick, Ticks } from '../../time.ts';
import type { MemberTable } from './member-table.ts';

/** A coordinate that distinguishes these random numbers from others in the stream of the node. */
const SHUFFLE_DRAW = 4;

/**
 * The order in which a node probes the others: all of them once in a random order, then all in another one.
 * This guarantees that each node probes a failed member within two passes.
 * Source: Das, Gupta, Motivala, SWIM, DSN 2002, §4.3.
 */
export class ProbeOrder {
  readonly #random: RandomStream;
  #order: number[] = [];
  #nextIndex = 0;
  #pass = 0;
  #dice: Dice;

  constructor(random: RandomStream) {
    this.#random = random;
    this.#dice = new Dice(random, 0, SHUFFLE_DRAW);
  }

  /** Inserts a new member at a random position of what is left of this pass. */
  add(member: NodeId): void {
    this.#order.push(member);
    const last = this.#order.length - 1;
    this.#swap(last, this.#nextIndex + this.#dice.below(last - this.#nextIndex + 1));
  }

  /**
   * @param others returns all members to probe in the next pass
   * @param isMember whether a member of the present pass is still to be probed
   */
  next(others: () => Int32Array, isMember: (member: NodeId) => boolean): NodeId | undefined {
    const found = this.#advance(isMember);
    if (found !== undefined) return found;
    this.#shuffle(others());
    return this.#advance(isMember);
  }

  #advance(isMember: (member: NodeId) => boolean): NodeId | undefined {
    while (this.#nextIndex < this.#order.length) {
      const member = this.#order[this.#nextIndex] as NodeId;
      this.#nextIndex += 1;
      if (isMember(member)) return member;
    }
    return undefined;
  }

  #shuffle(members: Int32Array): void {
    this.#pass += 1;
    this.#dice = new Dice(this.#random, this.#pass, SHUFFLE_DRAW);
    this.#order = [...members];
    this.#nextIndex = 0;
    for (let last = this.#order.length - 1; last > 0; last -= 1) this.#swap(last, this.#dice.below(last + 1));
  }

  #swap(a: number, b: number): void {
    const first = this.#order[a] as number;
    this.#order[a] = this.#order[b] as number;
    this.#order[b] = first;
  }
}

/**
 * Chooses the member to probe if all nodes share one clock. In each round, every node probes the member that is a
 * certain number of places after it, in order of identity. So each member is probed by exactly one other node in each
 * round, and a failure is noticed in the first round. In contrast to `ProbeOrder`, no order has to be stored for each
 * node.
 *
 * Every other round goes to the opposite side of the group. If neighbours fail together, up to half of the group, a
 * living node still probes each of them in one of any two rounds.
 */
export class ProbeSteps {
  readonly #table: MemberTable;
  readonly #interval: Ticks;

  constructor(table: MemberTable, interval: Ticks) {
    this.#table = table;
    this.#interval = interval;
  }

  next(now: Tick): NodeId | undefined {
    const others = this.#table.size - 1;
    if (others === 0) return undefined;
    const round = Math.floor(now / this.#interval) % others;
    const opposite = round % 2 === 0 ? 0 : Math.ceil(others / 2);
    return this.#table.after(1 + Math.floor(round / 2) + opposite);
  }
}
