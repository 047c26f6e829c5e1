import { type Key, key as toKey } from '../../../base/model/ids.ts';
import { RESERVED_PREFIX } from '../../../base/model/reserved-keys.ts';

const MAX_RECENT_KEYS = 1_024;
const MAX_NAME_LENGTH = 256;
const recentKeys = new Map<string, Key>();

/** Returns the stored key of a cell. Recent ones are reused, since V8 copies and hashes each new long string. */
export function toReservedKey(name: string): Key {
  let key = recentKeys.get(name);
  if (key === undefined) {
    key = toKey(RESERVED_PREFIX + name);
    if (recentKeys.size >= MAX_RECENT_KEYS) recentKeys.clear();
    if (name.length <= MAX_NAME_LENGTH) recentKeys.set(name, key);
  }
  return key;
}
