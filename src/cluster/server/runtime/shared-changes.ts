import type { Key } from '../../../base/model/ids.ts';
import { compareVersion } from '../../../base/model/version.ts';
import type { WatchEvent } from '../../../base/model/watch-event.ts';

type Change = Extract<WatchEvent, { readonly kind: 'changed' }>;

/** Shorter values take a few megabytes even if as many watches hold them as ever can. */
const MIN_SHARED_LENGTH = 512;

/** Each watch reads its own copy of a value. This lets the feeds of slow clients hold one between them. */
export class SharedChanges {
  readonly #latest = new Map<Key, WeakRef<Change>>();
  readonly #cleanup = new FinalizationRegistry<Key>((key) => {
    if (this.#latest.get(key)?.deref() === undefined) this.#latest.delete(key);
  });

  /** Returns an equal change that a feed holds already, or else `change`. */
  share(change: Change): Change {
    const { key, value, version } = change;
    if (version === undefined || (value?.length ?? 0) < MIN_SHARED_LENGTH) return change;
    const held = this.#latest.get(key)?.deref();
    if (held?.version !== undefined && compareVersion(held.version, version) === 0) return held;
    this.#latest.set(key, new WeakRef(change));
    this.#cleanup.register(change, key);
    return change;
  }
}
