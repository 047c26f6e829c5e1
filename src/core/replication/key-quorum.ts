import type { Key, NodeId } from '../ids.ts';
import { NO_NODES } from '../ids.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { QuorumSize } from './level.ts';
import type { QuorumDecision } from './quorum.ts';
import { decideQuorum } from './quorum.ts';

/** Replicas in one ring, and how many of them make a quorum. */
interface RingQuorum {
  readonly replicas: readonly NodeId[];
  readonly needed: number;
}

/** The state of a replica's reply. `removed`: the replica is not a member any more, and will never reply. */
export type ReplyState = 'silent' | 'success' | 'refusal' | 'removed';

/**
 * The quorum for one key. While a ring change is pending, it needs a quorum of the replicas in the present ring
 * and one in the next ring, so that any two decisions overlap in at least one of the rings.
 * Source: Ongaro, Ousterhout, Raft, ATC 2014, §6 (joint consensus); Lynch, Shvartsman, RAMBO, DISC 2002.
 */
export class KeyQuorum {
  /** One for the ring in effect, and one for the next ring while a change is pending. */
  readonly parts: readonly RingQuorum[];
  /** All replicas of both rings, PRIMARY first. */
  readonly replicas: readonly NodeId[];

  constructor(parts: readonly RingQuorum[]) {
    const [first] = parts;
    this.parts = parts;
    this.replicas =
      first !== undefined && parts.length === 1
        ? first.replicas
        : [...new Set(parts.flatMap(({ replicas }) => replicas))];
  }

  /** Whether these replicas include a quorum of each ring. */
  isReachedBy(nodes: readonly NodeId[]): boolean {
    for (const { replicas, needed } of this.parts) if (countIn(replicas, nodes) < needed) return false;
    return true;
  }

  /** Whether some ring has too few replicas for a quorum, even if all of them reply. */
  get isImpossible(): boolean {
    return this.isImpossibleWithout(NO_NODES);
  }

  /** Whether some ring has no quorum without these replicas. */
  isImpossibleWithout(excludedNodes: readonly NodeId[]): boolean {
    for (const { replicas, needed } of this.parts)
      if (replicas.length - countIn(replicas, excludedNodes) < needed) return true;
    return false;
  }

  /** @param states the state of each replica, in their order */
  decide(states: readonly ReplyState[]): QuorumDecision {
    let combinedDecision: QuorumDecision = 'met';
    for (const part of this.parts) {
      const decision = this.#decidePart(part, states);
      if (decision === 'impossible') return decision;
      if (decision === 'waiting') combinedDecision = decision;
    }
    return combinedDecision;
  }

  #decidePart({ replicas, needed }: RingQuorum, states: readonly ReplyState[]): QuorumDecision {
    let [succeeded, refused, removed] = [0, 0, 0];
    for (const replica of replicas) {
      const state = states[this.replicas.indexOf(replica)];
      if (state === 'success') succeeded += 1;
      else if (state === 'refusal') refused += 1;
      else if (state === 'removed') removed += 1;
    }
    return decideQuorum({ asked: replicas.length, needed, succeeded, refused, removed });
  }
}

/** The quorum for a key in the ring as this node sees it now. */
export function findQuorum(view: RingView, key: Key, size: QuorumSize): KeyQuorum {
  const placements = view.asksBothRings ? view.getReplicaSets(key) : view.getReplicaSets(key).slice(-1);
  return new KeyQuorum(
    placements.map(({ replicas, quorum, majority }) => ({
      replicas,
      needed: size === 'one' ? 1 : size === 'quorum' ? quorum : majority,
    })),
  );
}

function countIn(replicas: readonly NodeId[], among: readonly NodeId[]): number {
  let count = 0;
  for (const replica of replicas) if (among.includes(replica)) count += 1;
  return count;
}
