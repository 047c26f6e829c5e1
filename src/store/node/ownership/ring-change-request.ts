import type { NodeId } from '../../../base/model/ids.ts';
import type { Seat } from '../membership/seat.ts';
import { type Epoch, findOwner, type Owner } from './epoch.ts';
import type { RingChange } from './next-epoch.ts';

/**
 * A request to change the owners of the ring. The sender keeps resending it to the ring leader until it is
 * resolved. `epoch` is the number of the `Epoch` (agreed set of owners) in which the request was made.
 * Requests are stored and logged as JSON, so their field names are part of released formats.
 *
 * `cancel` and `halt` come only from nodes and logs of versions up to 0.5.0. Later ones use `RingActionAttempt`.
 */
export type RingChangeRequest =
  /** Adds a node with its zone and weight (`seat`). `replaces` lists lost nodes to remove along with it. */
  | {
      readonly kind: 'join';
      readonly node: NodeId;
      readonly seat: Seat;
      readonly replaces?: readonly NodeId[];
    }
  /**
   * Removes a node that was an owner in `epoch`. With `lost`, the node is permanently gone, so the change
   * does not wait for its vote or its records.
   */
  | { readonly kind: 'leave'; readonly node: NodeId; readonly epoch: number; readonly lost?: true }
  /** Rolls back the change that is pending in `epoch`. */
  | { readonly kind: 'cancel'; readonly epoch: number }
  /**
   * Pauses the change that is pending in `epoch`, or resumes it if `halt` is false. Resuming also voids pause
   * requests of the same epoch that are still in flight, so a later pause names the next epoch.
   */
  | { readonly kind: 'halt'; readonly epoch: number; readonly halt: boolean };

/** A request to pause or to resume. */
export type HaltRequest = Extract<RingChangeRequest, { readonly kind: 'halt' }>;

/** Whether the request needs no further action, because it is either fulfilled or obsolete. */
export function isResolved(request: RingChangeRequest, currentEpoch: Epoch): boolean {
  if (request.kind === 'join') return currentEpoch.owners.some(({ id }) => id === request.node);
  const { epoch: requestedIn } = request;
  switch (request.kind) {
    case 'leave':
      return !appliesToOwner(findOwner(currentEpoch, request.node), requestedIn);
    case 'halt':
      if (!request.halt) return isResumed(currentEpoch, requestedIn);
      return currentEpoch.number === requestedIn
        ? currentEpoch.paused === true
        : currentEpoch.number > requestedIn;
    case 'cancel':
      return currentEpoch.number !== requestedIn;
  }
}

/**
 * Whether a leave request applies to this owner. It does not if the node became an owner after the request,
 * or if an operator has since cancelled the removal.
 */
function appliesToOwner(owner: Owner | undefined, requestedIn: number): boolean {
  if (owner === undefined) return false;
  const { since: joinedIn, stays: removalCancelledIn = 0 } = owner;
  return joinedIn <= requestedIn && removalCancelledIn < requestedIn;
}

/**
 * Whether a request to resume is fulfilled. For a request made in epoch 5, a paused epoch 6 may result from
 * an earlier pause request, so the request stays open. A pause in epoch 7 or later was requested afterwards.
 */
function isResumed({ number, paused }: Epoch, requestedIn: number): boolean {
  return number > requestedIn && (paused !== true || number > requestedIn + 1);
}

/** Whether the pending change, which makes `target` the owners, will fulfil the request. */
export function isInPendingChange(request: RingChangeRequest, { target }: Epoch): boolean {
  if (target === undefined || request.kind === 'cancel' || request.kind === 'halt' || isLossReport(request))
    return false;
  const isInTarget = target.some(({ id }) => id === request.node);
  return request.kind === 'join' ? isInTarget : !isInTarget;
}

/** Combines all open requests into one change. */
export function combineRequests(requests: readonly RingChangeRequest[]): RingChange {
  const join = requests.flatMap((request) =>
    request.kind === 'join' ? [{ id: request.node, seat: request.seat }] : [],
  );
  const leave = requests.flatMap((request) => {
    if (request.kind === 'leave') return [request.node];
    return request.kind === 'join' ? (request.replaces ?? []) : [];
  });
  return { join: join.filter(({ id }) => !leave.includes(id)), leave };
}

/** Whether the request reports a permanently lost node. It then stays open until the change completes. */
export function isLossReport(
  request: RingChangeRequest,
): request is Extract<RingChangeRequest, { readonly kind: 'leave' }> {
  return request.kind === 'leave' && request.lost === true;
}

/** A key for deduplicating requests. */
export function requestKey(request: RingChangeRequest): string {
  if (isLossReport(request)) return `loss of ${request.node}`;
  return 'node' in request ? `${request.kind} ${request.node}` : `${request.kind} of ${request.epoch}`;
}
