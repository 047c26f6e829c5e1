import { type Key, key as toKey } from '../../../base/model/ids.ts';
import { isReserved, RESERVED_PREFIX } from '../../../base/model/reserved-keys.ts';

const MAX_RECENT_KEYS = 1_024;
const MAX_NAME_LENGTH = 256;
const recentKeys = new Map<string, Key>();

/** Returns the stored key of a cell. Recent ones are reused, since V8 copies and hashes each new long string. */
export function toReservedKey(name: string): Key {
  let key = recentKeys.get(name);
  if (key === undefined) {
    key = toKey(intern(RESERVED_PREFIX + name));
    if (recentKeys.size >= MAX_RECENT_KEYS) recentKeys.clear();
    if (name.length <= MAX_NAME_LENGTH) recentKeys.set(name, key);
  }
  return key;
}

/**
 * Returns V8's only copy of a property name, which is collected like any string. The messages and
 * waiting writes of a cell thereby share one key of 700 bytes, and compare it by its address.
 */
function intern(text: string): string {
  const holder: Record<string, true> = Object.create(null);
  holder[text] = true;
  return Object.keys(holder)[0] ?? text;
}

/** For a text that was read in full: returns the shared copy if it is the key of a cell. */
export function shareIfReserved<Text extends string>(text: Text): Text {
  return isReserved(text) ? (intern(text) as Text) : text;
}
