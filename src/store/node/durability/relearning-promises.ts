import { compareText } from '../../../base/lib/order.ts';
import type { Key } from '../../../base/model/ids.ts';
import type { ReplicaPlacement } from '../core/ring/ring.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { RingView } from '../ring/ring-view.ts';

const KEYS_PER_STEP = 2_048;
const MAX_OPEN_KEYS = 512;

/**
 * Finds the keys of this replica whose promises may be broken, for `Relearning`, in steps of bounded work.
 *
 * Invariant: each such key is among the open ones, or at or after the cursor. In one ring, a key becomes such a key only
 * when a record or a promise is appended for it.
 */
export class BrokenPromises {
  readonly #view: RingView;
  readonly #store: RecordStore;
  readonly #mayBeBroken: (key: Key) => boolean;
  readonly #openKeys = new Set<Key>();
  /** Undefined at the end. */
  #cursor: string | undefined = '';
  #ring: ReplicaPlacement | undefined;

  constructor(view: RingView, store: RecordStore, mayBeBroken: (key: Key) => boolean) {
    this.#view = view;
    this.#store = store;
    this.#mayBeBroken = mayBeBroken;
  }

  /** Call this after a record or a promise has been appended. */
  onAppended(key: Key): void {
    if ((this.#cursor !== undefined && key >= this.#cursor) || !this.#isWanted(key)) return;
    if (this.#openKeys.size < MAX_OPEN_KEYS) this.#openKeys.add(key);
    else this.#cursor = key;
  }

  /** Searches on. Returns some of the keys in code-unit order, which may be none yet; undefined if there is none at all. */
  findNext(): readonly Key[] | undefined {
    if (this.#ring !== this.#view.ring) this.#cursor = '';
    this.#ring = this.#view.ring;
    for (const key of this.#openKeys) if (!this.#isWanted(key)) this.#openKeys.delete(key);
    if (this.#cursor !== undefined) this.#cursor = this.#searchFrom(this.#cursor);
    if (this.#cursor === undefined && this.#openKeys.size === 0) return undefined;
    return [...this.#openKeys].sort(compareText);
  }

  /** Returns the first key that it has not looked at. */
  #searchFrom(start: string): Key | undefined {
    let count = 0;
    for (const key of this.#store.keysWithPromise(start)) {
      if (count === KEYS_PER_STEP || this.#openKeys.size >= MAX_OPEN_KEYS) return key;
      if (this.#isWanted(key)) this.#openKeys.add(key);
      count += 1;
    }
    return undefined;
  }

  #isWanted(key: Key): boolean {
    return this.#mayBeBroken(key) && this.#view.getReplicas(key).includes(this.#view.self);
  }
}
