/** Whether a message has a body. With `always`, a body without a declared length lasts until the close. */
export type BodyKind = 'none' | 'if-declared' | 'always' | 'not-http';

/** A stream with a longer line is not taken for HTTP. */
const MAX_LINE_LENGTH = 65_536;
const FRAMING_HEADER = /^(?:content-length:\s*(\d+)|transfer-encoding:.*chunked)/i;

/** Finds the first line of each HTTP/1 message in a stream, however that is cut into reads. Source: RFC 9112. */
export class HttpFraming {
  readonly #onFirstLine: (line: string) => BodyKind;
  #expected: 'first-line' | 'header' | 'chunk-size' | 'trailer' | 'nothing' = 'first-line';
  #partialLine = '';
  #bytesToSkip = 0;
  #bodyKind: BodyKind = 'none';
  #declaredLength: number | 'chunked' | undefined;

  constructor(onFirstLine: (line: string) => BodyKind) {
    this.#onFirstLine = onFirstLine;
  }

  /** @param bytes one Latin-1 character per byte */
  add(bytes: string): void {
    for (let offset = 0; offset < bytes.length && this.#expected !== 'nothing'; ) {
      const skipped = Math.min(this.#bytesToSkip, bytes.length - offset);
      this.#bytesToSkip -= skipped;
      offset += skipped;
      const end = bytes.indexOf('\n', offset);
      if (end === -1) {
        this.#partialLine += bytes.slice(offset);
        if (this.#partialLine.length > MAX_LINE_LENGTH) this.#expected = 'nothing';
        return;
      }
      this.#handleLine((this.#partialLine + bytes.slice(offset, end)).trimEnd());
      this.#partialLine = '';
      offset = end + 1;
    }
  }

  #handleLine(line: string): void {
    if (line === '') {
      if (this.#expected === 'header') this.#startBody();
      else if (this.#expected === 'trailer') this.#expected = 'first-line';
    } else if (this.#expected === 'first-line') {
      this.#bodyKind = this.#onFirstLine(line);
      this.#declaredLength = undefined;
      this.#expected = this.#bodyKind === 'not-http' ? 'nothing' : 'header';
    } else if (this.#expected === 'header') {
      const match = FRAMING_HEADER.exec(line);
      if (match !== null) this.#declaredLength = match[1] === undefined ? 'chunked' : Number(match[1]);
    } else if (this.#expected === 'chunk-size') {
      this.#bytesToSkip = Number.parseInt(line, 16) || 0;
      if (this.#bytesToSkip <= 0) this.#endChunks();
    }
  }

  #startBody(): void {
    const length = this.#bodyKind === 'none' ? 0 : this.#declaredLength;
    if (length === 'chunked') this.#expected = 'chunk-size';
    else this.#expected = length === undefined && this.#bodyKind === 'always' ? 'nothing' : 'first-line';
    if (typeof length === 'number') this.#bytesToSkip = length;
  }

  #endChunks(): void {
    this.#bytesToSkip = 0;
    this.#expected = 'trailer';
  }
}
