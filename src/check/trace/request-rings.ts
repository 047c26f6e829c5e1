import type { Key } from '../../core/ids.ts';
import type { PreferenceLists } from './movement-needs.ts';
import type { IndexedNote, TraceIndex } from './trace-index.ts';

/** A set of replicas and how many of them must reply. */
export interface Quorum {
  /** Undefined if the trace does not record them. */
  readonly replicas: readonly number[] | undefined;
  readonly needed: number;
}

type Decision = IndexedNote<'operation-decided'>;

/**
 * Works out which replicas a coordinator had to contact for a request, from the epochs (numbered ring
 * configurations) that the coordinator had adopted at the time. Used by `checkQuorumArithmetic`.
 */
export class RequestRings {
  readonly #adoptedEpochs: TraceIndex['adoptedEpochs'];
  readonly #createPreferenceLists: (members: readonly number[]) => PreferenceLists;
  /** Cache, keyed by the comma-separated members of a ring. */
  readonly #preferenceListsByRing = new Map<string, PreferenceLists>();

  /**
   * @param createPreferenceLists given a ring's sorted members, returns the function that maps a key to its
   * replicas
   */
  constructor(
    adoptedEpochs: TraceIndex['adoptedEpochs'],
    createPreferenceLists: (members: readonly number[]) => PreferenceLists,
  ) {
    this.#adoptedEpochs = adoptedEpochs;
    this.#createPreferenceLists = createPreferenceLists;
  }

  /**
   * Returns the quorums that a decision needed: one in the current ring and, while a ring change is pending,
   * one in the target ring. In a small ring, `quorum` is capped at a majority of its members.
   */
  findQuorums({ position, event, note }: Decision, quorum: number): readonly Quorum[] {
    const epoch = this.#adoptedEpochs.findLast(
      (adoption) => adoption.position < position && adoption.event.node === event.node,
    );
    if (epoch === undefined) return [{ replicas: note.replicas, needed: quorum }];
    const { owners, target } = epoch.note;
    const requiredReplies = (ring: readonly number[]) => Math.min(quorum, Math.floor(ring.length / 2) + 1);
    if (target === undefined) return [{ replicas: note.replicas, needed: requiredReplies(owners) }];
    return [owners, target].map((ring) => ({
      replicas: this.#findReplicas(note.key, ring),
      needed: requiredReplies(ring),
    }));
  }

  /**
   * Returns the key's replicas in every ring that the coordinator used between the request and the decision.
   */
  findContactedReplicas(
    { position, event, note }: Decision,
    requestPosition: number,
  ): readonly number[] | undefined {
    const epochsOfNode = this.#adoptedEpochs.filter(
      (adoption) => adoption.position < position && adoption.event.node === event.node,
    );
    const adoptedMeanwhile = epochsOfNode.filter((adoption) => adoption.position > requestPosition);
    if (adoptedMeanwhile.length === 0) return note.replicas;
    // The epoch in effect when the request arrived, and all later ones.
    const epochs = [
      ...epochsOfNode.filter((adoption) => adoption.position < requestPosition).slice(-1),
      ...adoptedMeanwhile,
    ];
    const rings = epochs.flatMap(({ note: { owners, target } }) =>
      target === undefined ? [owners] : [owners, target],
    );
    return [...new Set(rings.flatMap((ring) => this.#findReplicas(note.key, ring)))];
  }

  #findReplicas(key: Key, members: readonly number[]): readonly number[] {
    const ringKey = members.join();
    const preferenceLists = this.#preferenceListsByRing.get(ringKey) ?? this.#createPreferenceLists(members);
    this.#preferenceListsByRing.set(ringKey, preferenceLists);
    return preferenceLists(key);
  }
}
