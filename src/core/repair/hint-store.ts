import type { Key, NodeId } from '../ids.ts';
import type { StoredRecord } from '../record.ts';
import type { Tick } from '../time.ts';
import type { Version } from '../version.ts';
import { compareVersion } from '../version.ts';

/** A record that this node keeps for a replica that was away when the record was written. */
export interface Hint {
  readonly owner: NodeId;
  readonly record: StoredRecord;
  /** When the hint expires, by the clock of the node that keeps it. */
  readonly until: Tick;
}

/** The hints of one node: for each owner and key the newest record. */
export class HintStore {
  readonly #byOwner = new Map<NodeId, Map<Key, Hint>>();
  #size = 0;
  #bytes = 0;

  get size(): number {
    return this.#size;
  }

  /** Size of all keys and values. */
  get bytes(): number {
    return this.#bytes;
  }

  /** The replicas for which there are hints, ascending. */
  owners(): readonly NodeId[] {
    return [...this.#byOwner.keys()].sort((a, b) => a - b);
  }

  /** The hints for one owner, in the order in which they were added. */
  of(owner: NodeId): Iterable<Hint> {
    return this.#byOwner.get(owner)?.values() ?? [];
  }

  get(owner: NodeId, key: Key): Hint | undefined {
    return this.#byOwner.get(owner)?.get(key);
  }

  /** Adds a hint, unless there is a newer one: the entries of two hints may become durable in either order. */
  put(hint: Hint): void {
    const { owner, record } = hint;
    const previousHint = this.get(owner, record.key);
    if (previousHint !== undefined && compareVersion(previousHint.record.version, record.version) > 0) return;
    if (previousHint !== undefined) this.remove(owner, record.key, previousHint.record.version);
    const hints = this.#byOwner.get(owner) ?? new Map<Key, Hint>();
    this.#byOwner.set(owner, hints.set(record.key, hint));
    this.#size += 1;
    this.#bytes += hintBytes(record);
  }

  /** Removes a hint, unless it is newer than this version. */
  remove(owner: NodeId, key: Key, version: Version): void {
    const hints = this.#byOwner.get(owner);
    const hint = hints?.get(key);
    if (hints === undefined || hint === undefined) return;
    if (compareVersion(hint.record.version, version) > 0) return;
    hints.delete(key);
    if (hints.size === 0) this.#byOwner.delete(owner);
    this.#size -= 1;
    this.#bytes -= hintBytes(hint.record);
  }

  *[Symbol.iterator](): Iterator<Hint> {
    for (const hints of this.#byOwner.values()) yield* hints.values();
  }
}

/** Size of key and value in UTF-8. */
export function hintBytes({ key, value }: StoredRecord): number {
  return utf8Length(key) + utf8Length(value ?? '');
}

function utf8Length(text: string): number {
  let bytes = text.length;
  for (let index = 0; index < text.length; index += 1) {
    const unit = text.charCodeAt(index);
    if (unit >= 0x80) bytes += 1;
    // Half of a surrogate pair, which takes four bytes in all.
    if (unit >= 0x800 && (unit < 0xd800 || unit > 0xdfff)) bytes += 1;
  }
  return bytes;
}
