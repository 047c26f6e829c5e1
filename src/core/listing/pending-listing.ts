import { compareText } from '../../lib/order.ts';
import type { Key, NodeId } from '../ids.ts';
import { UNAVAILABLE } from '../operation.ts';
import type { Ring } from '../ring/ring.ts';
import type { Settings } from '../settings.ts';
import type { Version } from '../version.ts';
import { compareVersion } from '../version.ts';
import type { KeyPage, ListedKey, Listing } from './listing.ts';
import type { ScannedKeys } from './scan-keys.ts';

/**
 * One listing at its coordinator, complete when a quorum of replicas has answered for every arc of the ring. A
 * key is taken only from its own replicas, and its newest version decides whether it exists, so each key is
 * listed as a quorum read would find it. At most `limit` keys of each member are kept.
 */
export class PendingListing {
  readonly listing: Listing;
  readonly #ring: Ring;
  readonly #settings: Pick<Settings, 'replicas' | 'quorum'>;
  readonly #repliedMembers = new Set<NodeId>();
  readonly #silentMembers: Set<NodeId>;
  readonly #newest = new Map<Key, ListedKey>();
  /**
   * Up to this key, the lists of all members that have replied are complete; undefined if those members have no more
   * keys.
   */
  #completeUpTo: Key | undefined;
  /** The number of arcs, from the first one on, for which a quorum has answered. */
  #coveredArcs = 0;

  constructor(
    listing: Listing,
    ring: Ring,
    settings: Pick<Settings, 'replicas' | 'quorum'>,
    members: Iterable<NodeId>,
  ) {
    this.listing = listing;
    this.#ring = ring;
    this.#settings = settings;
    this.#silentMembers = new Set(members);
  }

  addScan(from: NodeId, { keys, done }: ScannedKeys): void {
    if (!this.#silentMembers.delete(from)) return;
    this.#repliedMembers.add(from);
    for (const listed of keys) this.#addKey(from, listed);
    const last = keys.at(-1)?.key;
    if (
      !done &&
      last !== undefined &&
      (this.#completeUpTo === undefined || compareText(last, this.#completeUpTo) < 0)
    )
      this.#completeUpTo = last;
  }

  /** Stops waiting for a member that was removed. */
  removeMember(member: NodeId): void {
    this.#silentMembers.delete(member);
  }

  getVersion(key: Key): Version | undefined {
    return this.#newest.get(key)?.version;
  }

  /** The page if it is complete, a failure if it never will be; undefined while replies are missing. */
  page(): KeyPage | undefined {
    if (this.#isCovered()) return this.#buildPage();
    return this.#silentMembers.size === 0 ? UNAVAILABLE : undefined;
  }

  #addKey(from: NodeId, listed: ListedKey): void {
    const newestKey = this.#newest.get(listed.key);
    if (newestKey !== undefined && compareVersion(newestKey.version, listed.version) >= 0) return;
    if (this.#ring.preferenceList(listed.key, this.#settings.replicas).includes(from))
      this.#newest.set(listed.key, listed);
  }

  /**
   * Whether a quorum has replied for every arc. Continues at the first arc that had none, since replies are never
   * taken back.
   */
  #isCovered(): boolean {
    const { replicas, quorum } = this.#settings;
    for (; this.#coveredArcs < this.#ring.arcCount; this.#coveredArcs += 1) {
      const answered = this.#ring
        .preferenceListOfArc(this.#coveredArcs, replicas)
        .filter((node) => this.#repliedMembers.has(node));
      if (answered.length < quorum) return false;
    }
    return true;
  }

  /** Takes the first keys, deleted ones included, so the end of a page does not depend on the order of replies. */
  #buildPage(): KeyPage {
    const completeUpTo = this.#completeUpTo;
    const completeKeys = [...this.#newest.values()]
      .filter(({ key }) => completeUpTo === undefined || compareText(key, completeUpTo) <= 0)
      .sort((a, b) => compareText(a.key, b.key));
    const page = completeKeys.slice(0, this.listing.limit);
    const isLast = completeUpTo === undefined && page.length === completeKeys.length;
    const keys = page.filter(({ live }) => live).map(({ key }) => key);
    return { kind: 'ok', keys, next: isLast ? undefined : (page.at(-1)?.key ?? completeUpTo) };
  }
}
