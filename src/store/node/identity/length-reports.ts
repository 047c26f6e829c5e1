import type { NodeId } from '../../../base/model/ids.ts';
import { PeerRotation } from '../ring/peer-rotation.ts';
import { isSameProcess, type ProcessIdentity } from './identity-message.ts';

/**
 * Decides to which owners a running process repeats its claim, with the length of its log: to all that may not know
 * that length, and to a few others in turn, whose replies would show that a later process has taken over.
 */
export class LengthReports {
  readonly #rotation: PeerRotation;
  #logLength = 0;
  /** The owners that have been sent `#logLength`, and whether each has granted a claim since. */
  readonly #hasGranted = new Map<NodeId, boolean>();
  /** The process from which each owner's last claim came. */
  readonly #processes = new Map<NodeId, ProcessIdentity>();

  constructor(self: NodeId) {
    this.#rotation = new PeerRotation(self);
  }

  /** Returns the owners that get the report of this interval. */
  takeRecipients(owners: readonly NodeId[], logLength: number): readonly NodeId[] {
    if (logLength !== this.#logLength) this.#hasGranted.clear();
    this.#logLength = logLength;
    const turns = this.#rotation.takeInterval(owners);
    const recipients = owners.filter((id) => this.#hasGranted.get(id) !== true || turns.includes(id));
    for (const id of recipients) this.#hasGranted.set(id, false);
    return recipients;
  }

  onGranted(owner: NodeId): void {
    if (this.#hasGranted.has(owner)) this.#hasGranted.set(owner, true);
  }

  /** Only a majority of refusals ends this process, so the first makes it ask all owners. */
  onNewRefusal(): void {
    this.#hasGranted.clear();
  }

  /** An owner forgets all lengths when it restarts, which its own claim reveals. */
  onClaim(owner: NodeId, process: ProcessIdentity): void {
    if (!isSameProcess(this.#processes.get(owner), process)) this.#hasGranted.delete(owner);
    this.#processes.set(owner, process);
  }
}
