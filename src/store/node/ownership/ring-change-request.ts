import type { NodeId } from '../../../base/model/ids.ts';
import type { Seat } from '../core/membership/seat.ts';
import { type Epoch, findOwner, type Owner } from './epoch.ts';
import type { RingChange } from './next-epoch.ts';

/**
 * A request to change the owners of the ring. The sender keeps resending it to the ring leader until it is
 * resolved. `epoch` is the number of the `Epoch` (agreed set of owners) in which the request was made.
 * Requests are stored and logged as JSON, so their field names are part of released formats.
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
  | { readonly kind: 'leave'; readonly node: NodeId; readonly epoch: number; readonly lost?: true };

/** Whether the request needs no further action, because it is either fulfilled or obsolete. */
export function isResolved(request: RingChangeRequest, currentEpoch: Epoch): boolean {
  if (request.kind === 'join') return currentEpoch.owners.some(({ id }) => id === request.node);
  return !appliesToOwner(findOwner(currentEpoch, request.node), request.epoch);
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

/** Whether the pending change, which makes `target` the owners, will fulfil the request. */
export function isInPendingChange(request: RingChangeRequest, { target }: Epoch): boolean {
  if (target === undefined || isLossReport(request)) return false;
  const isInTarget = target.some(({ id }) => id === request.node);
  return request.kind === 'join' ? isInTarget : !isInTarget;
}

/** Combines all open requests into one change. */
export function combineRequests(requests: readonly RingChangeRequest[]): RingChange {
  const join = requests.flatMap((request) =>
    request.kind === 'join' ? [{ id: request.node, seat: request.seat }] : [],
  );
  const leave = requests.flatMap((request) =>
    request.kind === 'leave' ? [request.node] : (request.replaces ?? []),
  );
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
  return `${isLossReport(request) ? 'loss of' : request.kind} ${request.node}`;
}
