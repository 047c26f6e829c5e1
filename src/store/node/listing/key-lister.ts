import type { NodeId, RequestId } from '../../../base/model/ids.ts';
import type { Listing } from '../../../base/model/listing.ts';
import { UNAVAILABLE } from '../../../base/model/operation.ts';
import type { Effects } from '../effect.ts';
import type { Message } from '../message.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import { createTimerId } from '../timer.ts';
import { PendingListing } from './pending-listing.ts';

/**
 * Coordinates client requests to list keys. It asks every member for its first matching keys, and replies
 * once a quorum of the replicas of every key range has answered. `PendingListing` merges the replies.
 */
export class KeyLister {
  readonly #settings: Settings;
  readonly #view: RingView;
  readonly #pending = new Map<RequestId, PendingListing>();

  constructor(settings: Settings, view: RingView) {
    this.#settings = settings;
    this.#view = view;
  }

  start(request: RequestId, listing: Listing, effects: Effects): void {
    effects.setTimer(createTimerId('operation', request), this.#settings.operationTimeoutTicks);
    this.#scanMembers(request, listing, effects);
  }

  /** Restarts all pending listings with the members of the new ring. */
  onRingChanged(effects: Effects): void {
    for (const [request, { listing }] of [...this.#pending]) this.#scanMembers(request, listing, effects);
  }

  #scanMembers(request: RequestId, listing: Listing, effects: Effects): void {
    const members = [...this.#view.members] as NodeId[];
    const { currentRing, quorum } = this.#view;
    const settings = { replicas: this.#settings.replicas, quorum };
    this.#pending.set(request, new PendingListing(listing, currentRing, settings, members));
    const message: Message = { kind: 'scan', request, listing };
    for (const member of members) effects.send(member, message);
  }

  /** Handles a member's reply. */
  onScanned(from: NodeId, message: Extract<Message, { kind: 'scanned' }>, effects: Effects): void {
    const pending = this.#pending.get(message.request);
    if (pending === undefined) return;
    pending.addScan(from, message);
    this.#replyIfComplete(message.request, pending, effects);
  }

  /** Stops waiting for a member that the failure detector has removed. */
  onMemberRemoved(member: NodeId, effects: Effects): void {
    for (const [request, pending] of [...this.#pending]) {
      pending.removeMember(member);
      this.#replyIfComplete(request, pending, effects);
    }
  }

  /** Fails a listing that has timed out. */
  onTimeout(request: RequestId, effects: Effects): void {
    if (this.#pending.delete(request)) effects.replyKeys(request, UNAVAILABLE);
  }

  #replyIfComplete(request: RequestId, pending: PendingListing, effects: Effects): void {
    const page = pending.page();
    if (page === undefined) return;
    this.#pending.delete(request);
    effects.cancelTimer(createTimerId('operation', request));
    effects.replyKeys(request, page, (key) => pending.getVersion(key));
  }
}
