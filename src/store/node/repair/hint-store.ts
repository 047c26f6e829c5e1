import { utf8Length } from '../../../base/lib/utf8-length.ts';
import type { Key, NodeId } from '../../../base/model/ids.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import type { Tick } from '../../../base/model/time.ts';
import { compareVersion, type Version } from '../../../base/model/version.ts';

/** A write that this node keeps for `owner`, a replica that was unreachable at the time. */
export interface Hint {
  readonly owner: NodeId;
  readonly record: StoredRecord;
  /** When the hint expires, by this node's clock. */
  readonly until: Tick;
}

/** The index of a node's durable hints, with the newest hint per owner and key. Part of `DurableState`. */
export class HintStore {
  readonly #byOwner = new Map<NodeId, Map<Key, Hint>>();
  #size = 0;
  #bytes = 0;

  get size(): number {
    return this.#size;
  }

  /** The total UTF-8 size of all keys and values. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Returns the replicas that have hints, in ascending order. */
  owners(): readonly NodeId[] {
    return [...this.#byOwner.keys()].sort((a, b) => a - b);
  }

  /** Returns the hints for one owner, in insertion order. */
  listByOwner(owner: NodeId): Iterable<Hint> {
    return this.#byOwner.get(owner)?.values() ?? [];
  }

  get(owner: NodeId, key: Key): Hint | undefined {
    return this.#byOwner.get(owner)?.get(key);
  }

  /** Adds a hint, unless there is a newer one for the same owner and key: hints can arrive out of order. */
  put(hint: Hint): void {
    const { owner, record } = hint;
    const previousHint = this.get(owner, record.key);
    if (previousHint !== undefined && compareVersion(previousHint.record.version, record.version) > 0) return;
    // Remove first, so that the sizes stay right and the new hint goes to the end of the insertion order.
    if (previousHint !== undefined) this.remove(owner, record.key, previousHint.record.version);
    const hints = this.#byOwner.get(owner) ?? new Map<Key, Hint>();
    this.#byOwner.set(owner, hints.set(record.key, hint));
    this.#size += 1;
    this.#bytes += sizeOfHint(record);
  }

  /** Removes a hint, unless it is newer than `version`. */
  remove(owner: NodeId, key: Key, version: Version): void {
    const hints = this.#byOwner.get(owner);
    const hint = hints?.get(key);
    if (hints === undefined || hint === undefined) return;
    if (compareVersion(hint.record.version, version) > 0) return;
    hints.delete(key);
    if (hints.size === 0) this.#byOwner.delete(owner);
    this.#size -= 1;
    this.#bytes -= sizeOfHint(hint.record);
  }

  *[Symbol.iterator](): Iterator<Hint> {
    for (const hints of this.#byOwner.values()) yield* hints.values();
  }
}

/** Returns the UTF-8 size of a record's key and value. */
export function sizeOfHint({ key, value }: StoredRecord): number {
  return utf8Length(key) + utf8Length(value ?? '');
}
