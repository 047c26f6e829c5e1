/** HTTP/2 headers by name, including pseudo-headers such as `:method` and `:status`. */
export type Headers = Readonly<Record<string, string | number | readonly string[]>>;

/**
 * A frame of the simulated HTTP/2. Frames follow RFC 9113, section 6, in meaning only: both peers are always
 * simulated, so the wire format is just length-prefixed JSON.
 */
export interface Frame {
  readonly kind: 'settings' | 'headers' | 'data' | 'trailers' | 'end' | 'reset' | 'ping' | 'pong' | 'goaway';
  /** The stream id, or 0 for frames that concern the whole session. */
  readonly stream: number;
  readonly headers?: Headers;
  /** Whether the sender ends the stream with this frame. */
  readonly isLast?: boolean;
  /** The payload, one Latin-1 character per byte. */
  readonly data?: string;
  /** Error code that ends a stream or session. */
  readonly code?: number;
}

const LENGTH_BYTES = 4;

/** Converts headers to their received form: lowercase names, and string values except for `:status`. */
export function normalizeHeaders(headers: Headers): Headers {
  return Object.fromEntries(
    Object.entries(headers)
      .filter(([, value]) => value !== undefined)
      .map(([name, value]) => [name.toLowerCase(), normalizeValue(name, value)]),
  );
}

function normalizeValue(name: string, value: Headers[string]): Headers[string] {
  if (name === ':status') return Number(value);
  return Array.isArray(value) ? value.map(String) : String(value);
}

export function encodeFrame(frame: Frame): Buffer {
  const json = Buffer.from(JSON.stringify(frame));
  const length = Buffer.alloc(LENGTH_BYTES);
  length.writeUInt32BE(json.length);
  return Buffer.concat([length, json]);
}

/** Reassembles frames from the chunks of a byte stream. */
export class FrameReader {
  #unreadBytes = Buffer.alloc(0);

  read(bytes: Buffer): readonly Frame[] {
    this.#unreadBytes = Buffer.concat([this.#unreadBytes, bytes]);
    const frames: Frame[] = [];
    while (this.#unreadBytes.length >= LENGTH_BYTES) {
      const frameEnd = LENGTH_BYTES + this.#unreadBytes.readUInt32BE();
      if (this.#unreadBytes.length < frameEnd) break;
      frames.push(JSON.parse(this.#unreadBytes.toString('utf8', LENGTH_BYTES, frameEnd)) as Frame);
      this.#unreadBytes = this.#unreadBytes.subarray(frameEnd);
    }
    return frames;
  }
}
