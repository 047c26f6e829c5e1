import { draw, type RandomStream } from '../../../base/lib/random.ts';
import { type Ratio, threshold } from '../../../base/lib/ratio.ts';
import type { Packet } from './link-rule.ts';

/**
 * Selects a random fraction of all packets, for example the 5% that a lossy link drops. Membership is a pure
 * function of the packet's identity, so asking twice about a packet gives the same answer.
 */
export class RandomShare {
  readonly #stream: RandomStream;
  /** A packet is selected if its 32-bit random draw is below this value. */
  #threshold: number;

  constructor(stream: RandomStream, ratio: Ratio) {
    this.#stream = stream;
    this.#threshold = threshold(ratio);
  }

  get isEmpty(): boolean {
    return this.#threshold === 0;
  }

  set(ratio: Ratio): void {
    this.#threshold = threshold(ratio);
  }

  includes(packet: Packet): boolean {
    if (this.#threshold === 0) return false;
    return draw(this.#stream, packet.from, packet.to, packet.sentAt, packet.indexInTick) < this.#threshold;
  }
}
