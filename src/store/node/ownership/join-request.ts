import type { NodeId } from '../../../base/model/ids.ts';
import type { Tick } from '../../../base/model/time.ts';
import type { Seat } from '../core/membership/seat.ts';
import type { Settings } from '../settings.ts';
import { type Epoch, findOwner } from './epoch.ts';
import type { RingChangeRequest } from './ring-change-request.ts';

export interface JoinRequestOptions {
  readonly id: NodeId;
  /** This node's zone and weight. */
  readonly seat: Seat;
  readonly settings: Settings;
  /** The first value of `JoinRequest.predecessors`. */
  readonly replaces: readonly NodeId[];
  /** Returns whether the local failure detector considers a node to be up. */
  readonly isUp: (node: NodeId) => boolean;
  /** An owner with a wrong clock could leave the others without a majority that confirms theirs. */
  readonly clockAllowsJoin: () => boolean;
}

/**
 * When a node outside the ring asks to join, and which dead owners it asks to replace. A replacement is an
 * ordinary change, with the usual votes and handover, so replacing an owner by mistake loses nothing.
 */
export class JoinRequest {
  /** The other nodes whose last known address is this node's, in ascending order. */
  predecessors: readonly NodeId[];
  readonly #options: JoinRequestOptions;
  /** After its join was rolled back, this node does not ask to join again before this tick. */
  #notBefore = 0;
  #firstWantedAt: Tick | undefined;

  constructor(options: JoinRequestOptions) {
    this.#options = options;
    this.predecessors = options.replaces;
  }

  isDue(epoch: Epoch, now: Tick): boolean {
    return findOwner(epoch, this.#options.id) === undefined && now >= this.#notBefore;
  }

  onEpochAdopted(previousEpoch: Epoch | undefined, epoch: Epoch, now: Tick): void {
    const { id, settings } = this.#options;
    const wasInTarget = previousEpoch?.target?.some((owner) => owner.id === id) === true;
    if (wasInTarget && findOwner(epoch, id) === undefined) this.#notBefore = now + settings.joinPatienceTicks;
  }

  /**
   * Returns undefined while the clock is in doubt, or a predecessor still seems up, as it does after a quick restart.
   * One that stays up merely advertises the same address, and is not replaced.
   */
  create(epoch: Epoch, now: Tick): RingChangeRequest | undefined {
    const { id, seat, settings, isUp, clockAllowsJoin } = this.#options;
    this.#firstWantedAt ??= now;
    if (!clockAllowsJoin()) return undefined;
    const owners = this.predecessors.filter((node) => findOwner(epoch, node) !== undefined);
    if (owners.some(isUp) && now - this.#firstWantedAt < settings.removeAfterTicks) return undefined;
    const replaces = owners.filter((node) => !isUp(node));
    return { kind: 'join', node: id, seat, ...(replaces.length === 0 ? {} : { replaces }) };
  }
}
