import type { NodeId } from '../ids.ts';
import type { Version } from '../version.ts';
import { compareVersion } from '../version.ts';
import type { Epoch } from './epoch.ts';

/** The promise and the acceptance of one owner for the next epoch. Both are durable before the owner replies. */
export interface EpochVote {
  /** The number of the epoch that is voted on. */
  readonly slot: number;
  readonly promised: Version;
  readonly accepted?: { readonly ballot: Version; readonly epoch: Epoch };
}

/** The vote after a promise to this ballot; undefined if a higher ballot was promised. */
export function promiseBallot(
  vote: EpochVote | undefined,
  slot: number,
  ballot: Version,
): EpochVote | undefined {
  if (vote?.slot === slot && compareVersion(vote.promised, ballot) > 0) return undefined;
  return vote?.slot === slot ? { ...vote, promised: ballot } : { slot, promised: ballot };
}

/** The vote after the acceptance of this epoch; undefined if a higher ballot was promised. */
export function acceptEpoch(
  vote: EpochVote | undefined,
  ballot: Version,
  epoch: Epoch,
): EpochVote | undefined {
  if (vote?.slot === epoch.number && compareVersion(vote.promised, ballot) > 0) return undefined;
  return { slot: epoch.number, promised: ballot, accepted: { ballot, epoch } };
}

/**
 * One ballot for the next epoch at its proposer: preparing → accepting → decided, by a majority of the owners
 * in effect. Where an operator has declared so many owners lost that no majority is left, all remaining owners
 * must agree: no other node can know of another decision.
 * Source: Lamport, "Paxos made simple", 2001.
 */
export class EpochProposal {
  readonly ballot: Version;
  readonly voters: readonly NodeId[];
  readonly #proposed: Epoch;
  readonly #majority: number;
  readonly #supporters = new Set<NodeId>();
  #stage: 'preparing' | 'accepting' = 'preparing';
  #acceptedBefore: EpochVote['accepted'];

  /** @param lost voters that an operator has declared lost for good */
  constructor(ballot: Version, proposed: Epoch, voters: readonly NodeId[], lost: readonly NodeId[] = []) {
    this.ballot = ballot;
    this.#proposed = proposed;
    this.voters = voters.filter((voter) => !lost.includes(voter));
    this.#majority = Math.min(Math.floor(voters.length / 2) + 1, this.voters.length);
  }

  get slot(): number {
    return this.#proposed.number;
  }

  /**
   * The epoch with the highest ballot that a voter has accepted before, since it may be decided already;
   * otherwise the proposed one.
   */
  get epoch(): Epoch {
    return this.#acceptedBefore?.epoch ?? this.#proposed;
  }

  /** @returns whether this promise completes the majority, so that the epoch can be sent for acceptance */
  addPromise(from: NodeId, accepted: EpochVote['accepted']): boolean {
    if (this.#stage !== 'preparing' || !this.voters.includes(from)) return false;
    this.#supporters.add(from);
    if (accepted !== undefined && hasHigherBallot(accepted, this.#acceptedBefore))
      this.#acceptedBefore = accepted;
    if (!this.#isMajority) return false;
    this.#supporters.clear();
    this.#stage = 'accepting';
    return true;
  }

  /** @returns whether this acceptance completes the majority: the epoch is decided */
  addAcceptance(from: NodeId): boolean {
    if (this.#stage !== 'accepting' || !this.voters.includes(from)) return false;
    const wasMajority = this.#isMajority;
    this.#supporters.add(from);
    return !wasMajority && this.#isMajority;
  }

  get #isMajority(): boolean {
    return this.#supporters.size >= this.#majority;
  }
}

function hasHigherBallot(a: NonNullable<EpochVote['accepted']>, b: EpochVote['accepted']): boolean {
  return b === undefined || compareVersion(a.ballot, b.ballot) > 0;
}
