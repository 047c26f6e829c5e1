import type { NodeId } from '../ids.ts';
import type { Tick } from '../time.ts';
import { ROOT } from './hash-tree.ts';

/** Maximum of tree nodes in one request. */
const MAX_NODES_PER_REQUEST = 64;
/** After this many requests without a reply the round is given up, until the peer's next turn. */
const MAX_TRIES = 4;

/** One comparison with one peer, from the root of the hash tree down to the slices that differ. */
export class ComparisonRound {
  readonly peer: NodeId;
  readonly begunAt: Tick;
  /** Slices in which a record had to be repaired. */
  readonly differingSlices = new Set<number>();
  /** Tree nodes that are still to be compared. */
  #remaining: number[] = [ROOT];
  #requestedNodes: readonly number[] = [];
  #requestNumber = 0;
  #requestedAt: Tick;
  #tries = 0;

  constructor(peer: NodeId, now: Tick) {
    this.peer = peer;
    this.begunAt = now;
    this.#requestedAt = now;
  }

  get isOver(): boolean {
    return this.#remaining.length === 0 && this.#requestedNodes.length === 0;
  }

  /** The number of the request that waits for a reply. Replies to other requests are ignored. */
  get requestNumber(): number {
    return this.#requestNumber;
  }

  get isAnswered(): boolean {
    return this.#requestedNodes.length === 0;
  }

  /**
   * The tree nodes to compare next, or the same ones again if their reply did not arrive.
   * @param number the number to give to the request, unless it is a repetition
   */
  nextRequest(number: number, now: Tick): readonly number[] {
    this.#requestedAt = now;
    this.#tries += 1;
    if (!this.isAnswered) return this.#requestedNodes;
    this.#requestNumber = number;
    this.#requestedNodes = this.#remaining.slice(0, MAX_NODES_PER_REQUEST);
    this.#remaining = this.#remaining.slice(MAX_NODES_PER_REQUEST);
    return this.#requestedNodes;
  }

  /** @param differing tree nodes that the reply showed to differ */
  addReply(differing: readonly number[]): void {
    this.#requestedNodes = [];
    this.#tries = 0;
    this.#remaining = [...differing, ...this.#remaining];
  }

  /** @returns what to do while a reply is missing */
  checkTimeout(now: Tick, retryAfter: number): 'wait' | 'repeat' | 'give up' {
    if (now - this.#requestedAt < retryAfter) return 'wait';
    return this.#tries < MAX_TRIES ? 'repeat' : 'give up';
  }
}
