/**
 * The start of every stored key of transactions and locks. It takes 1 026 bytes in UTF-8, and no release
 * accepts a key above 1 024 from a client, so no client has or can get such a key. It sorts after all of theirs.
 */
export const RESERVED_PREFIX = '\uffff'.repeat(342);

export function isReserved(keyOrPrefix: string): boolean {
  return hasLongPrefix(keyOrPrefix, RESERVED_PREFIX);
}

/** Like `startsWith`, which V8 runs character by character, while it compares whole strings as memory. */
export function hasLongPrefix(text: string, prefix: string): boolean {
  return text.length >= prefix.length && text.slice(0, prefix.length) === prefix;
}

/** Whether a listing or watch of `prefix` covers the key. Only a reserved prefix covers reserved keys. */
export function isUnderPrefix(key: string, prefix: string): boolean {
  return key.startsWith(prefix) && (!isReserved(key) || isReserved(prefix));
}
