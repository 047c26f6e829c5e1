import type { NodeId } from '../../../../base/model/ids.ts';

/** The replicas that decide about a key, and which of them are enough. */
export interface KeyQuorum {
  /** Distinct, and primary first. */
  readonly replicas: readonly NodeId[];
  isReachedBy(nodes: readonly NodeId[]): boolean;
  isImpossibleWithout(nodes: readonly NodeId[]): boolean;
  /** Whether there are too few replicas, even if all of them reply. */
  readonly isImpossible: boolean;
  /** The quorum of the same replicas for what a read goes on to write: W instead of R. */
  readonly forWrites: KeyQuorum;
}

/**
 * Any `needed` of a key's replicas in one ring. With N replicas and R + W > N, every read quorum overlaps every write quorum.
 * Source: DeCandia et al., Dynamo, SOSP 2007, §4.5.
 */
export class RingQuorum implements KeyQuorum {
  readonly replicas: readonly NodeId[];
  readonly needed: number;
  readonly forWrites: RingQuorum;

  constructor(replicas: readonly NodeId[], needed: number, neededForWrites = needed) {
    this.replicas = replicas;
    this.needed = needed;
    this.forWrites = neededForWrites === needed ? this : new RingQuorum(replicas, neededForWrites);
  }

  isReachedBy(nodes: readonly NodeId[]): boolean {
    return this.#countAmong(nodes) >= this.needed;
  }

  isImpossibleWithout(nodes: readonly NodeId[]): boolean {
    return this.replicas.length - this.#countAmong(nodes) < this.needed;
  }

  get isImpossible(): boolean {
    return this.replicas.length < this.needed;
  }

  #countAmong(nodes: readonly NodeId[]): number {
    let count = 0;
    for (const replica of this.replicas) if (nodes.includes(replica)) count += 1;
    return count;
  }
}
