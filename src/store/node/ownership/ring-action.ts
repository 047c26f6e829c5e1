import type { Tick } from '../../../base/model/time.ts';
import type { Epoch, Owner } from './epoch.ts';
import { cancelChange, pauseOrResumeChange } from './next-epoch.ts';

/** What an operator can do to a pending change of the ring. `go-on` resumes a halted change. */
export const RING_ACTIONS = ['cancel', 'halt', 'go-on'] as const;
/** `confirm` precedes a removal. It changes nothing, and is done once the node has the newest epoch. */
export type RingAction = (typeof RING_ACTIONS)[number] | 'confirm';

/**
 * - `done`: a decided epoch shows the effect.
 * - `nothing-pending`: the node knows no pending change, or the change has ended in another way.
 * - `unknown`: no majority has voted in time. The action may still take effect.
 */
export type RingActionOutcome = 'done' | 'nothing-pending' | 'unknown';

/** An action gets this many ring intervals, which is enough for at least four ballots. */
export const ACTION_TIMEOUT_INTERVALS = 20;

/**
 * An operator's action at the node that received it. That node proposes the epoch itself, and the operator waits
 * for the outcome, so nothing is stored or passed on.
 *
 * The node's epoch may be outdated. An epoch that already looks as wanted therefore counts only once a ballot that
 * began after the action has confirmed it. An action applies to the change that its node knew, never to a later one.
 */
export class RingActionAttempt {
  readonly #action: RingAction;
  readonly #startEpoch: Epoch | undefined;
  readonly #deadline: number;
  #outcome: RingActionOutcome | undefined;

  constructor(action: RingAction, epoch: Epoch | undefined, deadline: number) {
    this.#action = action;
    this.#startEpoch = epoch;
    this.#deadline = deadline;
    if (epoch === undefined || (epoch.target === undefined && action !== 'confirm'))
      this.#outcome = 'nothing-pending';
  }

  /** Undefined while the action is open. */
  get outcome(): RingActionOutcome | undefined {
    return this.#outcome;
  }

  /** Returns the epoch that carries the action out, or undefined if `epoch` only needs to be confirmed. */
  planNextEpoch(epoch: Epoch): Epoch | undefined {
    if (this.#action === 'confirm') return undefined;
    if (this.#action === 'cancel') return cancelChange(epoch);
    const shouldPause = this.#action === 'halt';
    return (epoch.paused === true) === shouldPause ? undefined : pauseOrResumeChange(epoch, shouldPause);
  }

  /** @param confirmedNumber an epoch that was the newest at some time since the action began */
  update(epoch: Epoch, confirmedNumber: number | undefined, now: Tick): void {
    const start = this.#startEpoch;
    if (this.#outcome !== undefined || start === undefined) return;
    const isConfirmed = confirmedNumber !== undefined && epoch.number >= confirmedNumber;
    const hasEnded = !areSameOwners(start.owners, epoch.owners) || !areSameOwners(start.target, epoch.target);
    if (hasEnded && this.#action !== 'confirm')
      this.#outcome = this.#hasEndedAsWanted(start, epoch) ? 'done' : 'nothing-pending';
    else if (isConfirmed && this.planNextEpoch(epoch) === undefined) this.#outcome = 'done';
    else if (now >= this.#deadline) this.#outcome = 'unknown';
  }

  #hasEndedAsWanted(start: Epoch, { owners, target }: Epoch): boolean {
    // If another change is pending by now, the operator may have meant that one.
    if (this.#action === 'halt' || target !== undefined) return false;
    if (this.#action === 'go-on') return areSameOwners(start.target, owners);
    // After a mere rollback, the removal of an owner would begin again.
    const willStay = ({ id, since, stays = 0 }: Owner) =>
      since < start.number && (stays >= start.number || start.target?.some((owner) => owner.id === id));
    return (
      owners.length === start.owners.length &&
      owners.every((owner, index) => owner.id === start.owners[index]?.id && willStay(owner))
    );
  }
}

function areSameOwners(a: readonly Owner[] = [], b: readonly Owner[] = []): boolean {
  const isSame = ({ id, since, stays }: Owner, other: Owner | undefined) =>
    id === other?.id && since === other.since && stays === other.stays;
  return a.length === b.length && a.every((owner, index) => isSame(owner, b[index]));
}
