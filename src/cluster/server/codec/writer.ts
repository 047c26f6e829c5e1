import type { ByteWriter } from '../../../base/codec/field.ts';

/** Minimum size of the backing buffer. Consecutive `take` results are views into the same buffer. */
const BUFFER_BYTES = 32 * 1024;
/** Strings up to this length get a one-byte length prefix: 42 code units are at most 126 bytes of UTF-8. */
const MAX_SHORT_TEXT_LENGTH = 42;
const MAX_UINT = Number.MAX_SAFE_INTEGER;
/** Integers below this limit fit in four varint bytes and are safe for 32-bit bitwise operators. */
const SMALL_INTEGER_LIMIT = 2 ** 28;

/**
 * Encodes peer messages, log entries and flight records in the binary format that `Reader` decodes. Values
 * are appended to a growing buffer, and `take` returns them without copying. Taken bytes are never
 * overwritten, so one writer can be reused while earlier results are still in flight.
 */
export class Writer implements ByteWriter {
  #bytes = Buffer.alloc(0);
  /** The bytes that `take` will return next are those from `#start` up to `#end`. */
  #start = 0;
  #end = 0;

  /** Number of bytes written since the last `take`. */
  get length(): number {
    return this.#end - this.#start;
  }

  byte(value: number): void {
    this.#reserve(1);
    this.#bytes[this.#end] = value;
    this.#end += 1;
  }

  /** Writes an integer from 0 to 2^53 − 1 as an unsigned LEB128 varint (7 bits per byte, low bits first). */
  uint(value: number): void {
    if (!Number.isInteger(value) || value < 0 || value > MAX_UINT)
      throw new RangeError(`not an unsigned integer: ${value}`);
    // 53 bits take at most 8 varint bytes.
    this.#reserve(8);
    if (value < SMALL_INTEGER_LIMIT) return this.#writeSmallInteger(value);
    // Bitwise operators truncate to 32 bits, so write the low 28 bits and the high bits separately.
    const high = Math.floor(value / SMALL_INTEGER_LIMIT);
    const low = value - high * SMALL_INTEGER_LIMIT;
    const bytes = this.#bytes;
    for (let shift = 0; shift < 28; shift += 7) {
      bytes[this.#end] = ((low >>> shift) & 0x7f) | 0x80;
      this.#end += 1;
    }
    this.#writeSmallInteger(high);
  }

  /** Writes a varint below 2^28. The caller must have reserved the space. */
  #writeSmallInteger(value: number): void {
    let rest = value;
    // The high bit of a byte means that another byte follows.
    while (rest >= 0x80) {
      this.#bytes[this.#end] = (rest & 0x7f) | 0x80;
      this.#end += 1;
      rest >>>= 7;
    }
    this.#bytes[this.#end] = rest;
    this.#end += 1;
  }

  /** Leaves `length` uninitialized bytes, for a header that the caller fills in after `take`. */
  skip(length: number): void {
    this.#reserve(length);
    this.#end += length;
  }

  /** Writes bytes as they are, without a length prefix. */
  raw(bytes: Uint8Array): void {
    this.#reserve(bytes.length);
    this.#bytes.set(bytes, this.#end);
    this.#end += bytes.length;
  }

  /** Writes a signed 32-bit integer, little-endian. */
  int32(value: number): void {
    this.#reserve(4);
    this.#end = this.#bytes.writeInt32LE(value | 0, this.#end);
  }

  /** Writes a length-prefixed UTF-8 string. */
  text(value: string): void {
    if (value.length <= MAX_SHORT_TEXT_LENGTH) {
      // Write the text first, which saves measuring it, and fill in the length afterward. A UTF-16 code unit
      // takes at most 3 bytes.
      this.#reserve(1 + 3 * value.length);
      const length = this.#bytes.write(value, this.#end + 1, 'utf8');
      this.#bytes[this.#end] = length;
      this.#end += 1 + length;
      return;
    }
    const length = Buffer.byteLength(value, 'utf8');
    this.uint(length);
    this.#reserve(length);
    this.#end += this.#bytes.write(value, this.#end, 'utf8');
  }

  /** Returns everything written since the last `take`. */
  take(): Buffer {
    const taken = this.#bytes.subarray(this.#start, this.#end);
    this.#start = this.#end;
    return taken;
  }

  /** Makes room for `byteCount` more bytes. If the buffer is full, moves the untaken bytes to a new one. */
  #reserve(byteCount: number): void {
    if (this.#end + byteCount <= this.#bytes.length) return;
    const larger = Buffer.allocUnsafe(Math.max(BUFFER_BYTES, 2 * this.length + byteCount));
    this.#end = this.#bytes.copy(larger, 0, this.#start, this.#end);
    this.#start = 0;
    this.#bytes = larger;
  }
}
