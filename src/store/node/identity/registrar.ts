import type { NodeId } from '../../../base/model/ids.ts';
import type { WriteAheadLog } from '../durability/write-ahead-log.ts';
import type { Effects } from '../effect.ts';
import type { ClaimVerdict, IdentityMessage, ProcessIdentity } from './identity-message.ts';
import { isSameProcess } from './identity-message.ts';
import { toProcessEntry } from './process-entry.ts';

type ClaimMessage = Extract<IdentityMessage, { readonly kind: 'claim' }>;

/**
 * Remembers which process runs as each other node, and answers claims: requests from a starting process to
 * run as a node (see `Claim` and `ClaimVerdict`). A claim is normally granted if the remembered process is
 * the claimant's predecessor (the last to use its disk), and the log is as long as that process last reported.
 */
export class Registrar {
  readonly #log: WriteAheadLog;
  /** The latest process of each node, including entries that are not durable yet. */
  readonly #knownProcesses: Map<NodeId, ProcessIdentity>;
  /**
   * The log length that each process last reported. Not persisted, because logging it would grow this node's
   * log, which the peers would log in turn, forever.
   */
  readonly #logLengths = new Map<NodeId, number>();

  constructor(log: WriteAheadLog) {
    this.#log = log;
    this.#knownProcesses = new Map(log.state.processes.latest);
  }

  /** Answers a claim. `isNodeUp` says whether the failure detector considers the claimed node to be up. */
  receive(from: NodeId, claim: ClaimMessage, isNodeUp: boolean, effects: Effects): void {
    const { claimant, predecessor, logLength } = claim;
    const verdict = this.#judge(from, claim, isNodeUp);
    if (verdict === 'granted') {
      if (!isSameProcess(this.#knownProcesses.get(from), claimant)) {
        this.#logLengths.delete(from);
        this.#knownProcesses.set(from, claimant);
        this.#log.append(toProcessEntry(from, claimant), effects);
      }
      // Reports may overtake each other.
      this.#logLengths.set(from, Math.max(logLength, this.#logLengths.get(from) ?? 0));
    }
    const knownIncarnation = this.#knownProcesses.get(from)?.incarnation ?? 0;
    const newestIncarnation =
      predecessor?.incarnation === knownIncarnation ? claimant.incarnation : knownIncarnation;
    const reply: IdentityMessage = { kind: 'claimed', claimant, verdict, newestIncarnation };
    this.#log.sendWhenDurable({ to: from, message: reply }, effects);
  }

  #judge(from: NodeId, claim: ClaimMessage, isNodeUp: boolean): ClaimVerdict {
    const { claimant, predecessor, relearns: willRecoverData, logLength } = claim;
    const knownProcess = this.#knownProcesses.get(from);
    if (knownProcess === undefined || isSameProcess(knownProcess, claimant)) return 'granted';
    // A claimant that will recover its data needs no up-to-date disk, but must not displace a running process.
    // With the same nonce (a random number per process) it is that process, claiming a higher incarnation.
    if (willRecoverData === true && claimant.incarnation > knownProcess.incarnation)
      return isNodeUp && claimant.nonce !== knownProcess.nonce ? 'taken' : 'granted';
    // This node is behind: other owners have granted a later incarnation in the meantime.
    if (predecessor !== undefined && predecessor.incarnation > knownProcess.incarnation) return 'granted';
    const isSuccessor = predecessor !== undefined && isSameProcess(knownProcess, predecessor);
    // A shorter log than last reported means that the disk was copied while its process was still running.
    return isSuccessor && logLength >= (this.#logLengths.get(from) ?? 0) ? 'granted' : 'outdated';
  }
}
