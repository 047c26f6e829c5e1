import type { RequestId } from '../../../base/model/ids.ts';
import { compareVersion, type Version } from '../../../base/model/version.ts';
import { ConsensusProposal } from './consensus-proposal.ts';

/** The open proposals of a node, by what its timers, its clients and the replicas' replies name. */
export class ProposalTable {
  readonly #byId = new Map<number, ConsensusProposal>();
  readonly #byRequest = new Map<RequestId | undefined, ConsensusProposal>();
  /** By the counter of their latest ballot. */
  readonly #byBallot = new Map<number | undefined, ConsensusProposal>();
  #count = 0;

  add(fields: Pick<ConsensusProposal, 'request' | 'operation' | 'writeId' | 'deadline'>): ConsensusProposal {
    const proposal = new ConsensusProposal({ id: this.#count++, ...fields });
    this.#byId.set(proposal.id, proposal);
    if (proposal.request !== undefined) this.#byRequest.set(proposal.request, proposal);
    return proposal;
  }

  /** Starts a new ballot of the proposal. */
  begin(proposal: ConsensusProposal, ...ballot: Parameters<ConsensusProposal['begin']>): void {
    this.#byBallot.delete(proposal.ballot?.counter);
    proposal.begin(...ballot);
    proposal.firstLateId = this.#count;
    this.#byBallot.set(proposal.ballot?.counter, proposal);
  }

  delete({ id, request, ballot }: ConsensusProposal): void {
    this.#byId.delete(id);
    this.#byRequest.delete(request);
    this.#byBallot.delete(ballot?.counter);
  }

  list(): readonly ConsensusProposal[] {
    return [...this.#byId.values()];
  }

  find(id: number): ConsensusProposal | undefined {
    return this.#byId.get(id);
  }

  findByRequest(request: RequestId): ConsensusProposal | undefined {
    return this.#byRequest.get(request);
  }

  findByBallot(ballot: Version, stage: ConsensusProposal['stage']): ConsensusProposal | undefined {
    const proposal = this.#byBallot.get(ballot.counter);
    if (proposal?.stage !== stage || proposal.ballot === undefined) return undefined;
    return compareVersion(proposal.ballot, ballot) === 0 ? proposal : undefined;
  }
}
