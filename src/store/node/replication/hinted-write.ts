import type { NodeId } from '../../../base/model/ids.ts';
import { NO_NODES } from '../../../base/model/ids.ts';
import { QuorumWrite } from '../core/coordinator/quorum-write.ts';
import type { CoreMessageOf } from '../core/message.ts';
import type { ClusterHost } from './cluster-read.ts';
import { readsBeforeWrite } from './cluster-read.ts';
import { addTargetIncarnation, targetIncarnations } from './target-incarnations.ts';

/**
 * The core's write, addressed to one incarnation of each replica, and with the coordinator's side of hinted handoff: it
 * sends the record that a replica has missed to a stand-in node (a "keeper"), which delivers it later. Each such replica
 * gets a different keeper, chosen from the live nodes that follow the key's replicas on the ring.
 *
 * Normally hints are sent only after some replica has applied the write, so that a failed write cannot take
 * effect later. For a sloppy write they are sent immediately and count toward the quorum.
 */
export class HintedWrite extends QuorumWrite {
  declare protected readonly host: ClusterHost;
  #hintedReplicas = NO_NODES;

  override ask(): void {
    this.targets = targetIncarnations(this.replicas, this.host.view, this.host.settings);
    this.#hintedReplicas = NO_NODES;
    super.ask();
    if (this.#isSloppy) this.#sendHints('down');
  }

  /** A durable hint counts as an acknowledgement from the replica `owner`. */
  onHinted(owner: NodeId): void {
    if (this.count(owner, 'success')) this.advance();
  }

  /**
   * Resends the write to all that have not replied. If this replica has recovered from disk damage, the peers that
   * helped it ignore every write that does not name its new incarnation.
   */
  onIncarnationReported(from: NodeId, incarnation: number): void {
    if (addTargetIncarnation(this, from, incarnation))
      super.ask(this.replicas.filter((replica) => this.isAwaited(replica)));
  }

  protected override onQuorum(): void {
    super.onQuorum();
    this.#sendHints('down');
  }

  protected override onDeadline(): void {
    if (this.copies > 0) this.#sendHints('silent');
    super.onDeadline();
  }

  /** After `ReadBeforeWrite`, the replicas must not check the precondition again. */
  protected override get verb(): CoreMessageOf<'replicate'>['verb'] {
    return readsBeforeWrite(this.operation, this.host.settings) ? 'put' : super.verb;
  }

  get #isSloppy(): boolean {
    return this.host.settings.countHints || this.operation.sloppy === true;
  }

  /** Sends a hint for each silent replica, or only for those that are down too, as long as keepers are available. */
  #sendHints(which: 'silent' | 'down'): void {
    const { settings, view, effects } = this.host;
    // A `hintLifeTicks` of 0 turns hints off.
    if (settings.hintLifeTicks === 0) return;
    for (const owner of this.replicas) {
      if (!this.isAwaited(owner) || this.#hintedReplicas.includes(owner)) continue;
      if (which === 'down' && view.isLiveMember(owner)) continue;
      // Each earlier hint has used up one keeper.
      const keeper = this.#findKeepers()[this.#hintedReplicas.length];
      if (keeper === undefined) return;
      this.#hintedReplicas = [...this.#hintedReplicas, owner];
      // A hint with a request ID asks the keeper to confirm it, which only a sloppy write waits for.
      const request = this.#isSloppy ? this.request : undefined;
      effects.send(keeper, { kind: 'hint', request, owner, record: this.record });
    }
  }

  #findKeepers(): readonly NodeId[] {
    const { replicas, host, record } = this;
    // Enough for the replicas themselves, one keeper for each, and two extra in case some are down.
    const candidates = host.view.clockwise(record.key, 2 * replicas.length + 2);
    return candidates.filter((node) => !replicas.includes(node) && host.view.isLiveMember(node));
  }
}
