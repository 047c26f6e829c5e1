import { must } from '../../lib/assert.ts';
import type { RandomStream } from '../../lib/random.ts';
import { draw, scale } from '../../lib/random.ts';
import type { Effects } from '../effect.ts';
import type { Key, NodeId, RequestId } from '../ids.ts';
import type { Message } from '../message.ts';
import type { Operation } from '../operation.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import type { Tick, Ticks } from '../time.ts';
import { ticks } from '../time.ts';
import { timer } from '../timer.ts';
import type { Version } from '../version.ts';
import { compareVersion } from '../version.ts';
import { replyToClient } from './client-reply.ts';
import type { ClientRequest } from './client-request.ts';
import { getTransferTicks } from './client-request.ts';
import type { ProposalPlan } from './consensus-proposal.ts';
import { ConsensusProposal, findNewestRecord, planProposal } from './consensus-proposal.ts';
import { KeyQueue } from './key-queue.ts';
import { findQuorum } from './key-quorum.ts';
import { targetIncarnations } from './target-incarnations.ts';
import type { VersionClock } from './version-clock.ts';

/** What the protocols of all consistency levels need of their node. */
export interface RegisterOptions {
  readonly id: NodeId;
  readonly incarnation: number;
  readonly settings: Settings;
  readonly view: RingView;
  readonly clock: VersionClock;
  /** Opens the random stream for pauses between ballots, when the first ballot is rejected. */
  readonly openRandom: () => RandomStream;
}

/**
 * Writes the present value of a key again under a new ballot, which ends all earlier ballots. Calls `onDecided` when a
 * majority has accepted it.
 */
export type Repropose = (key: Key, now: Tick, effects: Effects, onDecided: () => void) => void;

/** The result for the client, with its version. */
type ProposalEnd = Pick<ProposalPlan, 'result' | 'version'>;

/** Pauses and timeouts double at most this many times. */
const MAX_DOUBLINGS = 4;

/**
 * The proposer of consensus registers. Every key can be one, and each operation on it takes one or more
 * ballots.
 *
 * In phase 1 all replicas are asked for a promise and their record, and the replies of a majority determine the
 * proposal. In phase 2 the replicas store it under the ballot, and acceptance by a majority makes it the value
 * of the register. A proposer that learns of a higher ballot tries again above it, after a pause.
 * Source: Rystsov, "CASPaxos: Replicated State Machines without logs", 2018.
 */
export class ConsensusRegister {
  readonly #options: RegisterOptions;
  readonly #proposals = new Map<number, ConsensusProposal>();
  /**
   * Operations wait here for their turn on a key, since two concurrent ballots of one node for one key would only
   * reject each other.
   */
  readonly #queue = new KeyQueue<ConsensusProposal>();
  /** For each key that is reproposed, the function to call when its present value was decided again. */
  readonly #reproposing = new Map<Key, () => void>();
  #random: RandomStream | undefined;
  #proposalCount = 0;

  constructor(options: RegisterOptions) {
    this.#options = options;
  }

  request({ request, operation, deadline }: ClientRequest, now: Tick, effects: Effects): void {
    const { id, incarnation } = this.#options;
    const writeId = operation.token?.id ?? `n${id}.${incarnation}/${request}`;
    const proposal = this.#createProposal(request, operation, writeId, deadline);
    if (operation.kind === 'read') this.#query(proposal, now, effects);
    else this.#prepare(proposal, now, effects);
  }

  /** The ring has changed: ballots of earlier epochs are void. */
  ringChanged(now: Tick, effects: Effects): void {
    for (const proposal of [...this.#proposals.values()]) {
      const { stage, isAsking } = proposal;
      proposal.resetQuorum();
      if (stage === 'querying') this.#query(proposal, now, effects);
      else if (isAsking) this.#prepare(proposal, now, effects);
    }
  }

  /**
   * Proposes the present value of a key again, if a promise prevents a replica from being repaired.
   * @param onDecided called when a majority has accepted the value
   */
  repropose(key: Key, now: Tick, effects: Effects, onDecided: () => void = () => {}): void {
    if (this.#reproposing.has(key)) return;
    this.#reproposing.set(key, onDecided);
    const deadline = (now + this.#options.settings.operationTimeoutTicks) as Tick;
    this.#prepare(this.#createProposal(undefined, { kind: 'read', key }, '', deadline), now, effects);
  }

  /** A replica replies to the query of a read. */
  fetched(from: NodeId, message: Extract<Message, { kind: 'fetched' }>, now: Tick, effects: Effects): void {
    const proposal = this.#findByRequest(message.request);
    if (proposal?.stage !== 'querying' || !this.#isExpectedReply(proposal, from)) return;
    proposal.replies.push({ from, record: message.record });
    if (!proposal.hasMajority) return;
    if (!findNewestRecord(proposal.replies, now).isUnanimous) return this.#prepare(proposal, now, effects);
    proposal.plan = planProposal(proposal, must(proposal.ballot, 'ballot'), 0, now);
    this.#conclude(proposal, now, effects);
  }

  /** A replica replies in phase 1. */
  promised(from: NodeId, message: Extract<Message, { kind: 'promised' }>, now: Tick, effects: Effects): void {
    const proposal = this.#findByBallot(message.ballot, 'preparing');
    if (proposal === undefined || !this.#isExpectedReply(proposal, from)) return;
    if (message.higher !== undefined) return this.#addRefusal(proposal, from, now, effects);
    proposal.replies.push({ from, record: message.record });
    if (proposal.hasMajority) this.#propose(proposal, now, effects);
  }

  /** A replica replies in phase 2. */
  accepted(from: NodeId, message: Extract<Message, { kind: 'accepted' }>, now: Tick, effects: Effects): void {
    const proposal = this.#findByBallot(message.ballot, 'accepting');
    if (proposal === undefined || !this.#isExpectedReply(proposal, from)) return;
    if (message.higher !== undefined) return this.#addRefusal(proposal, from, now, effects);
    proposal.accepted.push(from);
    if (proposal.quorumOfKey.isReachedBy(proposal.accepted)) this.#conclude(proposal, now, effects);
  }

  /**
   * Called when a ballot has timed out, the pause after a rejected one has ended, or an operation has waited for its
   * turn too long. Begins the next ballot.
   */
  elapsed(number: number, now: Tick, effects: Effects): void {
    const proposal = this.#proposals.get(number);
    if (proposal === undefined) return;
    if (now >= proposal.deadline)
      return this.#finish(proposal, { result: proposal.failure, version: undefined }, now, effects);
    if (proposal.isAsking) proposal.timedOutBallots += 1;
    this.#prepare(proposal, now, effects);
  }

  #createProposal(
    request: RequestId | undefined,
    operation: Operation,
    id: string,
    deadline: Tick,
  ): ConsensusProposal {
    const number = this.#proposalCount;
    this.#proposalCount += 1;
    const proposal = new ConsensusProposal({ number, request, operation, id, deadline });
    this.#proposals.set(number, proposal);
    return proposal;
  }

  /** A read needs only one round if a whole majority holds the same version, since that version is decided. */
  #query(proposal: ConsensusProposal, now: Tick, effects: Effects): void {
    if (!this.#startBallot(proposal, 'querying', now, effects)) return;
    const request = must(proposal.request, 'request of a query');
    const { operation, quorumOfKey, targets } = proposal;
    const message: Message = {
      kind: 'fetch',
      request,
      key: operation.key,
      incarnations: targets.incarnations,
    };
    for (const replica of quorumOfKey.replicas) effects.send(replica, message);
  }

  #prepare(proposal: ConsensusProposal, now: Tick, effects: Effects): void {
    if (!this.#queue.enter(proposal.operation.key, proposal)) {
      proposal.stage = 'waiting';
      return this.#wait(proposal, this.#options.settings.operationTimeoutTicks, now, effects);
    }
    if (!this.#startBallot(proposal, 'preparing', now, effects)) return;
    const ballot = must(proposal.ballot, 'ballot');
    const { request, operation, quorumOfKey, targets } = proposal;
    const message: Message = {
      kind: 'prepare',
      request,
      key: operation.key,
      ballot,
      incarnations: targets.incarnations,
    };
    for (const replica of quorumOfKey.replicas) effects.send(replica, message);
  }

  /** @returns false if there are too few replicas to ask */
  #startBallot(
    proposal: ConsensusProposal,
    stage: 'querying' | 'preparing',
    now: Tick,
    effects: Effects,
  ): boolean {
    const { settings, view, clock } = this.#options;
    // All ballots of an operation use the same replicas, because votes of two sets must not be added up.
    const quorumOfKey =
      proposal.quorumOfKey.replicas.length > 0
        ? proposal.quorumOfKey
        : findQuorum(view, proposal.operation.key, 'majority');
    if (quorumOfKey.isImpossible) {
      this.#finish(proposal, { result: proposal.failure, version: undefined }, now, effects);
      return false;
    }
    const targets = targetIncarnations(quorumOfKey.replicas, view, settings);
    proposal.begin(stage, clock.next(now), quorumOfKey, targets);
    // The timeout doubles with each ballot, so that even a slow majority replies in time eventually.
    const timeout = settings.ballotPatienceTicks << Math.min(proposal.timedOutBallots, MAX_DOUBLINGS);
    this.#wait(proposal, ticks(timeout + getTransferTicks(proposal.operation, null)), now, effects);
    return true;
  }

  #propose(proposal: ConsensusProposal, now: Tick, effects: Effects): void {
    const ballot = must(proposal.ballot, 'ballot');
    const plan = planProposal(proposal, ballot, this.#options.settings.lineageLength, now);
    proposal.plan = plan;
    const { record, isClientChange } = plan;
    if (record === undefined) return this.#conclude(proposal, now, effects);
    const { request, operation, quorumOfKey, targets } = proposal;
    const { replicas } = quorumOfKey;
    if (isClientChange) proposal.firstSentBallot ??= ballot;
    proposal.stage = 'accepting';
    proposal.refused.length = 0;
    const verb = isClientChange ? operation.kind : 'read';
    const message: Message = {
      kind: 'accept',
      request,
      verb,
      record,
      replicas,
      incarnations: targets.incarnations,
    };
    for (const replica of replicas) effects.send(replica, message);
  }

  #addRefusal(proposal: ConsensusProposal, from: NodeId, now: Tick, effects: Effects): void {
    proposal.refused.push(from);
    if (!proposal.isRejected) return;
    const { settings, openRandom } = this.#options;
    this.#random ??= openRandom();
    const maxPause = settings.ballotBackoffTicks << Math.min(proposal.rejectedBallots, MAX_DOUBLINGS);
    const pause = 1 + scale(draw(this.#random, proposal.number, proposal.rejectedBallots, 0, 0), maxPause);
    proposal.rejectedBallots += 1;
    proposal.stage = 'pausing';
    this.#wait(proposal, ticks(pause), now, effects);
  }

  #wait(proposal: ConsensusProposal, ticksToWait: Ticks, now: Tick, effects: Effects): void {
    const remainingTicks = Math.max(0, proposal.deadline - now);
    effects.setTimer(timer('register', proposal.number), ticks(Math.min(ticksToWait, remainingTicks)));
  }

  /** The plan of the proposal is decided. */
  #conclude(proposal: ConsensusProposal, now: Tick, effects: Effects): void {
    const plan = must(proposal.plan, 'plan');
    if (proposal.request === undefined) this.#reproposing.get(proposal.operation.key)?.();
    this.#finish(proposal, plan, now, effects);
  }

  /** Replies to the client, and starts the operations that have waited for the same key. */
  #finish(proposal: ConsensusProposal, end: ProposalEnd, now: Tick, effects: Effects): void {
    this.#replyToClient(proposal, end, effects);
    const { key } = proposal.operation;
    for (
      let next = this.#queue.leave(key, proposal);
      next !== undefined;
      next = this.#queue.leave(key, next)
    ) {
      if (next.operation.kind !== 'read' || next.request === undefined)
        return this.#prepare(next, now, effects);
      // The operation before it is complete, so a query may be enough; it does not occupy the queue.
      this.#query(next, now, effects);
    }
  }

  #replyToClient(proposal: ConsensusProposal, { result, version }: ProposalEnd, effects: Effects): void {
    const { number, request, operation, quorumOfKey } = proposal;
    this.#proposals.delete(number);
    effects.cancelTimer(timer('register', number));
    if (request === undefined) {
      this.#reproposing.delete(operation.key);
      return;
    }
    const decidedVersion = result.kind === 'ok' ? version : undefined;
    const copies = operation.kind === 'read' ? undefined : proposal.accepted.length;
    replyToClient(
      { request, operation, replicas: quorumOfKey.replicas, copies },
      result,
      decidedVersion,
      effects,
    );
  }

  /** @returns false for a repeated reply, or one from a node that was not asked */
  #isExpectedReply(proposal: ConsensusProposal, from: NodeId): boolean {
    const { quorumOfKey, replies, accepted, refused, stage } = proposal;
    if (!quorumOfKey.replicas.includes(from) || refused.includes(from)) return false;
    return stage === 'accepting' ? !accepted.includes(from) : !replies.some((reply) => reply.from === from);
  }

  #findByRequest(request: RequestId): ConsensusProposal | undefined {
    for (const proposal of this.#proposals.values()) if (proposal.request === request) return proposal;
    return undefined;
  }

  #findByBallot(ballot: Version, stage: ConsensusProposal['stage']): ConsensusProposal | undefined {
    for (const proposal of this.#proposals.values()) {
      if (proposal.stage !== stage || proposal.ballot === undefined) continue;
      if (compareVersion(proposal.ballot, ballot) === 0) return proposal;
    }
    return undefined;
  }
}
