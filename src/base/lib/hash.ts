/**
 * Hash functions built on 32-bit MurmurHash3 (Austin Appleby, public domain). To hash a sequence, start with
 * a seed, `mixHash` each value, and call `finishHash`. Results are identical on every machine.
 */

/** Mixes the low 32 bits of `word` into `hash`, and returns the new hash. */
export function mixHash(hash: number, word: number): number {
  // The multipliers and rotations (by 15 and 13 bits) are those of MurmurHash3's block step.
  const scrambled = Math.imul(word | 0, 0xcc9e2d51);
  const mixed = hash ^ Math.imul((scrambled << 15) | (scrambled >>> 17), 0x1b873593);
  return (((mixed << 13) | (mixed >>> 19)) * 5 + 0xe6546b64) | 0;
}

/** MurmurHash3's `fmix32`: makes every input bit affect every output bit. Returns a signed 32-bit integer. */
export function finishHash(hash: number): number {
  let x = hash ^ (hash >>> 16);
  x = Math.imul(x, 0x85ebca6b);
  x ^= x >>> 13;
  x = Math.imul(x, 0xc2b2ae35);
  return x ^ (x >>> 16);
}

/** Hashes a string's UTF-16 code units. Returns a signed 32-bit integer, which V8 does not need to box. */
export function hashText(text: string, seed: number): number {
  return finishHash(mixText(seed | 0, text, 0) ^ text.length);
}

/** Returns `hashText` for texts that start with a long prefix, which is hashed only once. */
export function createPrefixedHash(prefix: string, seed: number): (text: string) => number {
  const state = mixText(seed | 0, prefix, 0);
  return (text) => finishHash(mixText(state, text, prefix.length) ^ text.length);
}

function mixText(state: number, text: string, start: number): number {
  let hash = state;
  for (let i = start; i < text.length; i += 1) hash = mixHash(hash, text.charCodeAt(i));
  return hash;
}

/** Hashes two arrays of equal length into 64 bits, returned as `[high, low]`. */
export function hashColumns(a: Int32Array, b: Int32Array): readonly [number, number] {
  let high = a.length;
  // An arbitrary seed that makes the two halves independent.
  let low = 0x51ed270b;
  for (let row = 0; row < a.length; row += 1) {
    high = mixHash(mixHash(high, a[row] as number), b[row] as number);
    low = mixHash(mixHash(low, b[row] as number), a[row] as number);
  }
  return [finishHash(high), finishHash(low)];
}
