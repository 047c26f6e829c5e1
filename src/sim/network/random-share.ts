import type { RandomStream } from '../../lib/random.ts';
import { draw } from '../../lib/random.ts';
import type { Ratio } from '../../lib/ratio.ts';
import { threshold } from '../../lib/ratio.ts';
import type { Packet } from '../../scenario/faults/links/link-rule.ts';

/**
 * A random share of all packets. Whether it includes a packet depends only on the identity of the packet, so the
 * choice can be repeated.
 */
export class RandomShare {
  readonly #stream: RandomStream;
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
