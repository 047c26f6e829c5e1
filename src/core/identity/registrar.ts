import type { WriteAheadLog } from '../durability/write-ahead-log.ts';
import type { Effects } from '../effect.ts';
import type { NodeId } from '../ids.ts';
import type { ClaimVerdict, IdentityMessage, ProcessIdentity } from './identity-message.ts';
import { isSameProcess } from './identity-message.ts';
import { toProcessEntry } from './process-entry.ts';

type ClaimMessage = Extract<IdentityMessage, { readonly kind: 'claim' }>;

/**
 * Remembers which process runs as each other node, and judges claims. A claim is the request of a starting process to
 * run as a node. It is granted if the disk was last written by the remembered process, and its log is at least as long
 * as that process reported.
 */
export class Registrar {
  readonly #log: WriteAheadLog;
  /** The newest process of each node, even if the entry is not durable yet. */
  readonly #knownProcesses: Map<NodeId, ProcessIdentity>;
  /**
   * The log length that each process reported last. It is not written to disk, because that would make this log
   * grow, which would be reported in turn.
   */
  readonly #logLengths = new Map<NodeId, number>();

  constructor(log: WriteAheadLog) {
    this.#log = log;
    this.#knownProcesses = new Map(log.state.processes);
  }

  /** @param isUp whether the failure detector of this node takes the remembered process to be up */
  receive(from: NodeId, claim: ClaimMessage, isUp: boolean, effects: Effects): void {
    const { claimant, logLength } = claim;
    const verdict = this.#judge(from, claim, isUp);
    if (verdict === 'granted') {
      this.#logLengths.set(from, logLength);
      if (!isSameProcess(this.#knownProcesses.get(from), claimant)) {
        this.#knownProcesses.set(from, claimant);
        this.#log.append(toProcessEntry(from, claimant), effects);
      }
    }
    const newestIncarnation = this.#knownProcesses.get(from)?.incarnation ?? 0;
    this.#log.acknowledge(
      { to: from, message: { kind: 'claimed', claimant, verdict, newestIncarnation } },
      effects,
    );
  }

  #judge(
    from: NodeId,
    { claimant, predecessor, relearns, logLength }: ClaimMessage,
    isUp: boolean,
  ): ClaimVerdict {
    const knownProcess = this.#knownProcesses.get(from);
    if (knownProcess === undefined || isSameProcess(knownProcess, claimant)) return 'granted';
    if (relearns === true && claimant.incarnation > knownProcess.incarnation)
      return isUp && claimant.nonce !== knownProcess.nonce ? 'taken' : 'granted';
    // Other owners have granted later incarnations than the one remembered here.
    if (predecessor !== undefined && predecessor.incarnation > knownProcess.incarnation) return 'granted';
    const isSuccessor = predecessor !== undefined && isSameProcess(knownProcess, predecessor);
    return isSuccessor && logLength >= (this.#logLengths.get(from) ?? 0) ? 'granted' : 'outdated';
  }
}
