import type { Key, NodeId, RequestId } from '../../../base/model/ids.ts';
import type { RangeListing } from '../../../base/model/listing.ts';
import { UNAVAILABLE } from '../../../base/model/operation.ts';
import { type Ticks, ticks } from '../../../base/model/time.ts';
import { compareVersion, type Version } from '../../../base/model/version.ts';
import { createTimerId } from '../core/timer.ts';
import type { Effects } from '../effect.ts';
import type { Message } from '../message.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import { PendingListing } from './pending-listing.ts';
import { MAX_KEY_CHARACTERS } from './scan-keys.ts';

/** A page ends after this many rounds even if it is not full, which bounds the work for one request. */
const MAX_ROUNDS = 16;

/** A page that is being filled. */
interface OpenPage {
  /** The keys of earlier rounds, in order, with their newest versions. A disputed key has none. */
  readonly versionByKey: Map<Key, Version | undefined>;
  readonly finishedRounds: number;
  readonly round: PendingListing;
}

/**
 * Coordinates client requests to list keys. In a round, it asks every member for its first matching keys, and
 * waits for a quorum of the replicas of every key range. `PendingListing` merges the replies. If deleted keys
 * leave the page short, the next round continues after them.
 */
export class KeyLister {
  readonly #settings: Settings;
  readonly #view: RingView;
  readonly #store: RecordStore;
  readonly #pages = new Map<RequestId, OpenPage>();

  constructor(settings: Settings, view: RingView, store: RecordStore) {
    this.#settings = settings;
    this.#view = view;
    this.#store = store;
  }

  cancel(request: RequestId): void {
    this.#pages.delete(request);
  }

  isHandling(request: RequestId): boolean {
    return this.#pages.has(request);
  }

  start(request: RequestId, listing: RangeListing, clientTimeout: Ticks | undefined, effects: Effects): void {
    const timeout = ticks(Math.max(this.#settings.operationTimeoutTicks, clientTimeout ?? 0));
    effects.setTimer(createTimerId('operation', request), timeout);
    this.#beginRound(request, listing, { versionByKey: new Map(), finishedRounds: 0 }, effects);
  }

  /** Restarts the current round of all listings with the members of the new ring. */
  onRingChanged(effects: Effects): void {
    for (const [request, page] of [...this.#pages])
      this.#beginRound(request, page.round.listing, page, effects);
  }

  #beginRound(
    request: RequestId,
    listing: RangeListing,
    progress: Omit<OpenPage, 'round'>,
    effects: Effects,
  ): void {
    const members = [...this.#view.members] as NodeId[];
    const { currentRing } = this.#view;
    const settings = { replicas: this.#settings.replicas, quorum: this.#view.countNeeded('larger') };
    const isJointQuorum = (key: Key, nodes: readonly NodeId[]): boolean =>
      this.#view.getQuorum(key, 'larger').isReachedBy(nodes);
    this.#pages.set(request, {
      ...progress,
      round: new PendingListing(
        listing,
        currentRing,
        settings,
        members,
        this.#view.epoch?.target && isJointQuorum,
      ),
    });
    const { range, ...plainListing } = listing;
    const message: Message =
      range === undefined
        ? { kind: 'scan', request, listing }
        : { kind: 'scan-range', request, listing: plainListing, range };
    for (const member of members) effects.send(member, message);
  }

  /** Handles a member's reply. */
  onScanned(from: NodeId, message: Extract<Message, { kind: 'scanned' }>, effects: Effects): void {
    const page = this.#pages.get(message.request);
    if (page === undefined) return;
    page.round.addScan(from, message);
    this.#advance(message.request, page, effects);
  }

  /** Stops waiting for a member that the failure detector has removed. */
  onMemberRemoved(member: NodeId, effects: Effects): void {
    for (const [request, page] of [...this.#pages]) {
      page.round.removeMember(member);
      this.#advance(request, page, effects);
    }
  }

  /** Ends a listing that has timed out. */
  onTimeout(request: RequestId, effects: Effects): void {
    const page = this.#pages.get(request);
    if (page !== undefined) this.#giveUp(request, page, effects);
  }

  /** Once the round is complete, replies or begins the next one. */
  #advance(request: RequestId, page: OpenPage, effects: Effects): void {
    const { round, versionByKey } = page;
    const result = round.page();
    if (result === undefined) return;
    if (result.kind === 'failed') return this.#giveUp(request, page, effects);
    const room = round.listing.limit - versionByKey.size;
    for (const key of result.keys.slice(0, room)) versionByKey.set(key, round.getVersion(key));
    const next = result.keys.length > room ? result.keys[room - 1] : result.next;
    const finishedRounds = page.finishedRounds + 1;
    const characters = [...versionByKey.keys()].reduce((sum, key) => sum + key.length, 0);
    const isFull = result.keys.length >= room || characters >= MAX_KEY_CHARACTERS;
    if (next === undefined || isFull || finishedRounds === MAX_ROUNDS)
      return this.#reply(request, page, next, effects);
    this.#beginRound(request, { ...round.listing, after: next }, { versionByKey, finishedRounds }, effects);
  }

  /** Replies with the keys of the finished rounds, or fails if there was none. */
  #giveUp(request: RequestId, page: OpenPage, effects: Effects): void {
    if (page.finishedRounds > 0) return this.#reply(request, page, page.round.listing.after, effects);
    this.#close(request, effects);
    effects.replyKeys(request, UNAVAILABLE);
  }

  #close(request: RequestId, effects: Effects): void {
    this.#pages.delete(request);
    effects.cancelTimer(createTimerId('operation', request));
  }

  #reply(request: RequestId, { versionByKey }: OpenPage, next: Key | undefined, effects: Effects): void {
    this.#close(request, effects);
    effects.replyKeys(request, { kind: 'ok', keys: [...versionByKey.keys()], next }, (key) => {
      const [version, record] = [versionByKey.get(key), this.#store.getDurable(key)];
      const isNewest = version && record && compareVersion(record.version, version) === 0;
      return { isDisputed: version === undefined, localRecord: isNewest ? record : undefined };
    });
  }
}
