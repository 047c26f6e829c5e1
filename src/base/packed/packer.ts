/**
 * Numbers and texts as bytes in memory. These bytes never leave the process, so they have no format to keep and are not
 * validated. Unlike the bytes of `base/codec`, they hold any number, and texts that are not well-formed Unicode.
 */

/** All browsers have these, but they are not part of the language. */
declare const TextEncoder: new () => {
  encodeInto(text: string, bytes: Uint8Array): { read: number; written: number };
};
declare const TextDecoder: new (
  encoding: string,
  options: { ignoreBOM: boolean },
) => { decode(bytes: Uint8Array): string };

/** A byte below these is the number itself. */
const INT32 = 254;
const FLOAT64 = 255;
/** A text begins with the number `4 * length + encoding`. The length of `UTF_8` is in bytes, and the others in code units. */
const LATIN_1 = 0;
const UTF_16 = 1;
const UTF_8 = 2;
/** The engine's decoder would replace a lone surrogate. */
const WELL_FORMED_UTF_16 = 3;
/** UTF-8 is the fastest, and is used unless it takes this much more than one byte for Latin-1, or two for other text. */
const MAX_UTF_8_GROWTH = 1.125;
const BEYOND_LATIN_1 = /[^\0-\xff]/;
/** From this length on, a call of the engine's encoder is faster than a loop. */
const LONG_TEXT = 32;
/** Stays far below the number of arguments that a call may have. */
const UNITS_PER_CALL = 4_096;
const NUMBER_BYTES = 9;

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
let wideDecoder: typeof decoder | undefined;
const float = new Float64Array(1);
const floatBytes = new Uint8Array(float.buffer);

/** Appends numbers and texts to a buffer that grows. */
export class Packer {
  bytes = new Uint8Array(1_024);
  length = 0;

  number(value: number): void {
    this.#reserve(NUMBER_BYTES);
    if ((value & 0xff) === value && value < INT32) this.bytes[this.length++] = value;
    else if ((value | 0) === value) this.#writeInt32(value);
    else {
      float[0] = value;
      this.bytes[this.length++] = FLOAT64;
      for (let index = 0; index < 8; index += 1) this.bytes[this.length++] = floatBytes[index] as number;
    }
  }

  /** It can be read as the number 0 or 1. */
  flag(isSet: boolean): void {
    this.#reserve(1);
    this.bytes[this.length++] = isSet ? 1 : 0;
  }

  text(text: string): void {
    if (text.length < LONG_TEXT || !text.isWellFormed()) return this.comparableText(text);
    const isWide = BEYOND_LATIN_1.test(text);
    const maxBytes = Math.floor(MAX_UTF_8_GROWTH * (isWide ? 2 : 1) * text.length);
    this.#reserve(NUMBER_BYTES + maxBytes);
    const start = this.length + 5;
    const { read, written } = encoder.encodeInto(text, this.bytes.subarray(start, start + maxBytes));
    if (read < text.length) return this.#writeUnits(text, isWide ? WELL_FORMED_UTF_16 : LATIN_1);
    this.#writeInt32(4 * written + UTF_8);
    this.length += written;
  }

  /** Writes the code units of a text, which `Unpacker.compareText` needs. */
  comparableText(text: string): void {
    this.#writeUnits(text, BEYOND_LATIN_1.test(text) ? UTF_16 : LATIN_1);
  }

  #writeUnits(text: string, encoding: number): void {
    const isWide = encoding !== LATIN_1;
    this.number(4 * text.length + encoding);
    this.#reserve(2 * text.length);
    const { bytes } = this;
    let end = this.length;
    for (let index = 0; index < text.length; index += 1) {
      const unit = text.charCodeAt(index);
      bytes[end++] = unit;
      if (isWide) bytes[end++] = unit >>> 8;
    }
    this.length = end;
  }

  /** Takes five bytes. */
  #writeInt32(value: number): void {
    this.bytes[this.length++] = INT32;
    for (let shift = 0; shift < 32; shift += 8) this.bytes[this.length++] = value >> shift;
  }

  #reserve(byteCount: number): void {
    if (this.length + byteCount <= this.bytes.length) return;
    const larger = new Uint8Array(2 * this.length + byteCount);
    larger.set(this.bytes.subarray(0, this.length));
    this.bytes = larger;
  }
}

/** Reads what a `Packer` wrote, from `position` of `bytes` on. */
export class Unpacker {
  bytes: Uint8Array = floatBytes;
  position = 0;

  number(): number {
    const { bytes } = this;
    const tag = bytes[this.position++] as number;
    if (tag < INT32) return tag;
    if (tag === INT32) {
      let value = 0;
      for (let shift = 0; shift < 32; shift += 8) value |= (bytes[this.position++] as number) << shift;
      return value;
    }
    for (let index = 0; index < 8; index += 1) floatBytes[index] = bytes[this.position++] as number;
    return float[0] as number;
  }

  flag(): boolean {
    return this.bytes[this.position++] === 1;
  }

  text(): string {
    const head = this.number();
    const length = head >>> 2;
    const start = this.position;
    this.position += countBytes(head);
    if ((head & 3) === UTF_8) return decoder.decode(this.bytes.subarray(start, start + length));
    if ((head & 3) === WELL_FORMED_UTF_16) {
      wideDecoder ??= new TextDecoder('utf-16le', { ignoreBOM: true });
      return wideDecoder.decode(this.bytes.subarray(start, this.position));
    }
    let text = '';
    for (let first = 0; first < length; first += UNITS_PER_CALL) {
      const units = new Array<number>(Math.min(UNITS_PER_CALL, length - first));
      for (let index = 0; index < units.length; index += 1)
        units[index] = readUnit(this.bytes, start, head, first + index);
      text += String.fromCharCode.apply(null, units);
    }
    return text;
  }

  skipText(): void {
    const byteCount = countBytes(this.number());
    this.position += byteCount;
  }

  /** Compares a `comparableText` with `other` from `start` on, in code-unit order. Negative if the packed one is lower. */
  compareText(other: string, start: number): number {
    const head = this.number();
    const { bytes, position } = this;
    const length = head >>> 2;
    const otherLength = other.length - start;
    for (let index = 0; index < length && index < otherLength; index += 1) {
      const difference = readUnit(bytes, position, head, index) - other.charCodeAt(start + index);
      if (difference !== 0) return difference;
    }
    return length - otherLength;
  }
}

function countBytes(head: number): number {
  return (head >>> 2) * ((head & 3) === LATIN_1 || (head & 3) === UTF_8 ? 1 : 2);
}

function readUnit(bytes: Uint8Array, start: number, head: number, index: number): number {
  if ((head & 3) === LATIN_1) return bytes[start + index] as number;
  return (bytes[start + 2 * index] as number) | ((bytes[start + 2 * index + 1] as number) << 8);
}
