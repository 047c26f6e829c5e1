import type { ClientInput } from '../../../base/model/client-input.ts';
import type { NodeId } from '../../../base/model/ids.ts';
import { UNAVAILABLE } from '../../../base/model/operation.ts';
import type { Tick } from '../../../base/model/time.ts';
import { createTimerId } from '../core/timer.ts';
import type { Effects } from '../effect.ts';
import type { Input } from '../input.ts';
import { Node } from '../node.ts';
import type { NodeOptions } from '../node-options.ts';
import type { Epoch } from '../ownership/epoch.ts';
import { handleEpochGossip } from '../ownership/epoch-fence.ts';
import { isLossReport, type RingChangeRequest } from '../ownership/ring-change-request.ts';
import { Identity } from './identity.ts';

type Received = Extract<Input, { readonly kind: 'received' }>;

/**
 * The timer for resending the claim. A timer purpose of its own would renumber all timer IDs (`timer.ts`).
 * Sharing the ring timer is safe, because `Node` does not exist before the grant.
 */
const CLAIM_RETRY_TIMER = createTimerId('ring');

/**
 * Wraps a `Node`, and starts it only after the other ring owners have granted this process's claim to the
 * node ID (see `Claim`). Until then the process acts as if it were down, but it does answer the claims of
 * others, because a whole cluster may start at once.
 *
 * If `NodeOptions.nonce` is absent, the node starts immediately.
 */
export class GatedNode {
  #options: NodeOptions;
  readonly #identity: Identity | undefined;
  #node: Node | undefined;
  /** The forced removals that an operator has requested before the grant. */
  readonly #losses = new Map<NodeId, RingChangeRequest>();

  constructor(options: NodeOptions, now: Tick) {
    this.#options = options;
    const { nonce } = options;
    if (nonce === undefined) this.#node = new Node(options, now);
    else this.#identity = new Identity(options, nonce, now);
  }

  /** Undefined until the claim is granted. */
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

  /** Whether the disk was an outdated copy, and the node is still recovering its data. */
  get isRecoveringOutdatedDisk(): boolean {
    return this.#identity?.claim.isDiskOutdated === true && this.hasLostEntries;
  }

  /** Whether the log has lost entries that have not been recovered yet. */
  get hasLostEntries(): boolean {
    return this.#identity !== undefined && this.#identity.log.state.lostEntryCount > 0;
  }

  /** Returns whether the latest process that this node knows for `node` has this nonce. */
  knowsProcess(node: NodeId, nonce: number): boolean {
    return this.#identity?.log.state.processes.latest.get(node)?.nonce === nonce;
  }

  /** Returns whether startup is blocked because another process is running as this node. */
  isIdTaken(now: Tick): boolean {
    return this.#node === undefined && this.#identity?.claim.isTaken(now) === true;
  }

  /** Returns the owners that have granted the claim, if another owner blocks it. */
  listSplitGrants(now: Tick): readonly NodeId[] {
    return this.isIdTaken(now) ? (this.#identity?.claim.listGrantors() ?? []) : [];
  }

  step(input: Input, effects: Effects): void {
    if (this.#node !== undefined) this.#node.step(input, effects);
    else if (this.#identity !== undefined) this.#stepBeforeGrant(this.#identity, input, effects);
  }

  #stepBeforeGrant(identity: Identity, input: Input, effects: Effects): void {
    const { now } = input;
    switch (input.kind) {
      case 'started':
        identity.claim.logIdentity(effects);
        return this.#claimOrStart(identity, now, effects);
      case 'elapsed':
        return this.#claimOrStart(identity, now, effects);
      case 'received':
        this.#receiveBeforeGrant(identity, input, effects);
        return this.#startIfGranted(identity, now, effects);
      case 'appended':
        return identity.log.markDurable(input.index, effects);
      case 'snapshotted':
        return identity.log.markSnapshotDurable(input.upTo, effects);
      case 'requested':
      case 'requested-many':
      case 'requested-keys':
        return refuseRequest(input, effects);
      case 'predecessors-found':
        this.#options = { ...this.#options, replaces: input.nodes };
        return;
      case 'clock-set': {
        const { time } = this.#options;
        this.#options = { ...this.#options, time: time && { ...time, systemOffset: input.offset } };
        return;
      }
      case 'ring-change-requested':
        if (isLossReport(input.change)) this.#losses.set(input.change.node, input.change);
        return identity.claim.addLoss(input.change);
      default:
      // Watches and other ring changes are ignored until the claim is granted.
    }
  }

  #receiveBeforeGrant(identity: Identity, { from, message, now }: Received, effects: Effects): void {
    const { claim } = identity;
    switch (message.kind) {
      case 'claim':
      case 'claimed': {
        this.#losses.delete(from);
        // The failure detector does not run before the grant, so no node is known to be up.
        const isSenderUp = false;
        return identity.receive(from, message, isSenderUp, now, effects);
      }
      case 'wish':
        return claim.addLoss(message.wish);
      case 'ring':
        return claim.updateEpoch(message.epoch);
      case 'epoch':
      case 'ring-wanted':
        return handleEpochGossip(from, message, claim.epoch, effects);
      default:
      // Ignored, as if the node were down.
    }
  }

  /** Sends the claim and schedules a retry. Starts the node if no more replies are needed. */
  #claimOrStart(identity: Identity, now: Tick, effects: Effects): void {
    identity.claim.sendClaim(effects);
    if (this.epoch !== undefined)
      identity.spreadLosses([...this.#losses.values()], this.epoch, () => false, effects);
    // Claims have no retry setting of their own, so they borrow that of rebalancing.
    effects.setTimer(CLAIM_RETRY_TIMER, this.#options.settings.offerRetryTicks);
    this.#startIfGranted(identity, now, effects);
  }

  #startIfGranted(identity: Identity, now: Tick, effects: Effects): void {
    if (!identity.checkGranted(now)) return;
    effects.note({ kind: 'claim-granted', incarnation: this.incarnation });
    this.#node = new Node({ ...this.#options, incarnation: this.incarnation }, now, identity);
    this.#node.step({ kind: 'started', now }, effects);
    for (const change of this.#losses.values())
      this.#node.step({ kind: 'ring-change-requested', now, change }, effects);
  }
}

/** Answers a client for a process whose node does not run. */
export function refuseRequest(input: ClientInput, effects: Effects): void {
  if (input.kind === 'requested') effects.reply(input.request, UNAVAILABLE);
  if (input.kind === 'requested-many')
    for (const { request } of input.requests) effects.reply(request, UNAVAILABLE);
  if (input.kind === 'requested-keys') effects.replyKeys(input.request, UNAVAILABLE);
}
