import type { Key, NodeId, RequestId } from '../../../base/model/ids.ts';
import type { RangeListing } from '../../../base/model/listing.ts';
import { UNAVAILABLE } from '../../../base/model/operation.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import { type Ticks, ticks } from '../../../base/model/time.ts';
import { compareVersion, type Version } from '../../../base/model/version.ts';
import { createTimerId } from '../core/timer.ts';
import type { Effects } from '../effect.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import { createFullScan, type ScanReply, type ScanRequest } from './listing-message.ts';
import { PendingListing } from './pending-listing.ts';
import { MAX_DELETED_KEYS, MAX_KEY_CHARACTERS } from './scan-keys.ts';

/** A page ends after this many rounds even if it is not full, which bounds the work for one request. */
const MAX_ROUNDS = 16;
/** A round that is still unclear after so many repeats, or about so many keys, is repeated with all tombstones. */
const MAX_REPEATS = 3;
const MAX_SHOWN_KEYS = MAX_DELETED_KEYS / 2;

/** What a round asks for, if replicas may skip their decided tombstones. */
interface Skipping {
  /** The keys for which they must not. */
  readonly shownKeys: readonly Key[];
  readonly repeatCount: number;
}

const SKIP_ALL: Skipping = { shownKeys: [], repeatCount: 0 };

/** A page that is being filled. */
interface OpenPage {
  /** The keys of earlier rounds, in order, with their newest versions. A disputed key has none. */
  readonly versionByKey: Map<Key, Version | undefined>;
  readonly finishedRounds: number;
  /** Undefined if this round and all later ones need all tombstones. */
  readonly skipping: Skipping | undefined;
  /** Counts the rounds that have begun, including repeated ones. */
  readonly attempt: number;
  readonly round: PendingListing;
}

/**
 * Coordinates client requests to list keys. In a round, it asks every member for its first matching keys, and
 * waits for a quorum of the replicas of every key range. `PendingListing` merges the replies. If deleted keys
 * leave the page short, the next round continues after them.
 *
 * Replicas skip the tombstones that a quorum is known to have. If the replies then disagree on some keys, the round is
 * repeated, and the replicas show their tombstones of just those keys.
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
    const needsAllTombstones = listing.tombstones === 'all' || listing.asksAll === true;
    const skipping = this.#settings.confirmIntervalTicks === 0 || needsAllTombstones ? undefined : SKIP_ALL;
    this.#beginRound(
      request,
      listing,
      { versionByKey: new Map(), finishedRounds: 0, skipping, attempt: 0 },
      effects,
    );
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
    const attempt = progress.attempt + 1;
    this.#pages.set(request, {
      ...progress,
      attempt,
      round: new PendingListing(
        listing,
        currentRing,
        settings,
        members,
        this.#view.epoch?.target && isJointQuorum,
      ),
    });
    const { range, ...plainListing } = listing;
    const { skipping } = progress;
    const message: ScanRequest =
      skipping === undefined
        ? createFullScan(request, plainListing, range)
        : {
            kind: 'scan-sparse',
            request,
            attempt,
            listing: plainListing,
            range,
            shownKeys: skipping.shownKeys,
          };
    for (const member of members) effects.send(member, message);
  }

  /** Handles a member's reply. */
  onScanned(from: NodeId, message: ScanReply, effects: Effects): void {
    const page = this.#pages.get(message.request);
    if (page === undefined) return;
    if (message.kind === 'scanned') page.round.addScan(from, message);
    else if (message.attempt === page.attempt) page.round.addScan(from, message, 'sparse');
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
    const { round, versionByKey, skipping } = page;
    const result = round.page();
    if (result === undefined) return;
    if (result.kind === 'failed') return this.#giveUp(request, page, effects);
    const unclearKeys = round.findUnclearKeys(skipping?.shownKeys ?? []);
    if (unclearKeys.length > 0)
      return this.#beginRound(
        request,
        round.listing,
        { ...page, skipping: skipping && showKeys(skipping, unclearKeys) },
        effects,
      );
    const room = round.listing.limit - versionByKey.size;
    for (const key of result.keys.slice(0, room)) versionByKey.set(key, round.getVersion(key));
    const next = result.keys.length > room ? result.keys[room - 1] : result.next;
    const finishedRounds = page.finishedRounds + 1;
    const characters = countCharacters([...versionByKey.keys()]);
    const isFull = result.keys.length >= room || characters >= MAX_KEY_CHARACTERS;
    if (next === undefined || isFull || finishedRounds === MAX_ROUNDS)
      return this.#reply(request, page, next, effects);
    const progress = { ...page, finishedRounds, skipping: page.skipping && SKIP_ALL };
    this.#beginRound(request, { ...round.listing, after: next }, progress, effects);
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
      const version = versionByKey.get(key);
      const isLocal = (): boolean => {
        const local = this.#store.getOutline(key);
        return version !== undefined && local !== undefined && compareVersion(local.version, version) === 0;
      };
      const readLocal = (): StoredRecord | undefined => (isLocal() ? this.#store.getDurable(key) : undefined);
      return { isDisputed: version === undefined, readLocal: isLocal() ? readLocal : undefined };
    });
  }
}

/** Returns what to ask for when a round is repeated. A replica that skips nothing, such as one of 0.14.0, leaves many keys unclear. */
function showKeys({ shownKeys: earlier, repeatCount }: Skipping, keys: readonly Key[]): Skipping | undefined {
  const shownKeys = [...earlier, ...keys];
  const isTooLong = shownKeys.length > MAX_SHOWN_KEYS || countCharacters(shownKeys) > MAX_KEY_CHARACTERS;
  return isTooLong || repeatCount === MAX_REPEATS ? undefined : { shownKeys, repeatCount: repeatCount + 1 };
}

function countCharacters(keys: readonly Key[]): number {
  return keys.reduce((sum, key) => sum + key.length, 0);
}
