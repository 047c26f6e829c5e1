import { type CreatePreferenceLists, cacheByRing } from './preference-lists.ts';
import type { Decision, StoreTrace } from './store-trace.ts';

/** A set of replicas and how many of them must reply. */
export interface Quorum {
  /** Undefined if the trace does not record them. */
  readonly replicas: readonly number[] | undefined;
  readonly needed: number;
}

/**
 * Works out which replicas a coordinator had to contact for a request, from the epochs (numbered ring
 * configurations) that the coordinator had adopted at the time. Used by `checkQuorumArithmetic`. Positions
 * are indexes into the trace, not places on the ring.
 */
export class RequiredReplicas {
  readonly #adoptedEpochs: StoreTrace['adoptedEpochs'];
  readonly #createPreferenceLists: CreatePreferenceLists;

  constructor(adoptedEpochs: StoreTrace['adoptedEpochs'], createPreferenceLists: CreatePreferenceLists) {
    this.#adoptedEpochs = adoptedEpochs;
    this.#createPreferenceLists = cacheByRing(createPreferenceLists);
  }

  /**
   * Returns the quorums that a decision needed: one in the current ring and, while a ring change is pending,
   * one in the target ring. In a small ring, `quorumSize` is capped at a majority of its members.
   */
  findQuorums({ position, event, note }: Decision, quorumSize: number): readonly Quorum[] {
    const lastAdoption = this.#adoptedEpochs.findLast(
      (adoption) => adoption.position < position && adoption.event.node === event.node,
    );
    // The ring follows the member list if the nodes do not agree on epochs.
    if (lastAdoption === undefined) return [{ replicas: note.replicas, needed: quorumSize }];
    const { owners, target } = lastAdoption.note;
    const countNeeded = (ring: readonly number[]) => Math.min(quorumSize, Math.floor(ring.length / 2) + 1);
    if (target === undefined) return [{ replicas: note.replicas, needed: countNeeded(owners) }];
    return [owners, target].map((ring) => ({
      replicas: this.#createPreferenceLists(ring)(note.key),
      needed: countNeeded(ring),
    }));
  }

  /** Returns the key's replicas in every ring that the coordinator used from the request to the decision. */
  findContactedReplicas({ position, event, note }: Decision, requestPosition: number): Quorum['replicas'] {
    const adoptions = this.#adoptedEpochs.filter(
      (adoption) => adoption.position < position && adoption.event.node === event.node,
    );
    const firstLaterIndex = adoptions.findIndex((adoption) => adoption.position > requestPosition);
    if (firstLaterIndex < 0) return note.replicas;
    // The epoch in effect when the request arrived, and all later ones.
    const rings = adoptions
      .slice(Math.max(0, firstLaterIndex - 1))
      .flatMap(({ note: { owners, target } }) => (target === undefined ? [owners] : [owners, target]));
    return [...new Set(rings.flatMap((ring) => this.#createPreferenceLists(ring)(note.key)))];
  }
}
