import { gunzipSync } from 'node:zlib';
import { isGzip } from '../lib/detect-encoding.ts';
import { type FileDecoder, NotTextError, TextFileDecoder } from './decode-text.ts';

/** Node unpacks synchronously only as a whole, so the size is limited. */
const MAX_UNPACKED_BYTES = 2 ** 30;
const CHUNK_BYTES = 1 << 16;

/** A `TextFileDecoder` that first unpacks the file if it is compressed with gzip. */
export class GzipTextDecoder implements FileDecoder {
  readonly #decoder = new TextFileDecoder();
  readonly #onUnpacked: (text: string) => void;
  readonly #packed: Buffer[] = [];
  #isPacked: boolean | undefined;

  /** @param onUnpacked gets the text of a compressed file during `end`; `write` returns none of it */
  constructor(onUnpacked: (text: string) => void) {
    this.#onUnpacked = onUnpacked;
  }

  write(chunk: Buffer): string {
    this.#isPacked ??= isGzip(chunk);
    if (!this.#isPacked) return this.#decoder.write(chunk);
    // Copied, since the caller may reuse the buffer.
    this.#packed.push(Buffer.from(chunk));
    return '';
  }

  /** @throws NotTextError */
  end(): void {
    const bytes = this.#isPacked ? unpack(Buffer.concat(this.#packed)) : Buffer.alloc(0);
    for (let start = 0; start < bytes.length; start += CHUNK_BYTES)
      this.#onUnpacked(this.#decoder.write(bytes.subarray(start, start + CHUNK_BYTES)));
    this.#decoder.end();
  }
}

function unpack(bytes: Buffer): Buffer {
  try {
    return gunzipSync(bytes, { maxOutputLength: MAX_UNPACKED_BYTES });
  } catch (error) {
    const problem =
      error instanceof RangeError
        ? 'more than 1 GiB when unpacked; unpack it first, or pipe it in with zcat'
        : 'a gzip file that is damaged or cut off; unpack what is left of it with zcat';
    throw new NotTextError(1, 1, problem);
  }
}
