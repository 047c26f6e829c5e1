import type { NodeId } from '../../../base/model/ids.ts';
import type { Tick } from '../../../base/model/time.ts';
import { WriteAheadLog } from '../durability/write-ahead-log.ts';
import type { Effects } from '../effect.ts';
import type { NodeOptions } from '../node-options.ts';
import { type Epoch, presentAndFutureOwners } from '../ownership/epoch.ts';
import { isLossReport, type RingChangeRequest } from '../ownership/ring-change-request.ts';
import { Claim } from './claim.ts';
import type { IdentityMessage } from './identity-message.ts';
import { Registrar } from './registrar.ts';

/**
 * Ensures that only one process runs as each node, even if a data directory is copied. Combines the two roles
 * of a process: `Claim` asks the other ring owners for its own node ID, and `Registrar` answers their claims.
 * It opens the write-ahead log, because it runs before the `Node` exists.
 */
export class Identity {
  readonly log: WriteAheadLog;
  readonly claim: Claim;
  readonly #registrar: Registrar;
  readonly #id: NodeId;
  #isGranted = false;
  #hasNotedSuperseded = false;

  /** @param processNonce a random number that tells this process from others with a copy of the same disk */
  constructor(options: NodeOptions, processNonce: number, now: Tick) {
    this.#id = options.id;
    this.log = new WriteAheadLog(options.recovered, options.settings);
    this.claim = new Claim(options, processNonce, this.log, now);
    this.#registrar = new Registrar(this.log);
  }

  /** Returns whether the claim has been granted. Once true, it stays true. */
  checkGranted(now: Tick): boolean {
    this.#isGranted ||= this.claim.isGranted(now);
    return this.#isGranted;
  }

  /** Handles a claim or a reply to one. `isSenderUp` is the failure detector's opinion of the sender. */
  receive(from: NodeId, message: IdentityMessage, isSenderUp: boolean, now: Tick, effects: Effects): void {
    if (message.kind === 'claim') {
      this.claim.onPeerClaim(from, message.claimant);
      return this.#registrar.receive(from, message, isSenderUp, effects);
    }
    const { verdict, newestIncarnation } = message;
    if (this.claim.namePredecessor(from, message, now, effects)) return;
    const isNewVerdict = this.claim.receive(from, message, now);
    if (!isNewVerdict || verdict === 'granted') return;
    effects.note({ kind: 'claim-refused', by: from, because: verdict });
    // After the grant, `outdated` means that a later process has taken over, which `onTimer` checks for.
    if (verdict === 'outdated' && !this.#isGranted)
      this.claim.reclaimAsOutdated(newestIncarnation, now, effects);
  }

  /** Sends forced removals to the remaining owners that are not up, since those may be waiting for the lost ones. */
  spreadLosses(
    requests: readonly RingChangeRequest[],
    epoch: Epoch,
    isUp: (node: NodeId) => boolean,
    effects: Effects,
  ): void {
    const losses = requests.filter(isLossReport);
    for (const wish of losses)
      for (const { id } of presentAndFutureOwners(epoch))
        if (id !== this.#id && !isUp(id) && !losses.some(({ node }) => node === id))
          effects.send(id, { kind: 'wish', wish });
  }

  /**
   * Called every `ringIntervalTicks` after the grant. Reports the log's length, so that the owners can
   * recognize an older copy of this disk. Records a `superseded` note if a later process has taken over.
   */
  onTimer(epoch: Epoch | undefined, effects: Effects): void {
    if (epoch !== undefined) this.claim.updateEpoch(epoch);
    this.claim.reportLogLength(effects);
    if (this.#hasNotedSuperseded || !this.claim.isSuperseded) return;
    this.#hasNotedSuperseded = true;
    effects.note({ kind: 'superseded', incarnation: this.claim.incarnation });
  }
}
