import type { Key, NodeId } from '../../../base/model/ids.ts';
import type { Tick } from '../../../base/model/time.ts';
import { compareVersion, type KeyVersion, type Version } from '../../../base/model/version.ts';
import { PackedMap, type Packing } from '../../../base/packed/packed-map.ts';
import { packVersion, unpackVersion } from '../../../base/packed/packed-records.ts';
import type { Effects } from '../effect.ts';
import { isMoved } from '../repair/handover.ts';
import { FLOOR_KEY } from '../replication/ballot-floor.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';

interface Offer {
  readonly senders: readonly NodeId[];
  readonly version: Version;
}

const OFFER_PACKING: Packing<Key, Offer> = {
  pack: (packer, { senders, version }) => {
    packer.number(senders.length);
    for (const sender of senders) packer.number(sender);
    packVersion(packer, version);
  },
  unpack: (unpacker) => ({
    senders: Array.from({ length: unpacker.number() }, () => unpacker.number() as NodeId),
    version: unpackVersion(unpacker),
  }),
};

/**
 * The receiving side of `FloorHandover`. An old replica hands over each key that moves: as its record if it has one,
 * and otherwise as its floor. So that floor evicts only the moving keys of that replica which it has not offered.
 *
 * Invariant: after the adoption, this node reports for each key that moves from the sender to it at least the version that the
 * sender had when the change began.
 */
export class FloorAdoption {
  readonly #view: RingView;
  readonly #store: RecordStore;
  readonly #quietTicks: number;
  /** Who has offered a key in this epoch, and its highest version. After a restart, more is evicted. */
  readonly #offers = new PackedMap(OFFER_PACKING);
  /** A floor keeps out the older records that are still to come. So none is adopted until these have stopped coming. */
  #wait: { readonly firstFloor: Version; until: number } | undefined;

  constructor(settings: Settings, view: RingView, store: RecordStore) {
    this.#view = view;
    this.#store = store;
    this.#quietTicks = settings.stabilizeStaggerTicks + settings.operationTimeoutTicks;
  }

  onEpochChanged(): void {
    this.#offers.clear();
    this.#wait = undefined;
  }

  /** @returns the offered floor, once it is adopted. Until then, the sender repeats its offer. */
  onOffer(from: NodeId, entries: readonly KeyVersion[], now: Tick, effects: Effects): readonly KeyVersion[] {
    const floor = entries.find(({ key }) => key === FLOOR_KEY);
    if (floor === undefined) {
      if (this.#view.epoch?.target !== undefined) for (const entry of entries) this.#note(from, entry, now);
      return [];
    }
    this.#wait ??= { firstFloor: floor.version, until: now + this.#quietTicks };
    if (now < this.#wait.until) return [];
    const mayBeReplaced = (key: Key): boolean =>
      this.#movesFrom(from, key) && !this.#isConfirmedBy(from, key);
    return this.#store.evictionFloor.adopt(floor.version, effects, mayBeReplaced) ? [floor] : [];
  }

  #note(from: NodeId, { key, version }: KeyVersion, now: Tick): void {
    const wait = this.#wait;
    // Neither repeated offers nor later writes lengthen the wait, so it ends.
    if (wait && !this.#offers.has(key) && compareVersion(version, wait.firstFloor) <= 0)
      wait.until = now + this.#quietTicks;
    const { senders, version: highest } = this.#offers.get(key) ?? { senders: [], version };
    this.#offers.set(key, {
      senders: senders.includes(from) ? senders : [...senders, from],
      version: compareVersion(version, highest) > 0 ? version : highest,
    });
  }

  /** Whether `node` has offered the key, and this node has that version or a newer one. */
  #isConfirmedBy(node: NodeId, key: Key): boolean {
    const [offer, version] = [this.#offers.get(key), this.#store.getNewestVersion(key)];
    return (
      offer?.senders.includes(node) === true &&
      version !== undefined &&
      compareVersion(version, offer.version) >= 0
    );
  }

  /** Whether `node` is a replica of the key, and the pending change gives the key other replicas, this node among them. */
  #movesFrom(node: NodeId, key: Key): boolean {
    const current = this.#view.getCurrentReplicas(key);
    const next = this.#view.getNextQuorum(key)?.replicas ?? [];
    // A replica that gives the key up is offered nothing, but is still read until the change ends.
    return current.includes(node) && next.includes(this.#view.self) && isMoved(current, next);
  }
}
