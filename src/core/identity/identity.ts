import { WriteAheadLog } from '../durability/write-ahead-log.ts';
import type { Effects } from '../effect.ts';
import type { NodeId } from '../ids.ts';
import type { NodeOptions } from '../node-options.ts';
import type { Epoch } from '../ownership/epoch.ts';
import type { Tick } from '../time.ts';
import { Claim } from './claim.ts';
import type { IdentityMessage } from './identity-message.ts';
import { Registrar } from './registrar.ts';

/** Decides which process runs as this node, and takes part in the decisions about other nodes. */
export class Identity {
  readonly log: WriteAheadLog;
  readonly claim: Claim;
  readonly #registrar: Registrar;
  /** Whether this process was granted to be the node. */
  #isGranted = false;
  #isSuperseded = false;

  constructor(options: NodeOptions, processNonce: number, now: Tick) {
    this.log = new WriteAheadLog(options.recovered, options.settings);
    this.claim = new Claim(options, processNonce, this.log, now);
    this.#registrar = new Registrar(this.log);
  }

  /**
   * Checks the claim again, unless it was granted before.
   * @returns whether it is granted
   */
  updateGranted(now: Tick): boolean {
    this.#isGranted ||= this.claim.isGranted(now);
    return this.#isGranted;
  }

  /** @param isUp whether the failure detector of this node takes the sender to be up */
  receive(from: NodeId, message: IdentityMessage, isUp: boolean, now: Tick, effects: Effects): void {
    if (message.kind === 'claim') return this.#registrar.receive(from, message, isUp, effects);
    const { verdict, newestIncarnation } = message;
    if (!this.claim.receive(from, message, now) || verdict === 'granted') return;
    effects.note({ kind: 'claim-refused', by: from, because: verdict });
    if (verdict === 'outdated' && !this.#isGranted) this.claim.relearn(newestIncarnation, effects);
  }

  /** Called in each round of the ring, once the process is granted. */
  elapsed(epoch: Epoch | undefined, effects: Effects): void {
    if (epoch !== undefined) this.claim.updateEpoch(epoch);
    this.claim.reportLogLength(effects);
    if (this.#isSuperseded || !this.claim.isSuperseded) return;
    this.#isSuperseded = true;
    effects.note({ kind: 'superseded', incarnation: this.claim.incarnation });
  }
}
