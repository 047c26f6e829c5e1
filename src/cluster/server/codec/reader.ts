import type { ByteReader } from '../../../base/codec/field.ts';
import { shareIfReserved, toReservedKey } from './reserved-key.ts';

/** Never occurs in UTF-8. A text of only this byte stands for `RESERVED_PREFIX`, and the rest follows as a text. */
export const RESERVED_PREFIX_BYTE = 0xff;

/** Thrown when bytes cannot be decoded: they are corrupt, or were not written by Orrery. */
export class CorruptDataError extends Error {
  override readonly name = 'CorruptDataError';
}

/**
 * Decodes the binary format that `Writer` produces: peer messages, log entries and flight records. The input
 * is untrusted, so every length and number is validated, and every method throws `CorruptDataError` on bad
 * input.
 */
export class Reader implements ByteReader {
  readonly #bytes: Buffer;
  #position = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  get atEnd(): boolean {
    return this.#position === this.#bytes.length;
  }

  /** The number of unread bytes. */
  get remainingBytes(): number {
    return this.#bytes.length - this.#position;
  }

  byte(): number {
    const value = this.#bytes[this.#position];
    if (value === undefined) throw new CorruptDataError(`ends at byte ${this.#position}`);
    this.#position += 1;
    return value;
  }

  /** Reads an integer from 0 to 2^53 − 1, as an unsigned LEB128 varint (7 bits a byte, low bits first). */
  uint(): number {
    // The high bit of a byte means that another byte follows.
    const firstByte = this.byte();
    if (firstByte < 0x80) return firstByte;
    let value = firstByte & 0x7f;
    // Multiply instead of shifting, because bitwise operators truncate to 32 bits.
    let scale = 0x80;
    for (let byte = this.byte(); ; byte = this.byte()) {
      value += (byte & 0x7f) * scale;
      if (value > Number.MAX_SAFE_INTEGER)
        throw new CorruptDataError(`a number is too large at byte ${this.#position}`);
      if (byte < 0x80) return value;
      scale *= 0x80;
    }
  }

  int32(): number {
    return this.#bytes.readInt32LE(this.#skip(4));
  }

  /** Reads a length-prefixed UTF-8 string. */
  text(): string {
    const length = this.uint();
    if (length !== 1 || this.#bytes[this.#position] !== RESERVED_PREFIX_BYTE)
      return shareIfReserved(this.#readUtf8(length));
    this.#position += 1;
    return toReservedKey(this.#readUtf8(this.uint()));
  }

  #readUtf8(length: number): string {
    const start = this.#skip(length);
    return this.#bytes.toString('utf8', start, start + length);
  }

  /**
   * Reads the length of a list whose elements take at least `minBytes` each. Throws if that many elements
   * cannot fit in the remaining input, so that a corrupt length never causes a huge allocation.
   */
  readLength(minBytes: number): number {
    const count = this.uint();
    if (count * minBytes > this.remainingBytes)
      throw new CorruptDataError(`${count} elements do not fit at byte ${this.#position}`);
    return count;
  }

  /** Throws `CorruptDataError` for a value that decoded correctly but is not allowed. */
  refuse(problem: string): never {
    throw new CorruptDataError(`${problem} at byte ${this.#position}`);
  }

  /** Advances past `length` bytes and returns the offset of the first one. */
  #skip(length: number): number {
    const start = this.#position;
    if (length > this.#bytes.length - start) throw new CorruptDataError(`cut off at byte ${start}`);
    this.#position += length;
    return start;
  }
}
