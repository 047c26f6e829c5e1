/** A slot has four 32-bit words: the tick, then the three below. Four slots fill a cache line. */
const SLOT_WORDS = 4;
// `slot` is always the position of a slot's first word. Slots are aligned, so `slot | TO` is `slot + TO`.
const FROM = 1;
const TO = 2;
const COUNT = 3;
const INITIAL_SENDER_SHIFT = 2;
const SLOTS_PER_HOST = 1 << INITIAL_SENDER_SHIFT;
const MIN_HOSTS = 64;
/** How many adjacent slots to probe before jumping elsewhere by double hashing. */
const NEARBY_SLOTS = 4;
/** The table doubles when a lookup probes this many occupied slots. */
const MAX_PROBES = 24;
/** The tick of a slot that was never used. */
const NO_TICK = -1;

/**
 * Numbers the packets sent on each link within a tick. `Network` uses that index to give every packet its own
 * random draws.
 *
 * The counts live in an open-addressing hash table. A slot stamped with an earlier tick counts as empty, so
 * the table never needs clearing. A sender's links get adjacent slots where possible, because nodes often
 * send to several peers at once (measured with the `kernel` benchmark at 100,000 nodes).
 */
export class LinkCounter {
  /** Each sender has `2 ** #senderShift` adjacent home slots. */
  #senderShift = INITIAL_SENDER_SHIFT;
  #table: Int32Array;

  /** @param hostCount the approximate number of senders */
  constructor(hostCount: number) {
    let capacity = MIN_HOSTS;
    while (capacity <= hostCount) capacity *= 2;
    this.#table = new Int32Array(capacity * SLOTS_PER_HOST * SLOT_WORDS).fill(NO_TICK);
  }

  /** Counts a packet and returns its index on this link in this tick, from 0. `tick` must never decrease. */
  nextPacketIndex(from: number, to: number, tick: number): number {
    const table = this.#table;
    const senderShift = this.#senderShift;
    // The sender selects a run of slots, and the receiver's low bits one slot within it.
    const homeSlotNumber = (from << senderShift) + (to & ((1 << senderShift) - 1));
    // `<< 2` multiplies by `SLOT_WORDS`. With `| 0` below, it keeps this hot path in integer arithmetic.
    const slot = (homeSlotNumber << 2) & (table.length - 1);
    if (table[slot] === tick) return this.#probe(slot, from, to, tick);
    table[slot] = tick;
    table[slot | FROM] = from | 0;
    table[slot | TO] = to | 0;
    table[slot | COUNT] = 1;
    return 0;
  }

  /** Slow path of `nextPacketIndex`, for when the home slot is already in use in this tick. */
  #probe(firstSlot: number, from: number, to: number, tick: number): number {
    const table = this.#table;
    const positionMask = table.length - 1;
    let slot = firstSlot;
    for (let probeCount = 1; table[slot] === tick; probeCount += 1) {
      if (table[slot | FROM] === from && table[slot | TO] === to) {
        const earlierPacketCount = table[slot | COUNT] as number;
        table[slot | COUNT] = earlierPacketCount + 1;
        return earlierPacketCount;
      }
      if (probeCount === MAX_PROBES) {
        this.#grow(tick);
        return this.nextPacketIndex(from, to, tick);
      }
      // After a few adjacent slots, jump by a link-specific odd stride to get out of a crowded region.
      if (probeCount < NEARBY_SLOTS) slot = (slot + SLOT_WORDS) & positionMask;
      else slot = (slot + (hashLink(from, to) | 1) * SLOT_WORDS) & positionMask;
    }
    table[slot] = tick;
    table[slot | FROM] = from;
    table[slot | TO] = to;
    table[slot | COUNT] = 1;
    return 0;
  }

  /** Doubles the table and reinserts the counts of the current tick. */
  #grow(tick: number): void {
    const oldTable = this.#table;
    this.#table = new Int32Array(2 * oldTable.length).fill(NO_TICK);
    this.#senderShift += 1;
    for (let oldSlot = 0; oldSlot < oldTable.length; oldSlot += SLOT_WORDS) {
      if (oldTable[oldSlot] !== tick) continue;
      for (let packetsLeft = oldTable[oldSlot | COUNT] as number; packetsLeft > 0; packetsLeft -= 1)
        this.nextPacketIndex(oldTable[oldSlot | FROM] as number, oldTable[oldSlot | TO] as number, tick);
    }
  }
}

/** Mixes two node IDs into 24 bits. The multipliers are arbitrary large odd constants. */
function hashLink(from: number, to: number): number {
  const hash = Math.imul(from, 0x9e3779b1) ^ Math.imul(to, 0x85ebca77);
  return Math.imul(hash ^ (hash >>> 15), 0xc2b2ae35) >>> 8;
}
