import { finishHash, mixHash } from '../../../base/lib/hash.ts';
import { toHex } from '../../../sim/trace/digest.ts';

const TWO_TO_THE_32 = 2 ** 32;

/**
 * An order-independent 64-bit digest of a sweep's runs. Each (seed, run digest) pair is hashed separately and
 * the hashes are added, so batch sizes, worker counts and interruptions do not affect the result.
 */
export class DigestSum {
  #high = 0;
  #low = 0;

  /** @param digest the run's digest, as 16 hex digits */
  add(seed: number, digest: string): void {
    const [high, low] = parseWords(digest);
    const hash = (initialState: number): number => {
      // A seed has up to 53 bits, so hash its low and high words separately.
      const seeded = mixHash(mixHash(initialState, seed | 0), Math.floor(seed / TWO_TO_THE_32));
      return finishHash(mixHash(mixHash(seeded, high), low));
    };
    // Two independent 32-bit hashes. The constants are SHA-256's initial values from √2 and √5.
    this.#add(hash(0x6a09e667), hash(0x3c6ef372));
  }

  /** Adds another sum, given in its `toString` form. */
  merge(sum: string): void {
    this.#add(...parseWords(sum));
  }

  toString(): string {
    return toHex(this.#high) + toHex(this.#low);
  }

  #add(high: number, low: number): void {
    this.#high = (this.#high + high) | 0;
    this.#low = (this.#low + low) | 0;
  }
}

/** Splits 16 hex digits into two signed 32-bit words. */
function parseWords(text: string): [high: number, low: number] {
  return [Number.parseInt(text.slice(0, 8), 16) | 0, Number.parseInt(text.slice(8, 16), 16) | 0];
}
