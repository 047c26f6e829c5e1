import { assert } from '../../../base/lib/assert.ts';
import {
  EVENT_WORDS,
  type EventReader,
  NODE_WORD,
  unpackKind,
  unpackTick,
} from '../../../sim/trace/digest.ts';
import { RECEIVED, SENT } from '../../../sim/trace/recorder.ts';
import { MAX_DETAILED_GROUP } from './log-line.ts';

const INITIAL_TICKS = 1024;
const TICKS_PER_LINE = 10;
/** Multiplier that packs two counts into one cache key. Must exceed any node's packet count in one tick. */
const PAIR_BASE = 0x200_0000;

/**
 * Counts the packets that each node sends and receives, for `msgcount.log` of classic runs. Counts are per
 * tick, or only totals in clusters above `MAX_DETAILED_GROUP` nodes. Reads the digest's packed events, so
 * packets never need to become objects.
 */
export class MessageCount implements EventReader {
  readonly #nodeCount: number;
  readonly #isPerTick: boolean;
  /** Indexed by `tick * nodeCount + node - 1`, or by `node - 1` if only totals are kept. */
  #sent: Uint32Array;
  #received: Uint32Array;
  /** Cache for `#formatPair`, keyed by `sent * PAIR_BASE + received`. */
  readonly #formattedPairs = new Map<number, string>();

  constructor(nodeCount: number) {
    assert(Number.isInteger(nodeCount) && nodeCount >= 1, `cannot count the messages of ${nodeCount} nodes`);
    this.#nodeCount = nodeCount;
    this.#isPerTick = nodeCount <= MAX_DETAILED_GROUP;
    const cells = this.#isPerTick ? nodeCount * INITIAL_TICKS : nodeCount;
    this.#sent = new Uint32Array(cells);
    this.#received = new Uint32Array(cells);
  }

  read(words: Int32Array, from: number, to: number): void {
    for (let eventOffset = from; eventOffset < to; eventOffset += EVENT_WORDS) {
      const tickAndKind = words[eventOffset] as number;
      const kind = unpackKind(tickAndKind);
      if (kind !== SENT && kind !== RECEIVED) continue;
      const node = words[eventOffset + NODE_WORD] as number;
      const rowStart = this.#isPerTick ? unpackTick(tickAndKind) * this.#nodeCount : 0;
      const cell = rowStart + node - 1;
      if (cell >= this.#sent.length) this.#grow(cell);
      const counts = kind === SENT ? this.#sent : this.#received;
      counts[cell] = (counts[cell] as number) + 1;
    }
  }

  /**
   * Yields the text of `msgcount.log` for the ticks before `endTick`, one chunk per node. For twelve ticks:
   * ```
   * node   1  (   0,    0) (   0,    3) (   4,    4) (   3,    3) … ten pairs
   *           (   3,    2) (   3,    5)
   * node   1 sent_total     31  recv_total     30
   *
   * ```
   * Each pair is (sent, received) in one tick. Large clusters get only the totals line and the blank line.
   */
  *chunks(endTick: number): Generator<string> {
    for (let node = 1; node <= this.#nodeCount; node += 1) {
      const label = `node ${String(node).padStart(3)} `;
      const sent = String(this.#sumCounts(this.#sent, node)).padStart(6);
      const received = String(this.#sumCounts(this.#received, node)).padStart(6);
      const table = this.#isPerTick ? this.#formatTable(label, node, endTick) : '';
      yield `${table}${label}sent_total ${sent}  recv_total ${received}\n\n`;
    }
  }

  #formatTable(label: string, node: number, endTick: number): string {
    let text = '';
    for (let tick = 0; tick < endTick; tick += 1) {
      if (tick % TICKS_PER_LINE === 0) text += tick === 0 ? label : `\n${' '.repeat(label.length)}`;
      const cell = tick * this.#nodeCount + node - 1;
      text += this.#formatPair(this.#sent[cell] ?? 0, this.#received[cell] ?? 0);
    }
    return text === '' ? '' : `${text}\n`;
  }

  /** Cached, because the same few pairs occur in most ticks. */
  #formatPair(sent: number, received: number): string {
    const pairKey = sent * PAIR_BASE + received;
    const formatted = this.#formattedPairs.get(pairKey);
    if (formatted !== undefined) return formatted;
    const pair = ` (${String(sent).padStart(4)}, ${String(received).padStart(4)})`;
    this.#formattedPairs.set(pairKey, pair);
    return pair;
  }

  #sumCounts(counts: Uint32Array, node: number): number {
    let total = 0;
    for (let cell = node - 1; cell < counts.length; cell += this.#nodeCount) total += counts[cell] as number;
    return total;
  }

  #grow(cell: number): void {
    while (cell >= this.#sent.length) {
      this.#sent = doubleLength(this.#sent);
      this.#received = doubleLength(this.#received);
    }
  }
}

function doubleLength(counts: Uint32Array): Uint32Array {
  const larger = new Uint32Array(counts.length * 2);
  larger.set(counts);
  return larger;
}
