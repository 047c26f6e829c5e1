import type { NodeId } from '../../base/model/ids.ts';

/** In each second. It is random, so that one of two rivals withdraws while the other does not. */
const WITHDRAWAL_PROBABILITY = 1 / 3;

/**
 * Breaks the tie between two processes with one node ID, each of which some owners have granted. An owner listens to
 * the process that it has granted whenever that one is connected, so a process must stay away for its rival to win.
 *
 * The process stays connected to the owners that refuse it. Otherwise it would take them for dead, and serve.
 */
export class ClaimBackoff {
  readonly #disconnect: (owner: NodeId) => void;
  readonly #random: () => number;
  #avoidedOwners: readonly NodeId[] = [];

  constructor(disconnect: (owner: NodeId) => void, random: () => number = Math.random) {
    this.#disconnect = disconnect;
    this.#random = random;
  }

  /** Called once a second, with the result of `GatedNode.listSplitGrants`. */
  check(grantors: readonly NodeId[]): void {
    const withdraws = grantors.length > 0 && this.#random() < WITHDRAWAL_PROBABILITY;
    this.#avoidedOwners = withdraws ? grantors : [];
    for (const owner of this.#avoidedOwners) this.#disconnect(owner);
  }

  /** Returns the reason to refuse a connection with this peer, if there is one. */
  findRefusal(peer: NodeId): string | undefined {
    return this.#avoidedOwners.includes(peer)
      ? 'two processes claim one node ID, and one of them gives way'
      : undefined;
  }
}
