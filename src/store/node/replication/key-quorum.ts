import { type Key, NO_NODES, type NodeId } from '../../../base/model/ids.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { QuorumSize } from './level.ts';
import { decideQuorum, type QuorumDecision } from './quorum.ts';

/** The replicas of a key in one ring, and how many of them make a quorum. */
interface RingQuorum {
  readonly replicas: readonly NodeId[];
  readonly needed: number;
}

/** The state of a replica's reply. `removed`: the replica has left the cluster, and will not reply. */
export type ReplyState = 'awaited' | 'success' | 'refusal' | 'removed';

/**
 * The quorum rule for one key. While a ring change is pending, an operation needs a quorum in both the
 * current and the next ring, so that any two operations overlap in at least one of them.
 * Sources: Ongaro and Ousterhout, Raft, 2014, §6 (joint consensus); Lynch and Shvartsman, RAMBO, 2002.
 */
export class KeyQuorum {
  /** The quorum in the current ring, followed by the quorum in the next ring while a change is pending. */
  readonly ringQuorums: readonly RingQuorum[];
  /** The distinct replicas of all rings, primary first. */
  readonly replicas: readonly NodeId[];

  constructor(ringQuorums: readonly RingQuorum[]) {
    const [first] = ringQuorums;
    this.ringQuorums = ringQuorums;
    // The common case of a single ring shares its list, to avoid an allocation per operation.
    this.replicas =
      first !== undefined && ringQuorums.length === 1
        ? first.replicas
        : [...new Set(ringQuorums.flatMap(({ replicas }) => replicas))];
  }

  /** Returns whether `nodes` include a quorum of every ring. */
  isReachedBy(nodes: readonly NodeId[]): boolean {
    for (const { replicas, needed } of this.ringQuorums) if (countIn(replicas, nodes) < needed) return false;
    return true;
  }

  /** Whether some ring has too few replicas for a quorum, even if all of them reply. */
  get isImpossible(): boolean {
    return this.isImpossibleWithout(NO_NODES);
  }

  /** Returns whether some ring cannot form a quorum without `excludedNodes`. */
  isImpossibleWithout(excludedNodes: readonly NodeId[]): boolean {
    for (const { replicas, needed } of this.ringQuorums)
      if (replicas.length - countIn(replicas, excludedNodes) < needed) return true;
    return false;
  }

  /** Evaluates the replies so far. `states` has one entry per replica, in the order of `replicas`. */
  decide(states: readonly ReplyState[]): QuorumDecision {
    let combinedDecision: QuorumDecision = 'met';
    for (const ringQuorum of this.ringQuorums) {
      const decision = this.#decideRing(ringQuorum, states);
      if (decision === 'impossible') return decision;
      if (decision === 'waiting') combinedDecision = decision;
    }
    return combinedDecision;
  }

  #decideRing({ replicas, needed }: RingQuorum, states: readonly ReplyState[]): QuorumDecision {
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

/** Builds the quorum rule for a key from this node's current view of the ring. */
export function buildQuorum(view: RingView, key: Key, size: QuorumSize): KeyQuorum {
  // `asksBothRings` is false only if a scenario turns joint quorums off, to reproduce the bug they prevent.
  const replicaSets = view.asksBothRings ? view.getReplicaSets(key) : view.getReplicaSets(key).slice(-1);
  return new KeyQuorum(
    replicaSets.map(({ replicas, quorum, majority }) => {
      const configuredCount = size === 'majority' ? majority : quorum;
      return { replicas, needed: size === 'one' ? 1 : configuredCount };
    }),
  );
}

function countIn(replicas: readonly NodeId[], nodes: readonly NodeId[]): number {
  let count = 0;
  for (const replica of replicas) if (nodes.includes(replica)) count += 1;
  return count;
}
