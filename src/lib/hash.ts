/**
 * Integer hashing: MurmurHash3, 32-bit (Austin Appleby, public domain).
 * Every value is a 32-bit integer; results are exact on every machine.
 */

/** Mixes one 32-bit word into the hash `h`, and returns the new hash. Of a larger number, the lowest 32 bits count. */
export function absorb(h: number, word: number): number {
  const k = Math.imul(word | 0, 0xcc9e2d51);
  const mixed = h ^ Math.imul((k << 15) | (k >>> 17), 0x1b873593);
  return (((mixed << 13) | (mixed >>> 19)) * 5 + 0xe6546b64) | 0;
}

/** Completes a hash: every input bit affects every output bit. Returns a signed 32-bit integer. */
export function finish(h: number): number {
  let x = h ^ (h >>> 16);
  x = Math.imul(x, 0x85ebca6b);
  x ^= x >>> 13;
  x = Math.imul(x, 0xc2b2ae35);
  return x ^ (x >>> 16);
}

/** Hashes a text's UTF-16 code units. Returns a signed 32-bit integer, which V8 stores without allocating memory. */
export function hashText(text: string, seed: number): number {
  let h = seed | 0;
  for (let i = 0; i < text.length; i += 1) h = absorb(h, text.charCodeAt(i));
  return finish(h ^ text.length);
}

/** A 64-bit hash of two columns of equal length, row by row, as two halves. */
export function hashColumns(a: Int32Array, b: Int32Array): readonly [number, number] {
  let high = a.length;
  // Any other start than that of `high`, so that the halves are independent.
  let low = 0x51ed270b;
  for (let row = 0; row < a.length; row += 1) {
    high = absorb(absorb(high, a[row] as number), b[row] as number);
    low = absorb(absorb(low, b[row] as number), a[row] as number);
  }
  return [finish(high), finish(low)];
}
