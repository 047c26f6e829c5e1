/** Decodes the bytes of input files, and reports where one stops being text. */
import { isUtf8 } from 'node:buffer';

type Encoding = 'utf8' | 'utf16le' | 'utf16be';

const NEWLINE = 10;
const BYTE_ORDER_MARK = '\uFEFF';
/** The encoding of a file without a byte order mark is detected from this many bytes. */
const SAMPLE_BYTES = 1024;

/** The file is neither UTF-8 nor UTF-16, or holds a NUL. Lines and columns count from 1. */
export class NotTextError extends Error {
  override readonly name: string = 'NotTextError';
  readonly line: number;
  readonly column: number;

  constructor(line: number, column: number) {
    super('not a text; allowed: a text file in UTF-8 or UTF-16');
    this.line = line;
    this.column = column;
  }
}

/** Decodes the bytes of a file. */
export interface FileDecoder {
  write(chunk: Buffer): string;
  end(): void;
}

/**
 * Decodes a text file in UTF-8 or UTF-16 chunk by chunk. The first chunk must hold SAMPLE_BYTES, or the whole file if it is
 * smaller. A byte order mark is dropped.
 */
export class TextFileDecoder implements FileDecoder {
  #encoding: Encoding | undefined;
  /** The first bytes of a character that continues in the next chunk. */
  #incomplete = Buffer.alloc(0);
  #line = 1;
  #column = 1;

  /** @throws NotTextError */
  write(chunk: Buffer): string {
    const isFirst = this.#encoding === undefined;
    this.#encoding ??= detectEncoding(chunk);
    const bytes = this.#incomplete.length === 0 ? chunk : Buffer.concat([this.#incomplete, chunk]);
    const end = this.#encoding === 'utf8' ? findEndOfCharacters(bytes) : roundDownToEven(bytes.length);
    // Copied, since the caller may reuse the buffer.
    this.#incomplete = Buffer.from(bytes.subarray(end));
    const text = this.#decode(bytes.subarray(0, end), this.#encoding);
    return isFirst && text.startsWith(BYTE_ORDER_MARK) ? text.slice(1) : text;
  }

  /** @throws NotTextError if the file ends within a character */
  end(): void {
    if (this.#incomplete.length > 0) throw new NotTextError(this.#line, this.#column);
  }

  #decode(bytes: Buffer, encoding: Encoding): string {
    const isUtf16 = encoding !== 'utf8';
    const littleEndian = encoding === 'utf16be' ? Buffer.from(bytes).swap16() : bytes;
    const text = littleEndian.toString(isUtf16 ? 'utf16le' : 'utf8');
    const invalidAt = isUtf16 ? text.indexOf('\0') : findInvalidByte(bytes);
    if (invalidAt === -1) {
      this.#advance(text);
      return text;
    }
    this.#advance(isUtf16 ? text.slice(0, invalidAt) : bytes.toString('utf8', 0, invalidAt));
    throw new NotTextError(this.#line, this.#column);
  }

  #advance(text: string): void {
    for (let index = text.indexOf('\n'); index !== -1; index = text.indexOf('\n', index + 1)) this.#line += 1;
    const lastNewline = text.lastIndexOf('\n');
    this.#column = lastNewline === -1 ? this.#column + text.length : text.length - lastNewline;
  }
}

/** Units of UTF-16 have two bytes. */
function roundDownToEven(length: number): number {
  return length - (length % 2);
}

/** Without a byte order mark, only Latin text in UTF-16 is recognized, by a NUL in every other byte. */
function detectEncoding(head: Buffer): Encoding {
  if (head[0] === 0xff && head[1] === 0xfe) return 'utf16le';
  if (head[0] === 0xfe && head[1] === 0xff) return 'utf16be';
  const sample = head.subarray(0, roundDownToEven(Math.min(head.length, SAMPLE_BYTES)));
  const hasNulsAt = (parity: 0 | 1): boolean =>
    sample.length > 0 && sample.every((byte, index) => (byte === 0) === (index % 2 === parity));
  if (hasNulsAt(1)) return 'utf16le';
  return hasNulsAt(0) ? 'utf16be' : 'utf8';
}

/**
 * The end of the last complete character of UTF-8. Its lead byte determines its length: below 0x80 one byte, from 0xc0 two,
 * from 0xe0 three, from 0xf0 four. Bytes from 0x80 to 0xbf continue a character.
 */
function findEndOfCharacters(bytes: Buffer): number {
  for (let tailLength = 1; tailLength <= 3 && tailLength <= bytes.length; tailLength += 1) {
    const byte = bytes[bytes.length - tailLength] ?? 0;
    if (byte < 0x80) break;
    if (byte < 0xc0) continue;
    const fullLength = byte < 0xe0 ? 2 : byte < 0xf0 ? 3 : byte < 0xf8 ? 4 : 1;
    return tailLength < fullLength ? bytes.length - tailLength : bytes.length;
  }
  return bytes.length;
}

/** The offset of the first NUL or of the first invalid sequence of UTF-8; -1 if there is none. */
function findInvalidByte(bytes: Buffer): number {
  const nul = bytes.indexOf(0);
  const text = nul === -1 ? bytes : bytes.subarray(0, nul);
  if (isUtf8(text)) return nul;
  let validEnd = 0;
  for (let end = text.indexOf(NEWLINE) + 1; end > 0; end = text.indexOf(NEWLINE, end) + 1) {
    if (!isUtf8(text.subarray(validEnd, end))) break;
    validEnd = end;
  }
  // Within the invalid line: one character further, of at most four bytes, as long as that leaves valid text.
  for (let end = validEnd + 1; end <= validEnd + 4 && end <= text.length; end += 1) {
    if (!isUtf8(text.subarray(validEnd, end))) continue;
    validEnd = end;
    end = validEnd;
  }
  return validEnd;
}
