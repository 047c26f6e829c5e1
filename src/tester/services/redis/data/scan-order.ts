import { hashText } from '../../../../base/lib/hash.ts';
import { lowerBound } from '../../../../base/lib/lower-bound.ts';

/**
 * Implements the cursor of Redis's SCAN. Keys are visited in order of their hashes, and the cursor is the
 * next hash. Since a key's position does not depend on other keys, a scan visits every key that exists
 * throughout it, and terminates even if keys are added.
 */
export class ScanOrder {
  #keys: readonly string[] = [];
  #hashes: readonly number[] = [];
  #isValid = false;

  /** Must be called when a key is added. Deletions need no call, since `page` skips missing keys. */
  invalidate(): void {
    this.#isValid = false;
  }

  /** Returns about `count` keys whose hashes are at least `cursor`, and the next cursor, or 0 at the end. */
  page(
    keys: ReadonlyMap<string, unknown>,
    cursor: number,
    count: number,
  ): { readonly keys: readonly string[]; readonly cursor: number } {
    if (!this.#isValid) this.#sort(keys);
    const foundKeys: string[] = [];
    let lastHash: number | undefined;
    for (let index = lowerBound(this.#hashes, cursor); index < this.#keys.length; index += 1) {
      const key = this.#keys[index] ?? '';
      const hash = this.#hashes[index] ?? 0;
      // Keys with the same hash are returned together, since a cursor cannot point between them.
      if (foundKeys.length >= count && hash !== lastHash) return { keys: foundKeys, cursor: hash };
      if (!keys.has(key)) continue;
      foundKeys.push(key);
      lastHash = hash;
    }
    return { keys: foundKeys, cursor: 0 };
  }

  #sort(keys: ReadonlyMap<string, unknown>): void {
    const entries = [...keys.keys()].map((key) => ({ key, hash: hashText(key, 0) >>> 0 }));
    entries.sort((a, b) => a.hash - b.hash);
    this.#keys = entries.map(({ key }) => key);
    this.#hashes = entries.map(({ hash }) => hash);
    this.#isValid = true;
  }
}
