/** Size of a slot in words: tick, sender, receiver and number of packets. Four slots fill a cache line. */
const SLOT_WORDS = 4;
const SLOTS_PER_HOST = 4;
const MIN_HOSTS = 64;
/** The number of slots that are searched near those of the sender's other links. */
const NEARBY_SLOTS = 4;
/** The table grows if this many slots in a row are taken. */
const MAX_PROBES = 24;

/**
 * Numbers the packets of each link within one tick, so that each gets random numbers of its own. The counts are in an
 * open-addressing hash table. A slot with an earlier tick counts as empty, so the table is never cleared. The links of
 * a sender are stored near each other, since a node often sends to several others at once; links that do not fit there
 * may be anywhere (bench: kernel, 100 000 nodes).
 */
export class LinkCounter {
  /** Each sender has 2 to the power of this many neighbouring slots. */
  #bits = 2;
  #words: Int32Array;

  /** @param hosts approximate number of senders */
  constructor(hosts: number) {
    let capacity = MIN_HOSTS;
    while (capacity <= hosts) capacity *= 2;
    this.#words = new Int32Array(capacity * SLOTS_PER_HOST * SLOT_WORDS).fill(-1);
  }

  /** The number of earlier calls for the same link and tick. Ticks must not decrease. */
  next(from: number, to: number, tick: number): number {
    const words = this.#words;
    const bits = this.#bits;
    const slot = (((from << bits) + (to & ((1 << bits) - 1))) << 2) & (words.length - 1);
    if (words[slot] === tick) return this.#search(slot, from, to, tick);
    words[slot] = tick;
    words[slot | 1] = from | 0;
    words[slot | 2] = to | 0;
    words[slot | 3] = 1;
    return 0;
  }

  /** Finds the slot of the link, or an empty one, if the first slot is taken in this tick. */
  #search(firstSlot: number, from: number, to: number, tick: number): number {
    const words = this.#words;
    const positionMask = words.length - 1;
    let slot = firstSlot;
    for (let probes = 1; words[slot] === tick; probes += 1) {
      if (words[slot | 1] === from && words[slot | 2] === to) {
        const earlierCalls = words[slot | 3] as number;
        words[slot | 3] = earlierCalls + 1;
        return earlierCalls;
      }
      if (probes === MAX_PROBES) {
        this.#grow(tick);
        return this.next(from, to, tick);
      }
      // Neighbouring slots are probably taken, too, so continue further away.
      if (probes < NEARBY_SLOTS) slot = (slot + SLOT_WORDS) & positionMask;
      else slot = (slot + (hashLink(from, to) | 1) * SLOT_WORDS) & positionMask;
    }
    words[slot] = tick;
    words[slot | 1] = from;
    words[slot | 2] = to;
    words[slot | 3] = 1;
    return 0;
  }

  #grow(tick: number): void {
    const oldWords = this.#words;
    this.#words = new Int32Array(2 * oldWords.length).fill(-1);
    this.#bits += 1;
    for (let oldSlot = 0; oldSlot < oldWords.length; oldSlot += SLOT_WORDS) {
      if (oldWords[oldSlot] !== tick) continue;
      for (let packetsLeft = oldWords[oldSlot | 3] as number; packetsLeft > 0; packetsLeft -= 1)
        this.next(oldWords[oldSlot | 1] as number, oldWords[oldSlot | 2] as number, tick);
    }
  }
}

function hashLink(from: number, to: number): number {
  const h = Math.imul(from, 0x9e3779b1) ^ Math.imul(to, 0x85ebca77);
  return Math.imul(h ^ (h >>> 15), 0xc2b2ae35) >>> 8;
}
