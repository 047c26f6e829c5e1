import type { Value } from '../data/database.ts';
import { List } from '../data/list.ts';
import { parseBigInteger } from '../data/numbers.ts';

/** Redis's default limits for its compact encodings. */
const MAX_EMBEDDED_LENGTH = 44;
const MAX_COMPACT_ITEMS = 128;
const MAX_INTSET_SIZE = 512;
const MAX_COMPACT_ITEM_LENGTH = 64;
const MAX_COMPACT_BYTES = 8192;

/** Returns what real Redis would report in OBJECT ENCODING. It does not affect how values are stored here. */
export function getEncoding(value: Value): string {
  if (typeof value === 'string') {
    if (parseBigInteger(value) !== undefined) return 'int';
    return value.length <= MAX_EMBEDDED_LENGTH ? 'embstr' : 'raw';
  }
  if (value instanceof List) {
    const bytes = value.toArray().reduce((sum, item) => sum + item.length, 0);
    return bytes <= MAX_COMPACT_BYTES ? 'listpack' : 'quicklist';
  }
  if (value instanceof Set) {
    const members = [...value];
    if (value.size <= MAX_INTSET_SIZE && members.every((member) => parseBigInteger(member) !== undefined))
      return 'intset';
    return isCompact(members, value.size) ? 'listpack' : 'hashtable';
  }
  if (value instanceof Map) return isCompact([...value].flat(), value.size) ? 'listpack' : 'hashtable';
  const members = value.members.map(({ member }) => member);
  return isCompact(members, value.size) ? 'listpack' : 'skiplist';
}

function isCompact(texts: readonly string[], size: number): boolean {
  return size <= MAX_COMPACT_ITEMS && texts.every(({ length }) => length <= MAX_COMPACT_ITEM_LENGTH);
}
