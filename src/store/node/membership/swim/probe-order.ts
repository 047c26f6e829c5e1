import { Dice, type RandomStream } from '../../../../base/lib/random.ts';
import type { NodeId } from '../../../../base/model/ids.ts';
import type { Tick, Ticks } from '../../../../base/model/time.ts';
import type { MemberTable } from './member-table.ts';

/** Selects the shuffles' own sequence of numbers, independent of other users of the same random stream. */
const SHUFFLE_DRAW = 4;

/**
 * SWIM's randomized round-robin: a node probes every other member once in random order, and then reshuffles.
 * This guarantees that it probes a failed member within two passes.
 * Source: Das, Gupta and Motivala, SWIM, DSN 2002, §4.3.
 */
export class ProbeOrder {
  readonly #random: RandomStream;
  #order: number[] = [];
  #nextIndex = 0;
  #pass = 0;
  /** The random number generator of the current pass. Its sequence depends only on the stream and `#pass`. */
  #passRandom: Dice;

  constructor(random: RandomStream) {
    this.#random = random;
    this.#passRandom = new Dice(random, this.#pass, SHUFFLE_DRAW);
  }

  /** Inserts a new member at a random position in the rest of the current pass. */
  add(member: NodeId): void {
    this.#order.push(member);
    const last = this.#order.length - 1;
    this.#swap(last, this.#nextIndex + this.#passRandom.below(last - this.#nextIndex + 1));
  }

  /**
   * Returns the next member to probe, or undefined if there are no other members.
   * @param getOthers returns the members for a new pass
   * @param isMember filters out nodes that have left during the pass
   */
  next(getOthers: () => Int32Array, isMember: (member: NodeId) => boolean): NodeId | undefined {
    const member = this.#advance(isMember);
    if (member !== undefined) return member;
    this.#shuffle(getOthers());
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

  /** Starts a new pass over `members`, in an order given by a Fisher-Yates shuffle. */
  #shuffle(members: Int32Array): void {
    this.#pass += 1;
    this.#passRandom = new Dice(this.#random, this.#pass, SHUFFLE_DRAW);
    this.#order = [...members];
    this.#nextIndex = 0;
    for (let last = this.#order.length - 1; last > 0; last -= 1)
      this.#swap(last, this.#passRandom.below(last + 1));
  }

  #swap(a: number, b: number): void {
    const first = this.#order[a] as number;
    this.#order[a] = this.#order[b] as number;
    this.#order[b] = first;
  }
}

/**
 * An alternative to `ProbeOrder` for nodes with synchronized clocks, which needs no per-node list. In each
 * round, every node probes the member at the same offset after itself in ID order. Each member is therefore
 * probed exactly once per round, and a failure is noticed in the first round.
 *
 * The offset alternates between the near and the far half of the cluster. Even if half of the nodes fail as
 * one contiguous block, each of them is probed by a live node within two rounds.
 */
export class SynchronizedProbeOrder {
  readonly #table: MemberTable;
  readonly #interval: Ticks;

  constructor(table: MemberTable, interval: Ticks) {
    this.#table = table;
    this.#interval = interval;
  }

  /** Returns the member to probe now, or undefined if there are no other members. */
  next(now: Tick): NodeId | undefined {
    const otherCount = this.#table.size - 1;
    if (otherCount === 0) return undefined;
    const round = Math.floor(now / this.#interval) % otherCount;
    // With 6 other members, rounds 0 to 5 use the offsets 1, 4, 2, 5, 3, 6.
    const farHalfOffset = round % 2 === 0 ? 0 : Math.ceil(otherCount / 2);
    return this.#table.memberAfter(1 + Math.floor(round / 2) + farHalfOffset);
  }
}
