import type { NodeId } from '../../../base/model/ids.ts';
import { compareVersion, type Version } from '../../../base/model/version.ts';
import type { Epoch } from './epoch.ts';

/** A Paxos acceptor's state for the next epoch (numbered set of ring owners). Durable before it replies. */
export interface EpochVote {
  /** The number of the epoch being voted on. */
  readonly slot: number;
  /** The highest ballot promised. */
  readonly promised: Version;
  readonly accepted?: { readonly ballot: Version; readonly epoch: Epoch };
}

/** Paxos phase 1: returns the vote after promising `ballot`, or undefined if a higher ballot was promised. */
export function promiseBallot(
  vote: EpochVote | undefined,
  slot: number,
  ballot: Version,
): EpochVote | undefined {
  if (vote?.slot === slot && compareVersion(vote.promised, ballot) > 0) return undefined;
  return vote?.slot === slot ? { ...vote, promised: ballot } : { slot, promised: ballot };
}

/** Paxos phase 2: returns the vote after accepting `epoch`, or undefined if a higher ballot was promised. */
export function acceptEpoch(
  vote: EpochVote | undefined,
  ballot: Version,
  epoch: Epoch,
): EpochVote | undefined {
  if (vote?.slot === epoch.number && compareVersion(vote.promised, ballot) > 0) return undefined;
  return { slot: epoch.number, promised: ballot, accepted: { ballot, epoch } };
}

/**
 * The proposer's tally for one Paxos ballot, used by `EpochConsensus`. Each phase needs a majority of the
 * current owners. If an operator has declared so many owners lost that no majority is left, all remaining
 * owners must agree instead.
 * Source: Lamport, "Paxos made simple", 2001.
 */
export class EpochProposal {
  readonly ballot: Version;
  readonly voters: readonly NodeId[];
  readonly #proposedEpoch: Epoch;
  readonly #votesNeeded: number;
  /** The voters that have agreed in the current phase. */
  readonly #supporters = new Set<NodeId>();
  #stage: 'preparing' | 'accepting' = 'preparing';
  #highestAccepted: EpochVote['accepted'];

  /** @param lostVoters the voters that an operator has declared permanently lost */
  constructor(
    ballot: Version,
    proposedEpoch: Epoch,
    voters: readonly NodeId[],
    lostVoters: readonly NodeId[] = [],
  ) {
    this.ballot = ballot;
    this.#proposedEpoch = proposedEpoch;
    this.voters = voters.filter((voter) => !lostVoters.includes(voter));
    this.#votesNeeded = Math.min(Math.floor(voters.length / 2) + 1, this.voters.length);
  }

  get slot(): number {
    return this.#proposedEpoch.number;
  }

  /**
   * The epoch to send in phase 2. If any voter has already accepted an epoch, the one with the highest ballot
   * is used, because it may have been decided.
   */
  get epoch(): Epoch {
    return this.#highestAccepted?.epoch ?? this.#proposedEpoch;
  }

  /** Whether a voter has reported an epoch that it had accepted before. */
  get hasFoundAccepted(): boolean {
    return this.#highestAccepted !== undefined;
  }

  /** Counts a promise. Returns true if it completes the majority, so that phase 2 can start. */
  addPromise(from: NodeId, accepted: EpochVote['accepted']): boolean {
    if (this.#stage !== 'preparing' || !this.voters.includes(from)) return false;
    this.#supporters.add(from);
    if (accepted !== undefined && hasHigherBallot(accepted, this.#highestAccepted))
      this.#highestAccepted = accepted;
    if (!this.#hasMajority) return false;
    this.#supporters.clear();
    this.#stage = 'accepting';
    return true;
  }

  /** Counts an acceptance. Returns true if it completes the majority, so that the epoch is decided. */
  addAcceptance(from: NodeId): boolean {
    if (this.#stage !== 'accepting' || !this.voters.includes(from)) return false;
    const hadMajority = this.#hasMajority;
    this.#supporters.add(from);
    return !hadMajority && this.#hasMajority;
  }

  get #hasMajority(): boolean {
    return this.#supporters.size >= this.#votesNeeded;
  }
}

function hasHigherBallot(a: NonNullable<EpochVote['accepted']>, b: EpochVote['accepted']): boolean {
  return b === undefined || compareVersion(a.ballot, b.ballot) > 0;
}
