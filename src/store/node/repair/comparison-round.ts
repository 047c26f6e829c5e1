import type { NodeId } from '../../../base/model/ids.ts';
import type { Tick } from '../../../base/model/time.ts';
import { ROOT } from './hash-tree.ts';

/** The maximum number of tree nodes in one request. */
const MAX_NODES_PER_REQUEST = 64;
/** A round is abandoned after this many unanswered attempts. The peer is compared again on its next turn. */
const MAX_ATTEMPTS = 4;

/**
 * The state of one anti-entropy comparison with one peer: a walk from the root of the hash tree down to the
 * slices (leaves) that differ, with one request in flight at a time. `AntiEntropy` sends the messages.
 */
export class ComparisonRound {
  readonly peer: NodeId;
  readonly startedAt: Tick;
  /** The slices in which the two nodes had different records. */
  readonly differingSlices = new Set<number>();
  /** The tree nodes that have yet to be compared. */
  #queuedNodes: number[] = [ROOT];
  /** The tree nodes in the request that is in flight. */
  #requestedNodes: readonly number[] = [];
  #requestNumber = 0;
  #requestedAt: Tick;
  /** How many times the request in flight has been sent. */
  #attemptCount = 0;

  constructor(peer: NodeId, now: Tick) {
    this.peer = peer;
    this.startedAt = now;
    this.#requestedAt = now;
  }

  get isFinished(): boolean {
    return this.#queuedNodes.length === 0 && this.#requestedNodes.length === 0;
  }

  /** The number of the latest request. Replies with another number are stale. */
  get requestNumber(): number {
    return this.#requestNumber;
  }

  /** Whether no request is in flight. */
  get isAnswered(): boolean {
    return this.#requestedNodes.length === 0;
  }

  /**
   * Returns the tree nodes to send next, or the same nodes again if the last request is still unanswered.
   * @param requestNumber the number for a new request. A retry keeps its old number.
   */
  nextRequest(requestNumber: number, now: Tick): readonly number[] {
    this.#requestedAt = now;
    this.#attemptCount += 1;
    if (!this.isAnswered) return this.#requestedNodes;
    this.#requestNumber = requestNumber;
    this.#requestedNodes = this.#queuedNodes.slice(0, MAX_NODES_PER_REQUEST);
    this.#queuedNodes = this.#queuedNodes.slice(MAX_NODES_PER_REQUEST);
    return this.#requestedNodes;
  }

  /** Completes the request in flight, and queues the tree nodes that turned out to differ. */
  addReply(differingNodes: readonly number[]): void {
    this.#requestedNodes = [];
    this.#attemptCount = 0;
    this.#queuedNodes = [...differingNodes, ...this.#queuedNodes];
  }

  /** Returns what to do about the request in flight. */
  checkTimeout(now: Tick, retryAfter: number): 'wait' | 'repeat' | 'give up' {
    if (now - this.#requestedAt < retryAfter) return 'wait';
    return this.#attemptCount < MAX_ATTEMPTS ? 'repeat' : 'give up';
  }
}
