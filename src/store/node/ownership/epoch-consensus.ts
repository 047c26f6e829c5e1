import { assert } from '../../../base/lib/assert.ts';
import { drawBelow, type RandomStream } from '../../../base/lib/random.ts';
import type { NodeId } from '../../../base/model/ids.ts';
import { addTicks, type Tick, type Ticks } from '../../../base/model/time.ts';
import { compareVersion, type Version } from '../../../base/model/version.ts';
import type { WriteAheadLog } from '../durability/write-ahead-log.ts';
import type { Effects } from '../effect.ts';
import { type Epoch, listVoters } from './epoch.ts';
import { acceptEpoch, EpochProposal, type EpochVote, promiseBallot } from './epoch-proposal.ts';
import { renewEpoch } from './next-epoch.ts';
import type { OwnershipMessage } from './ownership-message.ts';

export type EpochConsensusMessage = Extract<
  OwnershipMessage,
  { readonly kind: 'prepare-epoch' | 'epoch-promised' | 'accept-epoch' | 'epoch-accepted' }
>;

/** A voter's reply to a proposer. */
type VoterReply = Extract<EpochConsensusMessage, { readonly kind: 'epoch-promised' | 'epoch-accepted' }>;

/**
 * A proposal without a majority is abandoned after 2 to 5 intervals: this minimum plus a random jitter, which
 * keeps competing proposers from retrying in lockstep.
 */
const MIN_TIMEOUT_INTERVALS = 2;
/** The exclusive upper bound of the jitter. */
const JITTER_INTERVALS = 4;

interface EpochConsensusOptions {
  readonly id: NodeId;
  readonly incarnation: number;
  readonly intervalTicks: Ticks;
  readonly log: WriteAheadLog;
  readonly random: RandomStream;
}

/**
 * Single-decree Paxos on the next epoch (numbered set of ring owners). Every current owner is a voter, and
 * any node may propose. The "slot" is the number of the epoch being decided.
 *
 * 1. `prepare-epoch`: voters promise to reject lower ballots, and report any epoch that they have accepted.
 * 2. `accept-epoch`: after a majority has promised, the proposer sends the reported epoch with the highest
 *    ballot, or its own if there is none.
 * 3. The epoch is decided once a majority has accepted it.
 *
 * Invariant: a vote is durable before it is sent, so at most one epoch is decided per slot.
 */
export class EpochConsensus {
  readonly #options: EpochConsensusOptions;
  /** The latest vote, which may not be durable yet. */
  #vote: EpochVote | undefined;
  /** How many proposals this node has made. Each attempt draws a different random timeout. */
  #attemptCount = 0;
  /** The highest ballot counter that this node has seen. */
  #highestCounter = 0;
  #proposal: EpochProposal | undefined;
  /** The tick at which the open proposal is abandoned. */
  #proposalDeadline = 0;
  /** Whether the open proposal comes from `confirm`. */
  #isConfirming = false;
  #confirmedNumber: number | undefined;

  constructor(options: EpochConsensusOptions) {
    this.#options = options;
    this.#vote = options.log.state.epochVote;
  }

  /** Returns whether this node has a proposal in flight that has not timed out. */
  isProposing(now: Tick): boolean {
    return this.#proposal !== undefined && now < this.#proposalDeadline;
  }

  /** Forgets the open proposal. Called when another epoch takes effect, since its number is then taken. */
  abandonProposal(): void {
    this.#proposal = undefined;
  }

  /** The epoch that a ballot of this node has last decided, or found to be the newest. */
  get confirmedNumber(): number | undefined {
    return this.#confirmedNumber;
  }

  /** Makes sure that `confirmedNumber` comes from a ballot that begins after this call. */
  forgetBallots(): void {
    this.abandonProposal();
    this.#confirmedNumber = undefined;
  }

  /**
   * Finds out whether `epoch` is the newest, by phase 1 alone: if a majority has accepted no successor, none is
   * decided. A successor that a voter does report goes through phase 2.
   */
  confirm(epoch: Epoch, lostVoters: readonly NodeId[], now: Tick, effects: Effects): void {
    this.propose(renewEpoch(epoch), listVoters(epoch), lostVoters, now, effects);
    this.#isConfirming = true;
  }

  /** Starts a new ballot for `proposedEpoch`. The `lostVoters` are permanently gone and are not asked. */
  propose(
    proposedEpoch: Epoch,
    voters: readonly NodeId[],
    lostVoters: readonly NodeId[],
    now: Tick,
    effects: Effects,
  ): void {
    const { id, incarnation, intervalTicks, random } = this.#options;
    this.#attemptCount += 1;
    this.#isConfirming = false;
    const intervals =
      MIN_TIMEOUT_INTERVALS + drawBelow(JITTER_INTERVALS, random, { round: this.#attemptCount });
    this.#proposalDeadline = addTicks(now, (intervals * intervalTicks) as Ticks);
    this.#highestCounter += 1;
    const ballot = { counter: this.#highestCounter, writer: id, incarnation };
    this.#proposal = new EpochProposal(ballot, proposedEpoch, voters, lostVoters);
    for (const voter of this.#proposal.voters)
      effects.send(voter, { kind: 'prepare-epoch', slot: proposedEpoch.number, ballot });
  }

  /** Handles a Paxos message. Returns the decided epoch if this completes a majority of acceptances. */
  receive(from: NodeId, message: EpochConsensusMessage, effects: Effects): Epoch | undefined {
    this.#observe(message.ballot);
    switch (message.kind) {
      case 'prepare-epoch': {
        const { slot, ballot } = message;
        const nextVote = promiseBallot(this.#vote, slot, ballot);
        const accepted = nextVote?.accepted === undefined ? {} : { accepted: nextVote.accepted };
        this.#replyToProposer(nextVote, from, { kind: 'epoch-promised', slot, ballot, ...accepted }, effects);
        return undefined;
      }
      case 'accept-epoch': {
        const { ballot, epoch } = message;
        const reply = { kind: 'epoch-accepted', slot: epoch.number, ballot } as const;
        this.#replyToProposer(acceptEpoch(this.#vote, ballot, epoch), from, reply, effects);
        return undefined;
      }
      case 'epoch-promised':
      case 'epoch-accepted':
        return this.#countReply(from, message, effects);
    }
  }

  /** Casts `nextVote` and replies once it is durable. Without a vote, refuses with the higher ballot. */
  #replyToProposer(nextVote: EpochVote | undefined, from: NodeId, reply: VoterReply, effects: Effects): void {
    if (!this.mayVote(reply.slot)) return;
    if (nextVote === undefined) {
      const higher = this.#vote?.promised;
      return effects.send(from, higher === undefined ? reply : { ...reply, higher });
    }
    const earlier = this.#vote?.slot === nextVote.slot ? this.#vote.promised : nextVote.promised;
    assert(
      compareVersion(nextVote.promised, earlier) >= 0,
      'a vote breaks a promise about epoch',
      nextVote.slot,
    );
    this.#vote = nextVote;
    this.#options.log.append({ kind: 'vote', vote: nextVote }, effects);
    this.#options.log.sendWhenDurable({ to: from, message: reply }, effects);
  }

  /** Counts a voter's reply to the open proposal. Starts phase 2, or returns the epoch once it is decided. */
  #countReply(from: NodeId, message: VoterReply, effects: Effects): Epoch | undefined {
    const { slot, ballot, higher } = message;
    if (higher !== undefined) this.#observe(higher);
    const proposal = this.#proposal;
    const isOwnProposal = proposal?.slot === slot && compareVersion(proposal.ballot, ballot) === 0;
    // A refusal needs no action: the proposal times out, and the next one starts above `higher`.
    if (!isOwnProposal || higher !== undefined) return undefined;
    if (message.kind === 'epoch-accepted') {
      if (!proposal.addAcceptance(from)) return undefined;
      this.#confirmedNumber = slot;
      return proposal.epoch;
    }
    if (!proposal.addPromise(from, message.accepted)) return undefined;
    if (this.#isConfirming && !proposal.hasFoundAccepted) {
      this.#confirmedNumber = slot - 1;
      this.abandonProposal();
      return undefined;
    }
    const { voters, epoch } = proposal;
    for (const voter of voters) effects.send(voter, { kind: 'accept-epoch', ballot, epoch });
    return undefined;
  }

  /** Returns false if a damaged disk may have lost this node's vote for `slot`, so that it must abstain. */
  mayVote(slot: number): boolean {
    const { hasUnidentifiedLoss, abstainUpTo } = this.#options.log.state;
    return !hasUnidentifiedLoss && slot > abstainUpTo;
  }

  #observe({ counter }: Version): void {
    this.#highestCounter = Math.max(this.#highestCounter, counter);
  }
}
