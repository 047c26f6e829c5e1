import type { Key } from '../../../base/model/ids.ts';
import { textBytes } from './entry-size.ts';

/** A set that knows the memory of the characters of its keys. */
export class KeySet extends Set<Key> {
  keyBytes = 0;

  override add(key: Key): this {
    if (!this.has(key)) this.keyBytes += textBytes(key);
    return super.add(key);
  }

  override delete(key: Key): boolean {
    const isDeleted = super.delete(key);
    if (isDeleted) this.keyBytes -= textBytes(key);
    return isDeleted;
  }

  override clear(): void {
    super.clear();
    this.keyBytes = 0;
  }
}
