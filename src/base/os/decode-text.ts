/** Streaming decoder for UTF-8 and UTF-16 files, which reports the position of the first invalid byte. */
import { isUtf8 } from 'node:buffer';
import { detectEncoding, type Encoding, NOT_TEXT } from '../lib/detect-encoding.ts';

const NEWLINE = 10;
const BYTE_ORDER_MARK = '\uFEFF';

/** Thrown if a file is neither UTF-8 nor UTF-16, or contains a NUL. `line` and `column` are 1-based. */
export class NotTextError extends Error {
  override readonly name: string = 'NotTextError';
  readonly line: number;
  readonly column: number;

  constructor(line: number, column: number, problem = NOT_TEXT) {
    super(problem);
    this.line = line;
    this.column = column;
  }
}

/** Converts the bytes of a file to text, chunk by chunk. */
export interface FileDecoder {
  write(chunk: Buffer): string;
  end(): void;
}

/**
 * Decodes UTF-8 or UTF-16, detecting the encoding from the first chunk, and drops a byte order mark. The
 * first chunk must have at least 1024 bytes, unless it is the whole file.
 */
export class TextFileDecoder implements FileDecoder {
  #encoding: Encoding | undefined;
  /** The leading bytes of a character that continues in the next chunk. */
  #pendingBytes = Buffer.alloc(0);
  #line = 1;
  #column = 1;

  /** @throws NotTextError */
  write(chunk: Buffer): string {
    const isFirst = this.#encoding === undefined;
    this.#encoding ??= detectEncoding(chunk);
    const bytes = this.#pendingBytes.length === 0 ? chunk : Buffer.concat([this.#pendingBytes, chunk]);
    const completeLength =
      this.#encoding === 'utf8' ? findCompleteUtf8Length(bytes) : roundDownToEven(bytes.length);
    // Copied, since the caller may reuse the buffer.
    this.#pendingBytes = Buffer.from(bytes.subarray(completeLength));
    const text = this.#decode(bytes.subarray(0, completeLength), this.#encoding);
    return isFirst && text.startsWith(BYTE_ORDER_MARK) ? text.slice(1) : text;
  }

  /** @throws NotTextError if the file ends in the middle of a character */
  end(): void {
    if (this.#pendingBytes.length > 0) throw new NotTextError(this.#line, this.#column);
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

  /** Moves the current line and column past `text`. */
  #advance(text: string): void {
    for (let index = text.indexOf('\n'); index !== -1; index = text.indexOf('\n', index + 1)) this.#line += 1;
    const lastNewline = text.lastIndexOf('\n');
    this.#column = lastNewline === -1 ? this.#column + text.length : text.length - lastNewline;
  }
}

/** Rounds a byte count down to whole UTF-16 code units. */
function roundDownToEven(length: number): number {
  return length - (length % 2);
}

/** Returns the length of `bytes` without a trailing incomplete UTF-8 character. */
function findCompleteUtf8Length(bytes: Buffer): number {
  for (let tailLength = 1; tailLength <= 3 && tailLength <= bytes.length; tailLength += 1) {
    const byte = bytes[bytes.length - tailLength] ?? 0;
    // In UTF-8, every byte of a character but the first has the form 10xxxxxx.
    const isContinuationByte = byte >= 0x80 && byte < 0xc0;
    if (isContinuationByte) continue;
    return tailLength < getSequenceLength(byte) ? bytes.length - tailLength : bytes.length;
  }
  return bytes.length;
}

/** Returns the length of the UTF-8 sequence that starts with `leadByte`; 1 for ASCII and invalid bytes. */
function getSequenceLength(leadByte: number): number {
  if (leadByte < 0xc0 || leadByte >= 0xf8) return 1;
  if (leadByte < 0xe0) return 2;
  return leadByte < 0xf0 ? 3 : 4;
}

/** Returns the offset of the first NUL or invalid UTF-8 sequence, or -1 if there is none. */
function findInvalidByte(bytes: Buffer): number {
  const nulIndex = bytes.indexOf(0);
  const text = nulIndex === -1 ? bytes : bytes.subarray(0, nulIndex);
  if (isUtf8(text)) return nulIndex;
  // Skip valid lines first.
  let validEnd = 0;
  for (let end = text.indexOf(NEWLINE) + 1; end > 0; end = text.indexOf(NEWLINE, end) + 1) {
    if (!isUtf8(text.subarray(validEnd, end))) break;
    validEnd = end;
  }
  // Then advance through the invalid line one character (one to four bytes) at a time.
  for (let end = validEnd + 1; end <= validEnd + 4 && end <= text.length; end += 1) {
    if (isUtf8(text.subarray(validEnd, end))) validEnd = end;
  }
  return validEnd;
}
