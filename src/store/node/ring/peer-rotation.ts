import type { NodeId } from '../../../base/model/ids.ts';
import { MAX_PEERS_PER_INTERVAL } from '../../../base/model/peer-cycle.ts';

/** Gives turns to peers round-robin by ID. The peers may change between calls, and must be in ascending order. */
export class PeerRotation {
  #last: number;

  /** @param after the ID after which the first turn lies. Nodes that pass their own do not all turn to the same peer at once. */
  constructor(after: number) {
    this.#last = after;
  }

  takeOne(peers: readonly NodeId[]): NodeId | undefined {
    const peer = peers.find((id) => id > this.#last) ?? peers[0];
    this.#last = peer ?? 0;
    return peer;
  }

  /** Returns the peers of one interval, in ascending order. */
  takeInterval(peers: readonly NodeId[]): readonly NodeId[] {
    if (peers.length <= MAX_PEERS_PER_INTERVAL) return peers;
    const turns = Array.from({ length: MAX_PEERS_PER_INTERVAL }, () => this.takeOne(peers) ?? []);
    return turns.flat().sort((a, b) => a - b);
  }
}
