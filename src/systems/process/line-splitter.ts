import { StringDecoder } from 'node:string_decoder';

/** One of a program's output streams, cut into lines. */
export class LineSplitter {
  /** Holds back a character that is split between two writes. */
  readonly #decoder = new StringDecoder();
  /** Output after the last line break. */
  #partialLine = '';

  /** Returns the lines that `bytes` complete. */
  write(bytes: Uint8Array): readonly string[] {
    const lines = this.#decoder.write(bytes).split('\n');
    lines[0] = this.#partialLine + lines[0];
    this.#partialLine = lines.pop() ?? '';
    return lines;
  }

  /** Returns the last line, which has no line break. */
  end(): string {
    return `${this.#partialLine}${this.#decoder.end()}`;
  }
}
