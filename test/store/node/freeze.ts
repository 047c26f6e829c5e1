import { hashText, mixHash } from '../../../src/base/lib/hash.ts';
import type { HeartbeatList } from '../../../src/store/node/core/membership/heartbeat-list.ts';
import type { Waves } from '../../../src/store/node/membership/waves/waves.ts';

/**
 * Freezes a value with everything in it. Typed arrays cannot be frozen, so `hashArrays` before and after shows
 * whether their contents were changed.
 */
export function freezeDeep<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  if (ArrayBuffer.isView(value) || Object.isFrozen(value)) return value;
  Object.freeze(value);
  for (const part of Object.values(value)) freezeDeep<unknown>(part);
  return value;
}

/** A hash of the contents of all typed arrays inside a value. */
export function hashArrays(value: unknown): number {
  if (typeof value !== 'object' || value === null) return 0;
  if (value instanceof Int32Array) return value.reduce(mixHash, value.length);
  // Several lists may share one block of memory, of which only this list's part must stay unchanged.
  if ('start' in value && 'words' in value) {
    const list = value as HeartbeatList | Waves;
    const size = 'memberRows' in list ? 2 * list.memberRows.ids.length : list.count * list.wordsPerWave;
    return hashArrays(list.words.slice(list.start, list.start + size));
  }
  return Object.entries(value).reduce((h, [name, part]) => mixHash(hashText(name, h), hashArrays(part)), 1);
}
