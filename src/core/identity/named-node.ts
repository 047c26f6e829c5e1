import type { Effects } from '../effect.ts';
import type { NodeId } from '../ids.ts';
import type { Input } from '../input.ts';
import { Node } from '../node.ts';
import type { NodeOptions } from '../node-options.ts';
import { UNAVAILABLE } from '../operation.ts';
import type { Epoch } from '../ownership/epoch.ts';
import { replyWithEpoch } from '../ownership/epoch-fence.ts';
import type { Tick } from '../time.ts';
import { timer } from '../timer.ts';
import { Identity } from './identity.ts';

type Received = Extract<Input, { readonly kind: 'received' }>;

/** Timer for repeating the claim. It is the ring timer, which the node itself uses only after the claim is granted. */
const CLAIM_RETRY = timer('ring');

/**
 * A process that runs as a node as soon as the others grant it. Until then it behaves as if it were down, except that
 * it judges the claims of others: all nodes of a ring may start at once. A process without a `name`, the nonce of
 * `NodeOptions`, runs as the node immediately.
 */
export class NamedNode {
  readonly #options: NodeOptions;
  readonly #identity: Identity | undefined;
  #node: Node | undefined;

  constructor(options: NodeOptions, now: Tick) {
    this.#options = options;
    const { name } = options;
    if (name === undefined) this.#node = new Node(options, now);
    else this.#identity = new Identity(options, name, now);
  }

  /** Undefined until the process is granted. */
  get node(): Node | undefined {
    return this.#node;
  }

  /** The newest epoch that this process knows. */
  get epoch(): Epoch | undefined {
    return this.#node === undefined ? this.#identity?.claim.epoch : this.#node.epoch;
  }

  get incarnation(): number {
    return this.#identity?.claim.incarnation ?? this.#options.incarnation;
  }

  /** Whether the disk was older than what other nodes remember, and the node has not relearned everything yet. */
  get isRelearning(): boolean {
    return this.#identity?.claim.relearns === true && this.hasLosses;
  }

  /** Whether part of the log is unreadable. The node does not answer for such keys before it has relearned them. */
  get hasLosses(): boolean {
    return this.#identity !== undefined && this.#identity.log.state.lostEntryCount > 0;
  }

  /** Whether this node remembers the process with this nonce as the newest process of `node`. */
  isKnown(node: NodeId, nonce: number): boolean {
    return this.#identity?.log.state.processes.get(node)?.nonce === nonce;
  }

  /** Whether an owner of the ring has refused this process lately, because another one runs as the node. */
  isTaken(now: Tick): boolean {
    return this.#node === undefined && this.#identity?.claim.isTaken(now) === true;
  }

  step(input: Input, driverEffects: Effects): void {
    if (this.#node !== undefined) this.#node.step(input, driverEffects);
    else if (this.#identity !== undefined) this.#stepBeforeGrant(this.#identity, input, driverEffects);
  }

  #stepBeforeGrant(identity: Identity, input: Input, effects: Effects): void {
    const { now } = input;
    switch (input.kind) {
      case 'started':
        identity.claim.start(effects);
        return this.#claim(identity, now, effects);
      case 'elapsed':
        return this.#claim(identity, now, effects);
      case 'received':
        this.#receiveBeforeGrant(identity, input, effects);
        return this.#startIfGranted(identity, now, effects);
      case 'appended':
        return identity.log.markDurable(input.index, effects);
      case 'snapshotted':
        return identity.log.markSnapshotDurable(input.upTo, effects);
      case 'requested':
        return effects.reply(input.request, UNAVAILABLE);
      case 'requested-many':
        for (const { request } of input.requests) effects.reply(request, UNAVAILABLE);
        return;
      case 'requested-keys':
        return effects.replyKeys(input.request, UNAVAILABLE);
      default:
      // Watches and ring changes are not possible before the process is granted.
    }
  }

  #receiveBeforeGrant(identity: Identity, { from, message, now }: Received, effects: Effects): void {
    const { claim } = identity;
    const { epoch } = claim;
    switch (message.kind) {
      case 'claim':
      case 'claimed':
        return identity.receive(from, message, false, now, effects);
      case 'ring':
        return claim.updateEpoch(message.epoch);
      case 'epoch':
      case 'ring-wanted':
        return replyWithEpoch(from, message, epoch, effects);
      default:
      // Ignored, as if the node were down.
    }
  }

  #claim(identity: Identity, now: Tick, effects: Effects): void {
    identity.claim.sendClaim(effects);
    effects.setTimer(CLAIM_RETRY, this.#options.settings.offerRetryTicks);
    this.#startIfGranted(identity, now, effects);
  }

  #startIfGranted(identity: Identity, now: Tick, effects: Effects): void {
    if (!identity.updateGranted(now)) return;
    effects.note({ kind: 'claim-granted', incarnation: this.incarnation });
    this.#node = new Node({ ...this.#options, incarnation: this.incarnation }, now, identity);
    this.#node.step({ kind: 'started', now }, effects);
  }
}
